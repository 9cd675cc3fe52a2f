import { chooseMachines } from '../../actions/provision-nodes/choose-machines.ts'
import { findConflictingResources, forChecks } from '../../actions/provision-nodes/conflicting-resources.ts'
import { planBudget } from '../../actions/provision-nodes/plan-budget.ts'
import { planPermissions, type TriedCall } from '../../actions/provision-nodes/plan-permissions.ts'
import { exceededQuotas, planQuotas, type Quotas } from '../../actions/provision-nodes/plan-quotas.ts'
import { planResources } from '../../actions/provision-nodes/plan-resources.ts'
import { countRules } from '../../actions/provision-nodes/plan-rules.ts'
import { quotaError } from '../../actions/provision-nodes/preflight.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { ownership } from '../../context/ownership.ts'
import { type ExpectedTime, expectedTime } from '../../decisions/failures/expected-time.ts'
import { missingResources } from '../../decisions/machines/new-resources.ts'
import {
  existingMachines,
  machineRequests,
  newMachines,
  type PlannedMachines,
  type PlanRow,
  spread,
  toPlanRow,
} from '../../decisions/machines/plan.ts'
import { QUOTAS } from '../../decisions/machines/quota.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { lifecycleFor } from '../../phases/machine-lifecycle.ts'
import type { Image } from '../../platform/aws/find-image.ts'
import { type Estimate, estimateCost } from './estimate-cost.ts'
import { type SimulatedRights, simulateRights, withoutRefuted } from './simulate-rights.ts'

/** What a run would do. Written to a JSON file, so its keys stay as they are. It contains no secret. */
export interface ClusterPlan {
  readonly version: 1
  readonly cluster: string
  readonly region: string
  /** Whether anything of the cluster exists. */
  readonly exists: boolean
  readonly rke2Version: string
  /** Images of the servers, and of each group of agents. */
  readonly images: readonly ({ readonly pool: string } & Image)[]
  readonly vpc: string
  /** UTC, to the second. */
  readonly expiresAt: string
  readonly resources: readonly PlanRow[]
  /** Names of the values that a run changes on all nodes. */
  readonly ciliumChanges: readonly string[]
  readonly launches: readonly PlannedMachines[]
  readonly zones: ReturnType<typeof spread>
  readonly time: ExpectedTime
  readonly cost: Estimate
  readonly quotas: Quotas
  readonly calls: readonly TriedCall[]
  readonly rights: SimulatedRights
  /** Other people's resources that have a name which this cluster needs, a sentence each. */
  readonly strangers: readonly string[]
  /** What the stack does not allow a pull request, a sentence each. */
  readonly overBudget: readonly string[]
  /** What `up` would do to the machines that exist, a sentence each. */
  readonly steps?: readonly string[]
  /** Why it would refuse that. */
  readonly refusal?: string
}

/**
 * Finds out what exists and what a run would add. Creates and changes nothing.
 * @throws UserError with every invalid setting, as the run itself would
 */
export async function planCluster(context: ResolvedContext): Promise<ClusterPlan> {
  const { spec, aws } = context
  lifecycleFor(spec).assertPlannable?.()
  const choice = await chooseMachines(context)
  const [owner, others, cost, strangers, rules] = await Promise.all([
    ownership(context),
    planResources(context, choice),
    estimateCost(context, choice),
    findConflictingResources(forChecks(context), choice),
    countRules(context, choice),
  ])
  const { launches, network } = choice
  const nodes = allNodes(choice.existing)
  const resources = [...others, ...existingMachines(nodes, machineRequests(spec)), ...newMachines(launches)]
  const [simulated, quotas, calls, refusals] = await Promise.all([
    simulateRights(context),
    planQuotas(context, { ...choice, rules, created: missingResources({ ...choice, spec }, resources) }),
    planPermissions(context, choice, resources),
    planBudget(context, choice),
  ])
  // Ranges that don't fit into a security group are a fault of the settings, like a subnet that is too small.
  const tooManyRules = exceededQuotas(quotas).filter(({ code }) => code === QUOTAS.rules.code)
  if (tooManyRules.length) throw quotaError(tooManyRules)
  return {
    version: 1,
    cluster: spec.clusterName,
    region: aws.region,
    exists: resources.some(({ change, name }) => change !== 'create' && name !== spec.instanceProfile),
    rke2Version: choice.rke2Version,
    images: choice.pools.map(({ group, imageFound }) => ({ pool: group ?? 'servers', ...imageFound })),
    vpc: network.vpcId,
    expiresAt: timeTag(context.changes.expiresAt ?? owner.expiresAt),
    time: expectedTime({
      servers: spec.servers,
      serial: spec.join === 'serial',
      balanced: spec.balancer === 'nlb',
    }),
    resources: resources.map(toPlanRow),
    ciliumChanges: context.changes.cilium,
    rights: withoutRefuted(simulated, calls),
    launches,
    zones: spread(
      network.subnets.map(({ zone }) => zone),
      nodes,
      launches,
    ),
    cost,
    quotas,
    calls,
    strangers,
    overBudget: refusals.map(({ message, hint }) => `${message} → ${hint}`),
  }
}
