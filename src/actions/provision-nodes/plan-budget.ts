import type { ResolvedContext } from '../../context/context.ts'
import {
  budgetOf,
  type CostBudget,
  describeExcess,
  excessOf,
  type Usage,
} from '../../decisions/permissions/budget.ts'
import { endOfLimit } from '../../decisions/state/age-limit.ts'
import { BACKSTOP_SECONDS, timeFrom } from '../../decisions/state/expiry.ts'
import { allNodes, type ClusterNodes } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { canFallBack, describeFailedCall, warnOfFallback } from '../../platform/aws/fallback.ts'
import { findStackTags } from '../../platform/aws/find-setup.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { hasCredentialProvider } from '../../settings/values/credential-provider.ts'
import type { Choice } from './choose-machines.ts'

/** What the launches of a pull request would use beyond the budget of its stack. Warns if the sweep will end the cluster early. */
export async function planBudget(
  context: ResolvedContext,
  { launches, network, existing }: Choice,
): Promise<{ message: string; hint: string }[]> {
  const { aws, spec } = context
  const tags = await findStackTags(skipOutages(aws, ['iam', 'sts']), 'pull-request').catch(
    (error: unknown) => {
      if (!canFallBack(error, context.signal)) throw error
      warnOfFallback(
        context,
        'the budget is not checked in advance, but IAM enforces it',
        describeFailedCall(error),
      )
      return {}
    },
  )
  const budget = budgetOf(tags)
  if (!budget) return []
  if (budget.hours) await warnAboutAge(context, budget, existing)
  if (!launches.length) return []
  const createsBalancer = spec.balancer === 'nlb' && !allNodes(existing).length
  const subnets = spec.createVpc ? 'new' : network.subnets.map(({ id }) => id)
  const usage: Usage = {
    instanceTypes: launches.flatMap(({ instanceTypes }) => instanceTypes),
    volumeSize: Math.max(...launches.flatMap(({ disks }) => disks.map(({ gib }) => gib))),
    vpc: spec.createVpc ? undefined : network.vpcId,
    ecr: hasCredentialProvider(spec),
    publicBalancer: createsBalancer && spec.loadBalancer === 'internet-facing',
    balancerSubnets: createsBalancer ? subnets : [],
  }
  return excessOf(usage, budget).map(describeExcess)
}

async function warnAboutAge(
  { aws, spec, clock, log, changes }: ResolvedContext,
  budget: CostBudget,
  nodes: ClusterNodes,
) {
  const now = timeFrom(clock.now(), 0)
  // A cluster that is reused for each push gets a new ttl, but keeps its age.
  const origin = allNodes(nodes).length
    ? await findOrigin(aws, spec.clusterName).catch(() => undefined)
    : undefined
  const end = endOfLimit(origin?.createdAt || now, budget)
  const expiresAt = changes.expiresAt ?? changes.formerExpiry ?? timeFrom(now, spec.ttl ?? BACKSTOP_SECONDS)
  if (expiresAt > end)
    log.warning(
      `regardless of ttl and protect, the sweep deletes the cluster of a pull request after ${budget.hours} hours, in this case from ${timeTag(end)}. The stack’s parameter PullRequestHours changes that`,
    )
}

/** @throws UserError with each parameter of the stack that would refuse a launch */
export async function checkBudget(context: ResolvedContext, choice: Choice): Promise<void> {
  const refusals = await planBudget(context, choice)
  throwAll(
    refusals.map(
      ({ message, hint }) =>
        new UserError(message, { code: 'budget-exceeded', hint: `${hint} Nothing was changed.` }),
    ),
  )
}
