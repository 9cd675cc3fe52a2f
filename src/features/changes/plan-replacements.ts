import { chooseMachines } from '../../actions/provision-nodes/choose-machines.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { settingsToReplaceFor } from '../../context/destroy.ts'
import { allNodes, type ClusterNode, type ClusterNodes, isStaying } from '../../decisions/state/nodes.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { distinct } from '../../runtime/distinct.ts'
import { UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { step } from '../../runtime/next-step.ts'
import { readApplied, withApplied } from '../../settings/stored/applied-record.ts'
import { findOutdatedMachines, withOutdatedImages } from '../../settings/stored/outdated-machines.ts'
import { assertLaunchable } from '../../settings/unknown-settings.ts'
import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import type { Placement } from '../drain/placement.ts'
import { describeLeaving, describeMachine } from '../scale/describe-removal.ts'
import { plannedNodes, type Risk, removalRisks } from '../scale/removal-risks.ts'
import { assertTerminable } from '../scale/remove-nodes.ts'

/** A machine whose place a new one takes. */
export interface Replacement {
  readonly node: ClusterNode
  /** The settings that it lacks. */
  readonly settings: readonly string[]
  readonly isOnlyServer: boolean
  readonly risks: readonly Risk[]
}

const groupOf = ({ role, group = DEFAULT_GROUP }: ClusterNode) => (role === 'agent' ? group : undefined)

/** The machines that the user has ordered to replace, servers first. @param leaving those that are removed anyway */
export const findReplaced = (
  context: ResolvedContext,
  nodes: ClusterNodes,
  leaving: readonly ClusterNode[],
): ClusterNode[] =>
  allNodes(nodes).filter(
    (node) =>
      isStaying(node) &&
      settingsToReplaceFor(context, node).length &&
      !leaving.some(({ instanceId }) => instanceId === node.instanceId),
  )

export function planReplacement(
  context: ResolvedContext,
  node: ClusterNode,
  placement: Placement,
): Replacement {
  const { spec } = context
  const withNew = { ...placement, nodes: [...placement.nodes, ...plannedNodes(spec, groupOf(node), 1)] }
  const onlyServer = {
    subject: node.name,
    text: `${node.name} is the only server, so its disk has the only copy of etcd`,
    remedy: `Take a backup first with ${step('backup', { 'backup-to': spec.backupTo ?? 's3://BUCKET/FOLDER' })}.`,
  }
  const isOnlyServer = node.role === 'server' && spec.servers === 1
  const risks = [...(isOnlyServer ? [onlyServer] : []), ...removalRisks(withNew, [node.name])]
  return { node, settings: settingsToReplaceFor(context, node), isOnlyServer, risks }
}

export const describeReplacement = ({ node, settings }: Replacement, placement: Placement): string =>
  `replace ${describeMachine(node)} for its ${settings.join(', ')}: join a new machine, then ${describeLeaving(node, placement)}`

/** The context in which launching the missing machines adds one in the place of each of these. */
export const replacing = (
  context: ResolvedContext,
  replaced: readonly ClusterNode[],
  rke2Version?: string,
): ResolvedContext => {
  const ids = new Set(replaced.map(({ instanceId }) => instanceId))
  const mark = (node: ClusterNode) => ({
    ...node,
    // A new machine gets the version of the others.
    ...(rke2Version && { rke2Version }),
    ...(ids.has(node.instanceId) && { isBeingReplaced: true }),
  })
  const nodes = async () => {
    const { servers, agents } = await context.nodes()
    return { servers: servers.map(mark), agents: agents.map(mark) }
  }
  return { ...context, nodes }
}

/** @throws UserError if these machines could not be terminated, or no new ones launched in their place */
export async function assertReplaceable(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
): Promise<void> {
  assertLaunchable(context)
  await assertTerminable(context, nodes)
  const ofEachPool = distinct(nodes.map(groupOf)).flatMap(
    (group) => nodes.find((node) => groupOf(node) === group) ?? [],
  )
  await chooseMachines({ ...replacing(context, ofEachPool), log: silentLog })
}

/** Returns the context with the order to replace each machine that would get another image today. It is stored like a changed `image`. */
export async function orderNewImages(context: ResolvedContext): Promise<ResolvedContext> {
  const { changes, spec } = context
  if (!sourceFor(spec).isDisposable)
    throw new UserError(
      `replace-outdated: ${spec.clusterName} runs on your own machines, which have no image that could be replaced`,
      {
        code: 'machines-not-replaceable',
        hint: `Nothing was changed. Update their packages with ${step('exec')}.`,
      },
    )
  const { pools } = await chooseMachines({ ...context, log: silentLog })
  const stale = allNodes(changes.nodes).filter((node) =>
    pools.some(({ group, imageFound }) => group === groupOf(node) && imageFound.id !== node.imageId),
  )
  if (!stale.length) return context
  const record = withOutdatedImages(readApplied(changes.after), stale)
  const [after, afterRestart] = [
    withApplied(changes.after, record),
    withApplied(changes.afterRestart, record),
  ]
  const outdated = findOutdatedMachines(after, changes.nodes)
  return { ...context, changes: { ...changes, after, afterRestart, outdated, ordered: record.ordered ?? [] } }
}
