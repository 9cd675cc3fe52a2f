import type * as z from 'zod'
import { UserError } from '../../runtime/errors.ts'

/** Run Command's limit for targets per call. */
export const BATCH = 50

/** A node that a script can run on. `name` is its node name in Kubernetes. */
export interface NodeAddress {
  instanceId: string
  name: string
}

/**
 * A shell script and its settings. Settings are passed as environment variables. The last line that the script prints is JSON, which `answer`
 * validates. The script and its output travel encrypted.
 */
export interface Script<Answer> {
  name: string
  body: string
  settings: Readonly<Record<string, string>>
  answer: z.ZodType<Answer>
  /** The agent kills the script after this time. At least 5. */
  timeoutSeconds: number
  /** The runner cancels the script at this time, wherever it is. Milliseconds since the epoch. */
  deadline?: number
  /** A fixed pause between the polls for its end, if a cheap wait matters more than a prompt answer. */
  pollMs?: number
  /** Whether it is sent unencrypted, which needs neither Python nor the node's key. It and its answer must hold no text that a user wrote. */
  isPublic?: boolean
  /** Whether it also runs after the run was cancelled. Give it a `deadline`. */
  isCleanup?: boolean
  /** Whether it causes the outage that a drill measures. If its result is lost, it is not sent again. */
  causesOutage?: boolean
  /** Whether the script changes nothing and doesn't wait, so its answer is valid until another script runs. */
  cacheable?: boolean
  /** Whether the script changes nothing that `cacheable` scripts report, so their answers stay valid. */
  keepsProbes?: boolean
}

/** A script was cancelled at its `deadline`. */
export class DeadlineError extends UserError {}

export type Outcome<Answer> =
  | { node: NodeAddress; ok: true; answer: Answer }
  | { node: NodeAddress; ok: false; exitCode: number; reason: string; output: string }

/** Runs scripts on nodes. A failed script is an outcome, not an exception: the caller decides what it means. */
export interface NodeRunner {
  /**
   * Runs on all `nodes` in parallel, in batches of at most 50. Returns one outcome per node, in the order given.
   * @param signal cancels the script, in addition to the signal of the run
   * @throws UserError only if the script can't be sent: no permission, or a node that is not managed by SSM
   * @throws DeadlineError if the script has a `deadline`, and has not ended by then
   */
  run<Answer>(
    script: Script<Answer>,
    nodes: readonly NodeAddress[],
    signal?: AbortSignal,
  ): Promise<Outcome<Answer>[]>
}
