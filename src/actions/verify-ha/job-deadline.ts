import type { Context } from '../../context/context.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'

/**
 * Runs a verification, and in a reusable workflow stops it at the job's deadline. GitHub would cancel the job soon after, without a diagnosis.
 * @throws UserError at the deadline
 */
export async function untilJobDeadline<Result>(
  context: Context,
  env: ActionIo['env'],
  verify: (limited: Context) => Promise<Result>,
): Promise<Result> {
  const { deadline } = jobFiles.call.tryRead(env) ?? {}
  if (deadline === undefined) return verify(context)
  const { clock, signal } = context
  const timedOut = new AbortController()
  const ended = new AbortController()
  const error = new UserError('the verification was stopped, because the job is about to time out', {
    code: 'verification-timed-out',
    hint: 'The log above shows what was still running. If the tests need more time, run the six actions in a job of your own: see docs/recipes.md.',
  })
  // The deadline is a time on the runner's clock, so it is compared with Date.now().
  clock.sleep(Math.max(0, deadline - Date.now()), ended.signal).then(
    () => timedOut.abort(error),
    () => undefined,
  )
  return verify({ ...context, signal: anySignal(signal, timedOut.signal) }).finally(() => ended.abort())
}
