import * as z from 'zod'

/** Socket in the state directory on which the launcher serves image pulls and host-services.ts. */
export const PULLS = 'pulls.sock'

/** Events that the cloud process sends to the launcher: one JSON object per line on standard output. */
export const cloudEvent = z.discriminatedUnion('event', [
  z.object({
    event: z.literal('ready'),
    accessKeyId: z.string(),
    secretAccessKey: z.string(),
    isPreinstalled: z.boolean(),
  }),
  z.object({
    event: z.literal('balancers'),
    sockets: z.array(z.object({ addresses: z.array(z.string()), port: z.int(), socket: z.string() })),
  }),
])

export type CloudEvent = z.output<typeof cloudEvent>
