import type { LeaseContext } from '../context/acquire-lease.ts'
import { describeJobRule } from '../decisions/network/runner-rules.ts'
import { closeRules } from '../phases/close-addresses.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import type { JobRecord } from '../platform/github/job-files.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { firstLineOf, hintOf, JobFailure } from '../runtime/errors.ts'
import { step } from '../runtime/next-step.ts'

/**
 * Revokes the rules that this job has made for `runner`, because someone else gets that address next.
 * @returns why the job fails, if the address stays open
 */
export async function closeRunnerAddress(
  context: LeaseContext & { readonly aws: AwsClients },
  { allowsRunner, leavesLease }: JobRecord,
  { isWholeJob }: Pick<ActionIo, 'isWholeJob'>,
): Promise<JobFailure | undefined> {
  // A command between a job's steps keeps the address open for those steps.
  if (!allowsRunner || (isWholeJob && leavesLease)) return undefined
  const { cluster, run } = context
  try {
    await closeRules(context, (rules) =>
      rules.filter(({ description }) => description === describeJobRule(run)),
    )
    return undefined
  } catch (cause) {
    return new JobFailure(`${cluster} is still open to this runner’s address: ${firstLineOf(cause)}`, {
      code: 'runner-address-open',
      hint: `${hintOf(cause) ?? ''} The next run of ${step('cluster')} or ${step('sweep')} closes it.`.trim(),
      cause,
    })
  }
}
