import type { Context, ResolvedContext } from '../../context/context.ts'
import { reasonToRemove, settingsToReplaceFor } from '../../context/destroy.ts'
import type { Phase } from '../../context/phase.ts'
import { machineRequests } from '../../decisions/machines/plan.ts'
import {
  allNodes,
  type ClusterNode,
  type ClusterNodes,
  idsOf,
  nodeNamesOf,
} from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { blocksPods } from '../../decisions/values/labels.ts'
import { lifecycleOf } from '../../phases/machine-lifecycle.ts'
import { isUp, probeServers } from '../../phases/nodes/await-nodes.ts'
import { deleteOrphanedNodes } from '../../phases/nodes/lost-machines.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { progressOf } from '../../runtime/events.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { describeGroupChoice, omittedGroups } from '../../settings/resolve/group-changes.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { uncordonNodes } from '../drain/drain-node.ts'
import { findLeader } from '../drain/drain-scripts.ts'
import { type Placement, UNKNOWN_PLACEMENT } from '../drain/placement.ts'
import { readPlacement } from '../drain/read-placement.ts'
import { plannedNodes, type Risk, removalRisks } from './removal-risks.ts'
import { removeNode } from './remove-node.ts'
import { launchedFor, removalFaults, type ScalePlan, type ServerHealth, scalePlan } from './scale-plan.ts'
import { assertConfirmed, type RemovalTerms } from './vacate-node.ts'

/** The default of `drain-timeout` for a node that leaves. */
export const DRAIN_SECONDS = 300

export interface CheckedPlan extends ScalePlan {
  /** Machines of an earlier run that may not have joined yet. */
  readonly joining: readonly ClusterNode[]
  /** Why machines can't leave now. */
  readonly faults: readonly string[]
  /** A healthy server that stays. */
  readonly readyServer: ClusterNode | undefined
  /** Only read if machines leave. */
  readonly placement: Placement
  /** What the user has to confirm. */
  readonly risks: readonly Risk[]
}

/** What a run with these settings adds and removes. Changes nothing. @throws UserError if pods would have no node */
export async function planScale(context: ResolvedContext): Promise<CheckedPlan> {
  const [nodes, balancer] = await Promise.all([context.nodes(), context.balancer()])
  assertRoomForPods(context, nodes)
  const joining = launchedFor(context.spec, nodes)
  const health = await serverHealth(context, nodes.servers).catch((error: unknown) => {
    if (!joining.length) throw error
    // Run Command may not know the joining servers yet.
    return serverHealth(
      context,
      nodes.servers.filter((server) => !joining.includes(server)),
    )
  })
  const leader = await leaderOf(context, health)
  const facts = {
    sick: health.filter(({ healthy }) => !healthy).map(({ node }) => node.name),
    leader,
    outdated: nodeNamesOf(
      allNodes(nodes).filter(({ instanceId }) => context.changes.outdated.has(instanceId)),
    ),
    endpoint: balancer ? undefined : nodes.servers[0]?.name,
  }
  const planWith = (placement: Placement) => {
    const all = scalePlan(machineRequests(context.spec), nodes, { ...facts, placement })
    // An earlier run may have stored a smaller size. That does not justify a removal in this run.
    return { ...all, placement, remove: all.remove.filter((node) => reasonToRemove(context, node)) }
  }
  const bySize = planWith(UNKNOWN_PLACEMENT)
  const asked = health.find(({ healthy }) => healthy)?.node
  const plan = bySize.remove.length && asked ? planWith(await readPlacement(context, asked)) : bySize
  const readyServer = health.find(({ node, healthy }) => healthy && !plan.remove.includes(node))?.node
  if (!plan.remove.length) return { ...plan, readyServer, joining, faults: [], risks: [] }
  await assertTerminable(context, plan.remove)
  const faults = [
    ...removalFaults(health, firstServer(plan.remove)),
    ...plan.remove.flatMap((node) => lifecycleOf(node).removalFault?.(node) ?? []),
  ]
  return {
    ...plan,
    readyServer,
    joining,
    faults,
    risks: [...omissionRisks(context, plan.remove, nodes), ...risksOf(context, plan)],
  }
}

/** @throws UserError with what AWS would refuse only after these machines were drained */
export async function assertTerminable(context: Context, nodes: readonly ClusterNode[]): Promise<void> {
  const obstacles = (nodes[0] && (await lifecycleOf(nodes[0]).removalObstacles?.(context, nodes))) ?? []
  if (obstacles.length)
    throw new UserError(obstacles.join('\n'), {
      code: 'removal-blocked',
      hint: `Then run ${thisStep()} again.`,
    })
}

/** An agent would leave only because the run doesn't mention its group. */
const omissionRisks = (
  context: ResolvedContext,
  remove: readonly ClusterNode[],
  { agents }: ClusterNodes,
): Risk[] =>
  omittedGroups(context.changes.chosen, agents).flatMap((group) => {
    const leaving = remove.filter(
      (node) => group.members.includes(node) && !settingsToReplaceFor(context, node).length,
    )
    if (!leaving.length) return []
    return {
      subject: `group ${group.name}`,
      text: `this run gives no count for the group ${group.name}, so ${formatNames(nodeNamesOf(leaving))} would be removed`,
      remedy: describeGroupChoice(group),
    }
  })

/** New machines join first. A machine that has begun to leave was confirmed by an earlier run. */
function risksOf(
  { spec }: Context,
  { placement, missing, remove }: ScalePlan & { placement: Placement },
): Risk[] {
  const planned = missing.flatMap(({ group, count }) => plannedNodes(spec, group, count))
  return removalRisks(
    { ...placement, nodes: [...placement.nodes, ...planned] },
    remove.filter(({ leaving }) => !leaving).map(({ name }) => name),
  )
}

