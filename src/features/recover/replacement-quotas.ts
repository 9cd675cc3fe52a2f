import { chooseMachines } from '../../actions/provision-nodes/choose-machines.ts'
import { describeQuota, findExceededQuotas, quotaError } from '../../actions/provision-nodes/preflight.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { lookUpCluster } from '../../context/open-context.ts'
import type { QuotaUse } from '../../decisions/machines/quota.ts'
import { optionalClients } from '../../platform/aws/call-options.ts'
import { canFallBack } from '../../platform/aws/fallback.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { silentLog } from '../../runtime/log.ts'
import { step } from '../../runtime/next-step.ts'

// The quorum needs no new machine, so neither a quota nor the attempt to read one may keep a cluster from getting it back.

/** The quotas that would refuse the replacements of lost machines, as far as that can be found out at once. */
export async function findReplacementQuotas(given: ResolvedContext): Promise<readonly QuotaUse[]> {
  if (!sourceFor(given.spec).isCharged) return []
  const aws = optionalClients(given.aws)
  const context = { ...given, ...lookUpCluster(aws, given.spec.clusterName), aws, log: silentLog }
  try {
    return await findExceededQuotas(context, await chooseMachines(context))
  } catch (error) {
    if (!canFallBack(error, given.signal)) throw error
    // The replacement itself reports what is wrong.
    return []
  }
}

export const describeReplacementQuota = (quota: QuotaUse): string =>
  `lost machines can’t be replaced until the quota ${quota.code} has room. ${describeQuota(quota)}. The quorum does not depend on that`

/** For a cluster that has its quorum. @throws UserError if a quota still refuses the replacements */
export async function assertReplaceable(context: ResolvedContext): Promise<void> {
  const exceeded = await findReplacementQuotas(context)
  if (exceeded.length)
    throw quotaError(
      exceeded,
      `${context.spec.clusterName} has its quorum, but lacks machines. When the quota has room, run ${step('cluster')}.`,
    )
}
