import { fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { isAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { distinct } from '../../runtime/distinct.ts'
import { failuresOf, firstLineOf, hintOf } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'

/** The verdict of a drill or a change that AWS has cut short. It names every error, because each may be a machine that is still off. */
export function notVerified(error: unknown): Verdict {
  const failures = failuresOf(error)
  const causes = distinct(failures.map(firstLineOf))
  const hints = distinct(failures.flatMap((failure) => hintOf(failure) || []))
  const remedy = hints.join(' ') || `Run ${thisStep()} again.`
  return fail('aws-trouble', `could not be verified: ${causes.join('; ')}`, remedy, { undecided: true })
}

export const failIfAwsTrouble = (error: unknown): Verdict | undefined =>
  isAwsTrouble(error) ? notVerified(error) : undefined
