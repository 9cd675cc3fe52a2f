import { findOtherVersion } from '../../actions/provision-nodes/choose-version.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { reasonToRemove } from '../../context/destroy.ts'
import { machineRequests, nodesOf } from '../../decisions/machines/plan.ts'
import {
  allNodes,
  type ClusterNode,
  type ClusterNodes,
  isStaying,
  nodeNamesOf,
} from '../../decisions/state/nodes.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { UserError } from '../../runtime/errors.ts'
import { firstLines, formatNames } from '../../runtime/name-ranges.ts'
import { settingOf, step } from '../../runtime/next-step.ts'
import { showValue } from '../../settings/resolve/describe-change.ts'
import { type Placement, UNKNOWN_PLACEMENT } from '../drain/placement.ts'
import { readPlacement } from '../drain/read-placement.ts'
import { describeRemoval } from '../scale/describe-removal.ts'
import type { Risk } from '../scale/removal-risks.ts'
import { type CheckedPlan, planScale } from '../scale/remove-nodes.ts'
import {
  describeConfig,
  describePreparation,
  planUpgrade,
  type UpgradeOptions,
} from '../upgrade/plan-upgrade.ts'
import { needsRegistries } from '../upgrade/rollback.ts'
import type { Upgrade } from '../upgrade/upgrade-nodes.ts'
import { describeSteps } from '../upgrade/upgrade-plan.ts'
import {
  assertReplaceable,
  describeReplacement,
  findReplaced,
  planReplacement,
  type Replacement,
} from './plan-replacements.ts'
import { describeRelabeling, planRelabeling, type Relabeling } from './relabel.ts'
import { describeRetagging, planRetagging, type Retagging } from './retag.ts'

/** What existing resources need to get the cluster's settings, in the order in which it is done. Each node is restarted or replaced at most once. */
export interface ChangePlan {
  readonly retagging?: Retagging | undefined
  readonly relabelings: readonly Relabeling[]
  readonly removal?: CheckedPlan | undefined
  readonly replacements: readonly Replacement[]
  /** Set if nodes get another version or restart for new settings, even if all of those are replaced instead. */
  readonly upgrade?: Upgrade | undefined
  readonly placement: Placement
}

const NO_CHANGES: ChangePlan = { relabelings: [], replacements: [], placement: UNKNOWN_PLACEMENT }

export const risksOf = ({ removal, replacements }: ChangePlan): Risk[] => [
  ...(removal?.risks ?? []),
  ...replacements.flatMap(({ risks }) => risks),
]

interface UpOptions {
  readonly confirm?: string | undefined
  readonly 'drain-timeout'?: number | undefined
}

/**
 * What `up` has to change after it has added and repaired machines. Asks no node if nothing is to change. Changes nothing.
 * @throws UserError with whatever would refuse a change, or if a node that it must ask doesn't answer
 */
export async function planChanges(context: ResolvedContext, options: UpOptions): Promise<ChangePlan> {
  const { changes } = context
  const [nodes, version] = await Promise.all([context.nodes(), findOtherVersion(context)])
  const scaled = hasSurplus(context, nodes) ? await planScale(context) : undefined
  const removal = scaled?.remove.length ? scaled : undefined
  const leaving = removal?.remove ?? []
  const all = await planReplacements(context, findReplaced(context, nodes, leaving))
  assertNotByOmission(context, all.replacements)
  const replacements = options.confirm ? all.replacements : withoutUnconfirmed(context, all.replacements)
  const except = [...leaving, ...replacements.map(({ node }) => node)]
  const restarts = version !== undefined || changes.pending.length > 0 || needsRegistries(context)
  return {
    retagging: planRetagging(context),
    relabelings: planRelabeling(context, nodes),
    removal,
    replacements,
    upgrade: restarts
      ? await planUpgrade(context, { ...options, 'rke2-version': version, restart: false }, except)
      : undefined,
    placement: all.placement,
  }
}

