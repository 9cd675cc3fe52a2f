import { randomBytes } from 'node:crypto'
import type { Clock } from '../../../../../../src/runtime/clock.ts'

/** AWS publishes no figure but "just long enough to connect". Not shortened by `speed`, because clients connect in real time. */
const LIFETIME_MS = 60_000

/** Short-lived one-time tokens for a channel and a role in it. */
export function createTokens<Role extends string>(clock: Clock) {
  const issued = new Map<string, { channelId: string; role: Role; expiresAt: number }>()
  return {
    issue(channelId: string, role: Role): string {
      for (const [token, { expiresAt }] of issued) if (expiresAt <= clock.now()) issued.delete(token)
      const token = randomBytes(96).toString('base64')
      issued.set(token, { channelId, role, expiresAt: clock.now() + LIFETIME_MS })
      return token
    },
    /** @returns undefined for a used or expired token, or one for another channel */
    redeem(channelId: string, token: string): Role | undefined {
      const found = issued.get(token)
      issued.delete(token)
      return found?.channelId === channelId && found.expiresAt > clock.now() ? found.role : undefined
    },
  }
}
