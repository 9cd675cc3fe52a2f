import type { LeaseContext } from '../context/acquire-lease.ts'
import { describeJobRule, formatRule } from '../decisions/network/group-rules.ts'
import type { AwsClients } from '../platform/aws/clients.ts'
import { revokeRules } from '../platform/aws/ingress-rules.ts'
import { findClusterGroups } from '../platform/aws/security-groups.ts'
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
  const { aws, cluster, log, run } = context
  try {
    for (const { id, rules } of await findClusterGroups(aws.ec2, cluster)) {
      const jobRules = rules.filter(({ description }) => description === describeJobRule(run))
      await revokeRules(aws.ec2, id, jobRules)
      if (jobRules.length) log.info(`closed in ${id}: ${jobRules.map(formatRule).join(', ')}`)
    }
    return undefined
  } catch (cause) {
    return new JobFailure(`${cluster} is still open to this runner’s address: ${firstLineOf(cause)}`, {
      code: 'runner-address-open',
      hint: `${hintOf(cause) ?? ''} The next run of ${step('cluster')} closes it.`.trim(),
      cause,
    })
  }
}
