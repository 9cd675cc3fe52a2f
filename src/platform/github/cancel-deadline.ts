import type { ActionIo } from '../../runtime/define-action.ts'
import { outagesOfRun } from '../aws/outages.ts'
import { jobFiles } from './job-files.ts'

// GitHub gives a cancelled job 5 minutes, and kills its processes 15 seconds earlier (actions/runner, JobDispatcher).
// The cancelled step may have taken 10 seconds to end. After the last wait, calls and reports still need time.
export const SECONDS_AFTER_CANCEL = 200

/**
 * Ends all waits of a cleanup in time for its report. The steps of a cancelled job share one deadline, which the first of them sets.
 * @param status the job's. An interrupted command may be part of a job that goes on, and so has a deadline of its own
 */
export function startCancelDeadline(io: Pick<ActionIo, 'env' | 'clock'>, status: string): void {
  const own = { deadline: Date.now() + SECONDS_AFTER_CANCEL * 1000 }
  const earlier = status === 'cancelled' ? jobFiles.cancelled.tryRead(io.env) : undefined
  if (status === 'cancelled' && !earlier) jobFiles.cancelled.tryWrite(io.env, own)
  outagesOfRun(io).endWithin(((earlier ?? own).deadline - Date.now()) / 1000)
}