/** The part of that plan which `upgrade` carries out. */
export async function planUpgradeChanges(
  context: ResolvedContext,
  options: UpgradeOptions & { readonly 'replace-outdated'?: boolean },
): Promise<ChangePlan & { readonly upgrade: Upgrade }> {
  const due = options['replace-outdated'] ? findReplaced(context, await context.nodes(), []) : []
  const upgrade = await planUpgrade(context, options, due)
  return { ...NO_CHANGES, ...(await planReplacements(context, due)), upgrade }
}

function hasSurplus(context: ResolvedContext, nodes: ClusterNodes): boolean {
  const staying = allNodes(nodes).filter(isStaying)
  const fitting = machineRequests(context.spec).flatMap((pool) => {
    const members = nodesOf(pool, staying)
    return members.length > pool.count ? [] : members
  })
  return staying.some((node) => !fitting.includes(node) && reasonToRemove(context, node))
}

async function planReplacements(context: ResolvedContext, nodes: readonly ClusterNode[]) {
  if (!nodes.length) return { replacements: [], placement: UNKNOWN_PLACEMENT }
  await assertReplaceable(context, nodes)
  const placement = await readPlacement(
    context,
    await findReadyServer(context, (await context.nodes()).servers),
  )
  return { replacements: nodes.map((node) => planReplacement(context, node, placement)), placement }
}

/** `confirm` agrees to what the user has ordered, and an omission is no order to destroy. */
function assertNotByOmission({ changes }: ResolvedContext, replacements: readonly Replacement[]): void {
  const harmful = replacements.find(
    ({ risks, settings }) => risks.length && settings.every((name) => changes.reverted.includes(name)),
  )
  if (!harmful) return
  const { node, risks, settings } = harmful
  const defaults = settings.map((name) => `${name}: ${showValue(name, changes.chosen[name])}`)
  throw new UserError(
    `${settings.join(', ')}: removed from config, but the default would replace ${node.name}, and ${risks[0]?.text}`,
    {
      code: 'omission-destroys',
      hint: `Nothing was changed. Add it again, or write ${defaults.join(' and ')} to change it.`,
    },
  )
}

/** What only an earlier run has ordered must not keep this one from repairing the cluster. It stays pending. */
function withoutUnconfirmed(
  { changes, log, spec }: ResolvedContext,
  replacements: readonly Replacement[],
): Replacement[] {
  const isAsked = (name: string) => name in changes.chosen || 'node-groups' in changes.chosen
  const skipped = replacements.filter(({ risks, settings }) => risks.length && !settings.some(isAsked))
  if (skipped.length)
    log.warning(
      `an earlier run ordered the replacement of ${formatNames(nodeNamesOf(skipped.map(({ node }) => node)))}, which needs confirmation: ${skipped[0]?.risks[0]?.text}. To go on, run ${step('cluster', { confirm: spec.clusterName })}`,
    )
  return replacements.filter((one) => !skipped.includes(one))
}

/** The steps as text, in their order. */
export function describeChanges({
  retagging,
  relabelings,
  removal,
  replacements,
  upgrade,
  placement,
}: ChangePlan): string[] {
  const replace = (role: ClusterNode['role']) =>
    replacements.filter(({ node }) => node.role === role).map((one) => describeReplacement(one, placement))
  return [
    ...(retagging ? [describeRetagging(retagging)] : []),
    ...relabelings.map(describeRelabeling),
    ...(removal?.remove.map((node) => describeRemoval(node, removal.placement)) ?? []),
    ...(upgrade ? describePreparation(upgrade) : []),
    ...replace('server'),
    ...describeSteps(upgrade?.steps ?? []),
    ...replace('agent'),
  ]
}

/** What the user has to know before the steps run. */
export const describeNotes = (plan: ChangePlan, cluster: string): string[] => [
  ...(plan.upgrade ? describeConfig(plan.upgrade) : []),
  ...firstLines(risksOf(plan).map(({ text }) => `needs ${settingOf('confirm', cluster)}: ${text}`)),
]
