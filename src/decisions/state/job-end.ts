import type { ClusterSpec } from '../../settings/table/spec.ts'

/** What the post step knows about a job at its end. */
export interface EndedJob {
  readonly teardown: ClusterSpec['teardown']
  /** Whether a failed cluster is kept for debugging. */
  readonly keepOnFailure: boolean
  /** Whether the step has begun to work on the cluster: it may have been refused, or have waited for another run. */
  readonly heldLease: boolean
  readonly failed: boolean
  /** False when the step was cancelled or killed, or timed out. */
  readonly ended: boolean
  /** GitHub's job status so far: success, failure or cancelled; anything else if unknown. */
  readonly status: string
  /** Whether the cluster was already working before this step. */
  readonly existedBefore: boolean
}

export type JobEnd = 'delete' | 'hold' | 'leave'

/** A step that did not end was cancelled with its job. If GitHub says that the job failed, it timed out. */
export const isCancelled = ({ ended, status }: Pick<EndedJob, 'ended' | 'status'>): boolean =>
  status === 'cancelled' || (!ended && status !== 'failure')

/** Whether the step or a later one has failed. A cancelled job has not. */
export const hasFailed = (job: Pick<EndedJob, 'ended' | 'status' | 'failed'>): boolean =>
  (job.failed || job.status === 'failure') && !isCancelled(job)

/** What to do with the cluster at the end of the job. */
export function jobEnd(job: EndedJob): JobEnd {
  const { teardown, keepOnFailure, heldLease, failed, ended, status, existedBefore } = job
  if (teardown === 'never' || !heldLease) return 'leave'
  const succeeded = ended && !failed && status !== 'failure' && status !== 'cancelled'
  // Someone may be using it, so a failed run doesn't delete a cluster that worked before.
  if (teardown === 'on-failure' && (succeeded || existedBefore)) return 'leave'
  return !succeeded && keepOnFailure && !isCancelled(job) ? 'hold' : 'delete'
}
