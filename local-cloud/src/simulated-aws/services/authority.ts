import type { AccessKey, Authority } from '../wire/verify-caller.ts'
import type { World } from '../world/world.ts'

/** The valid access keys: those of the account's user, of machines, and of assumed roles. */
export const authorityOf = (world: World): Authority => ({
  keyOf: (accessKeyId) =>
    accessKeyId === world.userKey.accessKeyId ? world.userKey : temporaryKey(world, accessKeyId),
  now: () => world.clock.now(),
})

function temporaryKey({ keys, sessions }: World, accessKeyId: string): AccessKey | undefined {
  const held = (keys.get(accessKeyId) ?? sessions.get(accessKeyId))?.credentials
  if (!held) return undefined
  const { secretAccessKey, token: sessionToken, expiresAt } = held
  return { secretAccessKey, sessionToken, expiresAt }
}
