import type { Context, ResolvedContext } from '../../context/context.ts'
import { hasStarted } from '../../context/progress.ts'
import { hasMajority, runRecoverHint } from '../../decisions/machines/join-plan.ts'
import { allResources, missingResources } from '../../decisions/machines/new-resources.ts'
import type { QuotaUse } from '../../decisions/machines/quota.ts'
import { BALANCED_PORTS } from '../../decisions/network/port-matrix.ts'
import type { ClusterNodes } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { isDown } from '../../phases/nodes/await-nodes.ts'
import { awaitServer } from '../../platform/nodes/scripts.ts'
import { throwAll, UserError } from '../../runtime/errors.ts'
import { assertLaunchable } from '../../settings/unknown-settings.ts'
import type { Choice } from './choose-machines.ts'
import { refusalsOf, tryLaunches } from './plan-permissions.ts'
import { exceededQuotas, planQuotas } from './plan-quotas.ts'
import { planResources } from './plan-resources.ts'
import { countRules } from './plan-rules.ts'

/**
 * Checks the account's quotas before anything is changed, as far as they may be read: AWS itself would report one after another,
 * halfway through.
 * @throws UserError with each quota that would be exceeded
 */
export async function checkQuotas(context: ResolvedContext, choice: Choice): Promise<void> {
  const exceeded = await findExceededQuotas(context, choice)
  if (exceeded.length) throw quotaError(exceeded)
}

export async function findExceededQuotas(
  context: ResolvedContext,
  choice: Choice,
): Promise<readonly QuotaUse[]> {
  const { spec, log } = context
  const plan = { ...choice, spec }
  const [rules, isWhole] = await Promise.all([countRules(context, choice), lacksNothing(context, choice)])
  const planned = await planQuotas(context, {
    ...choice,
    rules,
    created: isWhole ? undefined : allResources(plan),
  })
  if (planned.unknown)
    log[planned.isUnexpected ? 'warning' : 'info'](`some quotas could not be checked: ${planned.unknown}`)
  if (!exceededQuotas(planned).length) return []
  // Some resources may exist already. They are looked up only now, because that doubles the number of calls.
  const created = missingResources(plan, await planResources(context, choice))
  return exceededQuotas(await planQuotas(context, { ...choice, rules, created }))
}

/** Whether a cluster has all its machines and endpoints, and a load balancer with all its ports. */
async function lacksNothing({ spec, balancer }: Context, { launches, endpoints }: Choice): Promise<boolean> {
  if (launches.length || endpoints.services.length || endpoints.gateways.length) return false
  if (spec.balancer !== 'nlb') return true
  const ports = (await balancer())?.targetGroups?.map(({ port }) => port)
  return [...BALANCED_PORTS, ...spec.expose].every((port) => ports?.includes(port))
}

export const describeQuota = ({ name, value, used, needed }: QuotaUse): string =>
  `${name}: the limit is ${value}, ${used} are in use, and ${needed} more are needed`

export function quotaError(exceeded: readonly QuotaUse[], outcome = 'Nothing was changed.'): UserError {
  const advice = exceeded.map(({ serviceCode, code, instead }) => `(${serviceCode}, ${code}), or ${instead}`)
  return new UserError(exceeded.map(describeQuota).join('\n'), {
    code: 'quota-exceeded',
    hint: `Request an increase in Service Quotas ${advice.join('; ')}. ${outcome}`,
  })
}

/**
 * Tries the launches with EC2's DryRun before anything is created: an account on the free plan may not launch most instance types. Other
 * refusals are left to the launch itself, as a dry run without the cluster's own security group is no proof.
 * @throws UserError when AWS refuses this account a launch
 */
export async function checkLaunches(context: ResolvedContext, choice: Choice, tags: Tags): Promise<void> {
  if (!choice.launches.length) return
  assertLaunchable(context)
  // Policies may allow only launches with the cluster's tags.
  const tried = await tryLaunches(context, choice, tags)
  throwAll(
    refusalsOf(tried).flatMap(({ message, hint }) =>
      hint ? [new UserError(message, { code: 'launch-refused', hint: `${hint} Nothing was changed.` })] : [],
    ),
  )
}

/**
 * If most servers are missing, asks the others for the members of etcd before any replacement is launched: without a quorum none could join.
 * A server that does not answer proves nothing.
 * @throws UserError when too few members have a machine, running or not
 */
export async function checkQuorum(context: Context, { servers }: ClusterNodes): Promise<void> {
  const running = servers.filter(({ state }) => state === 'running')
  const formerSize = Math.max(0, ...servers.map(({ wanted }) => wanted?.servers ?? 0))
  const areMajorityOf = (size: number) => servers.length >= quorumOf(size).needed
  if (!running.length || areMajorityOf(Math.max(formerSize, context.spec.servers))) return
  if (!(await hasStarted(context))) return
  const outcomes = await context.runner.run(awaitServer({ withinSeconds: 0 }), running)
  const memberLists = outcomes.map((outcome) => (outcome.ok ? outcome.answer.members : []))
  const members = memberLists.find((list) => list.length > 1)
  // A recovery that was interrupted has stopped etcd, which then lists no members.
  const isStopped = outcomes.every((outcome) => outcome.ok && outcome.answer.data && isDown(outcome.answer))
  const isQuorumLost = members ? !hasMajority(members, servers) : isStopped && !areMajorityOf(formerSize)
  if (!isQuorumLost) return
  throw new UserError(
    `most of the ${members?.length ?? formerSize} etcd members have no machine in this cluster. Without a quorum, no new server can join`,
    { code: 'quorum-lost', hint: `Nothing was launched. ${runRecoverHint()}` },
  )
}
