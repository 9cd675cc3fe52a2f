import * as z from 'zod'

/** The environment variable with the options of the session process. It contains no secret. */
export const SESSION_OPTIONS = 'RKE2_ACTION_SESSION'

export const sessionOptions = z.object({
  cluster: z.string(),
  region: z.string(),
  /** AWS shows this with the session. */
  reason: z.string(),
  /** Whether the session process ends with the process that started it, however that ends. */
  endsWithParent: z.boolean().default(false),
})
export type SessionOptions = z.input<typeof sessionOptions>

/** The message of the process to the step that started it: the local port of the API, or why it failed. */
export const sessionMessage = z.union([z.object({ port: z.number() }), z.object({ failure: z.string() })])