/** The servers of a cluster with agents have a taint, which stays without them. */
export function assertRoomForPods(context: ResolvedContext, { agents }: ClusterNodes): void {
  const { spec, changes } = context
  if (!agents.some((node) => reasonToRemove(context, node))) return
  const { 'server-taints': taints } = parseSettings(changes.stored ?? changes.after)
  if (spec.agents || !Array.isArray(taints) || !blocksPods(taints)) return
  throw new UserError(
    `agents: 0 leaves no node for pods, because the servers have the taint ${taints.join(', ')}`,
    {
      code: 'no-node-for-pods',
      hint: `Keep at least 1 agent, or first run ${step('cluster', { 'server-taints': 'none' })}.`,
    },
  )
}

/** @throws UserError if machines can't leave now */
export function assertRemovable(context: Context, faults: readonly string[]): void {
  if (faults.length) throw refusal(context, faults)
}

const refusal = ({ spec }: Context, faults: readonly string[]) =>
  new UserError(`no machine of ${spec.clusterName} can be removed right now:\n  ${faults.join('\n  ')}`, {
    code: 'removal-unsafe',
    hint: `Run ${step('cluster')}, which repairs the cluster, then run ${thisStep()} again.`,
  })

const firstServer = (removals: readonly ClusterNode[]) => removals.find(({ role }) => role === 'server')

async function serverHealth(context: Context, servers: readonly ClusterNode[]): Promise<ServerHealth[]> {
  const probed = await probeServers(context, servers)
  return servers.map((node) => {
    const status = probed.find((one) => one.node === node)?.status
    return { node, healthy: Boolean(status?.voter && isUp(status)), members: status?.members ?? [] }
  })
}

/** Name of the server that leads etcd; undefined if none answers. */
async function leaderOf({ runner }: Context, health: readonly ServerHealth[]): Promise<string | undefined> {
  const healthy = health.find((server) => server.healthy)
  if (!healthy) return undefined
  const [answer] = answersOf(await runner.run(findLeader(), [healthy.node]))
  return health.find(({ node }) => node.privateIp === answer?.address)?.node.name
}

/** Removes what is more than requested, one machine after another. Done when the cluster has its size. */
export const removeNodes = (terms: RemovalTerms): Phase => ({
  name: 'remove-nodes',
  async run(context) {
    const { remove, faults, readyServer, risks } = await planScale(context)
    assertRemovable(context, faults)
    assertConfirmed(risks, terms)
    await storeSize(context, remove)
    await removeAll(context, remove, terms)
    if (readyServer) await tidyNodes(context, readyServer)
    if (!remove.length) context.log.info('no machine needs to be removed')
  },
})

/** A run that was killed may have left the Node of a machine that it had terminated, or have drained one that stays now. */
async function tidyNodes(context: Context, readyServer: ClusterNode): Promise<void> {
  await deleteOrphanedNodes(context, readyServer)
  await uncordonNodes(context, readyServer)
}

/** Ends what an interrupted run has begun: a machine that was leaving can't simply stay. */
export async function finishRemovals(context: ResolvedContext): Promise<void> {
  const { servers, agents } = await context.nodes()
  const leaving = [...agents, ...servers].filter((node) => node.leaving)
  await removeAll(context, leaving, { drainSeconds: DRAIN_SECONDS, confirmed: [] })
}

/** Stores the new size, which later runs and verifications expect. */
async function storeSize(context: ResolvedContext, removals: readonly ClusterNode[]): Promise<void> {
  const { spec } = context
  await storeSettings(context)
  const changed = allNodes(await context.nodes()).filter(
    ({ instanceId, wanted }) =>
      !removals.some((node) => node.instanceId === instanceId) &&
      (wanted?.servers !== spec.servers || wanted.agents !== spec.agents),
  )
  const tags = { [tagKeys.servers]: String(spec.servers), [tagKeys.agents]: String(spec.agents) }
  if (changed[0]) await sourceOf(changed[0]).tag(context.aws, idsOf(changed), tags)
}

/** Removes these machines, one after another. */
export async function removeAll(
  context: ResolvedContext,
  removals: readonly ClusterNode[],
  terms: RemovalTerms,
): Promise<void> {
  for (const [at, node] of removals.entries()) {
    context.signal.throwIfAborted()
    context.log.info(...progressOf([node.name], at, removals.length))
    const health = await awaitHealthy(context, firstServer(removals.slice(at)))
    const healthy = health.filter((server) => server.healthy).map((server) => server.node)
    const isSame = (server: ClusterNode) => server.instanceId === node.instanceId
    await removeNode(context, node, {
      staying: healthy.filter((server) => !isSame(server)),
      // A server that is no healthy member has no API for its kubelet, so its pods could not end.
      isUp: node.state === 'running' && (node.role === 'agent' || healthy.some(isSame)),
      ...terms,
    })
  }
}

// After a member has left, the others need some seconds to agree on the rest.
const HEALTHY_SECONDS = 60

/** Waits until a server may leave, or agents if it is undefined. */
function awaitHealthy(context: Context, next: ClusterNode | undefined): Promise<ServerHealth[]> {
  return waitFor({
    ...context,
    what: 'healthy servers',
    withinSeconds: HEALTHY_SECONDS,
    next: '',
    timeoutError: (missing) => refusal(context, [missing]),
    probe: async () => {
      const health = await serverHealth(context, (await context.nodes()).servers)
      const faults = removalFaults(health, next)
      return faults.length ? { notYet: faults.join('; ') } : { done: health }
    },
  })
}
