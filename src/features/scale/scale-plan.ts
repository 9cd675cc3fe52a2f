import { type MachineRequest, nodesOf } from '../../decisions/machines/plan.ts'
import type { ClusterNode, ClusterNodes, MachineCounts } from '../../decisions/state/nodes.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { volumesOn } from '../drain/local-volumes.ts'
import { findObstacles } from '../drain/obstacles.ts'
import type { Placement } from '../drain/placement.ts'
import { isRisky } from './removal-risks.ts'

/** How a cluster gets its requested size. */
export interface ScalePlan {
  /** How many machines are missing. */
  readonly add: { readonly servers: number; readonly agents: number }
  /** How many machines each pool is missing. `group` is undefined for servers. */
  readonly missing: readonly { readonly group: string | undefined; readonly count: number }[]
  /** Machines that leave, in this order: first those that an interrupted run was removing, then agents, then servers. */
  readonly remove: readonly ClusterNode[]
}

/** What decides which machines go first and last. */
interface ScaleFacts {
  readonly placement: Placement
  /** Names of servers that are not healthy etcd members. Each is a missing vote for the quorum. */
  readonly sick: readonly string[]
  /** Name of the server that leads etcd: each change of the leader interrupts writes. */
  readonly leader: string | undefined
  /** Names of the machines that lack a setting. */
  readonly outdated: readonly string[]
  /** Name of the server whose address is in the kubeconfig, as there is no load balancer. */
  readonly endpoint: string | undefined
}

/** Chooses the machines that leave, so that each pool stays spread over its zones. Agents of a group that is no longer requested leave too. */
export function scalePlan(
  requests: readonly MachineRequest[],
  { servers, agents }: ClusterNodes,
  facts: ScaleFacts,
): ScalePlan {
  const leaving = [...agents, ...servers].filter((node) => node.leaving)
  const staying = stayingOf([...agents, ...servers])
  const pools = requests.map((request) => ({ ...request, present: nodesOf(request, staying) }))
  const known = pools.flatMap(({ present }) => present)
  const missing = (role: ClusterNode['role']) =>
    pools
      .filter((pool) => pool.role === role)
      .reduce((sum, { count, present }) => sum + Math.max(0, count - present.length), 0)
  const surplus = (role: ClusterNode['role']) =>
    pools
      .filter((pool) => pool.role === role)
      .flatMap(({ count, present }) => surplusOf(present, count, facts))
  return {
    missing: pools.flatMap(({ group, count, present }) =>
      count > present.length ? [{ group, count: count - present.length }] : [],
    ),
    add: { servers: missing('server'), agents: missing('agent') },
    remove: [
      ...leaving,
      ...staying.filter((node) => !known.includes(node)),
      ...surplus('agent'),
      ...surplus('server'),
    ],
  }
}

/** The machines to remove: the least valuable first, and among equals the newest one in the fullest zone. */
function surplusOf(present: readonly ClusterNode[], count: number, facts: ScaleFacts): ClusterNode[] {
  if (present.length <= count) return []
  const worths = new Map(present.map((node) => [node, worthOf(node, facts)]))
  const worth = (node: ClusterNode) => worths.get(node) ?? 0
  const staying = [...present]
  const going: ClusterNode[] = []
  while (staying.length > count) {
    const load = ({ zone }: ClusterNode) => staying.filter((node) => node.zone === zone).length
    const [next] = staying.toSorted((a, b) => worth(a) - worth(b) || load(b) - load(a) || b.index - a.index)
    if (!next) break
    staying.splice(staying.indexOf(next), 1)
    going.push(next)
  }
  return going
}

/** The higher, the later a machine leaves. Each reason to keep it outweighs all that follow. */
function worthOf(
  { name, state }: ClusterNode,
  { placement, sick, leader, outdated, endpoint }: ScaleFacts,
): number {
  const isCurrent = !outdated.includes(name)
  const node = placement.nodes.find((one) => one.name === name)
  const reasons = [
    state === 'running' && !sick.includes(name),
    name === endpoint && isCurrent,
    node?.ready,
    !node?.cordoned,
    isCurrent,
    volumesOn(placement, name).length > 0,
    findObstacles(placement, [name]).some(isRisky),
    name === leader,
  ]
  return reasons.reduce((worth, applies) => worth * 2 + Number(Boolean(applies)), 0)
}

/** A server, and what its etcd says. */
export interface ServerHealth {
  readonly node: ClusterNode
  /** It is a voter with a leader, and its API and RKE2 run. False if its machine doesn't run. */
  readonly healthy: boolean
  /** The members of etcd as it sees them; empty if it doesn't answer. */
  readonly members: readonly { readonly name: string; readonly address: string; readonly learner: boolean }[]
}

/** The members of etcd, as a healthy server sees them. */
const membersOf = (health: readonly ServerHealth[]): ServerHealth['members'] =>
  health.find(({ healthy }) => healthy)?.members ?? []

/**
 * Why no machine may leave now, a line for each reason. Removing a server removes its vote, so all other servers must be healthy.
 * @param next the server that leaves first; undefined if only agents leave
 */
export function removalFaults(health: readonly ServerHealth[], next: ClusterNode | undefined): string[] {
  const others = health.filter(({ node }) => node.instanceId !== next?.instanceId)
  if (!others.some(({ healthy }) => healthy)) return ['no other server is a healthy etcd member']
  const members = membersOf(others)
  const isMember = ({ privateIp }: ClusterNode) => members.some(({ address }) => address === privateIp)
  return [
    ...others
      // An interrupted run may have removed a leaving server from etcd already.
      .filter(({ node, healthy }) => !healthy && (!node.leaving || isMember(node)))
      .map(({ node: { name, state } }) =>
        state === 'running' ? `${name} is not a healthy etcd member` : `${name} is ${state}`,
      ),
    ...members
      .filter(({ learner }) => learner)
      .map(({ name }) => `${name || 'a new member'} is still joining etcd`),
    ...members
      .filter(({ address }) => !health.some(({ node }) => node.privateIp === address))
      .map(
        ({ name, address }) =>
          `etcd has the member ${name} (${address}), which is not a machine of this cluster`,
      ),
  ]
}

/** `spec` with at least as many machines as exist: surplus ones leave after all others have joined. */
export const withExistingMachines = (spec: ClusterSpec, { servers, agents }: ClusterNodes): ClusterSpec => ({
  ...spec,
  servers: Math.max(spec.servers, stayingOf(servers).length),
  agents: Math.max(spec.agents, stayingOf(agents).length),
})

const stayingOf = (nodes: readonly ClusterNode[]) => nodes.filter(({ leaving }) => !leaving)

/**
 * Machines that a run has launched for this size, and that may not have joined. Older machines keep the smaller size in their tags until all new ones
 * have.
 */
export function launchedFor(size: MachineCounts, { servers, agents }: ClusterNodes): ClusterNode[] {
  const all = [...servers, ...agents]
  const grown = (['servers', 'agents'] as const).filter((role) =>
    all.some(({ wanted }) => wanted && wanted[role] < size[role]),
  )
  return all.filter(({ wanted }) => grown.some((role) => wanted?.[role] === size[role]))
}
