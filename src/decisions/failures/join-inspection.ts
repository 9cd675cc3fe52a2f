import * as z from 'zod'

const path = z.object({
  host: z.string(),
  port: z.number(),
  /**
   * - answers: TLS completes, and the supervisor answers a request of several packets
   * - refused, silent, unreachable: no connection opens
   * - stalls: it opens, and then nothing comes back
   * - only-small: the same, but a small request gets its answer
   * - broken: it is closed during TLS, or something else than TLS answers
   * - proxy: the proxy can't be reached, or does not connect
   */
  outcome: z.enum(['answers', 'refused', 'silent', 'unreachable', 'stalls', 'only-small', 'broken', 'proxy']),
  detail: z.string().optional(),
  /** Host and port of the proxy through which RKE2 connects. Never its login. */
  proxy: z.string().optional(),
  /** Seconds by which the node's clock is ahead of the server's. */
  ahead: z.number().optional(),
})
/** The way from a joining node to one port of a server or of the load balancer. */
export type ServerPath = z.output<typeof path>

const loggedError = z.object({
  /** The kubelet and containerd only if they have exited. */
  program: z.enum(['rke2', 'kubelet', 'containerd']),
  line: z.string(),
  times: z.number(),
  /** Seconds since it was last logged. */
  age: z.number(),
  /** Whether it has ended that program. */
  isFatal: z.boolean(),
})
export type LoggedError = z.output<typeof loggedError>

/** What inspect-join.py finds. */
export const inspectionSchema = z.object({
  /** Empty on a first server. */
  joinAddress: z.string(),
  paths: z.array(path),
  /** Other programs that listen on RKE2's ports. */
  holders: z.array(z.object({ port: z.number(), program: z.string(), pid: z.number() })),
  /** Of the current start, the most telling first. */
  errors: z.array(loggedError),
})
export type Inspection = z.output<typeof inspectionSchema>

/** Why a node has not joined. */
export interface JoinObstacle {
  /** The same text for all nodes with this cause. Empty if none is known. */
  readonly cause: string
  /** One or two lines. */
  readonly evidence: readonly string[]
  /** The next step, without a capital or a full stop. */
  readonly change?: string | undefined
  /** For how many seconds it must be seen before waiting is pointless. Infinite for what may heal at any time. */
  readonly patience: number
  /** How often it has happened, if it is a series of events. Then only the time up to the last of them counts. */
  readonly times?: number
  /** Whether the machine or its network is at fault, so that no setting of RKE2 is a suspect. */
  readonly isOfMachine?: true
}
