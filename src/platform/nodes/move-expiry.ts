import * as z from 'zod'
import { defineScript } from './define-script.ts'
import moveExpiryBody from './scripts/shared/move-expiry.sh'

/** Changes when the machine stops itself. `expiresAt` is in milliseconds since the epoch. */
export const moveExpiry = (expiresAt: number) =>
  defineScript({
    name: 'move-expiry',
    body: moveExpiryBody,
    answer: z.object({ moved: z.literal(true) }),
    settings: { EXPIRES_AT: String(Math.ceil(expiresAt / 1000)) },
    timeoutSeconds: 30,
  })
