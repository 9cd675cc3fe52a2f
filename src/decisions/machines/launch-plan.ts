import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import { names } from '../state/names.ts'
import { type ClusterNode, type ClusterNodes, isStaying, nodePrefixOf, type Role } from '../state/nodes.ts'
import {
  addLoad,
  type CapacityOption,
  type Load,
  type PoolCapacity,
  rankOptions,
} from './capacity-options.ts'
import type { ImageDisks } from './disks.ts'
import type { MachinePool } from './machine-pools.ts'

/** Missing machines that are launched in one call. */
export interface PlannedLaunch {
  /** Name of the node, or of the group if there are several. */
  readonly name: string
  readonly role: Role
  /** The group of an agent; undefined for servers. */
  readonly group: string | undefined
  readonly firstIndex: number
  readonly count: number
  /** The option to try first. */
  readonly first: CapacityOption
  readonly copied?: CopiedMachine
}

/** A machine of a saved cluster. It can only be launched in its zone. */
export interface SavedMachine {
  readonly role: Role
  readonly index: number
  readonly group?: string | undefined
  readonly privateIp: string
  readonly zone: string
}

export interface CopiedMachine extends SavedMachine {
  readonly name: string
  readonly image: ImageDisks & { readonly id: string }
}

/** How many machines a pool should have, and all options to launch them. */
export interface PoolRequest {
  readonly group: string | undefined
  readonly count: number
  readonly capacity: PoolCapacity
  /** In a new copy of a saved cluster: the machines that the pool must have. */
  readonly copied?: readonly CopiedMachine[]
}

/** The launches of a pool, and the load of each zone with existing and new machines. */
export interface PoolPlan<Pool extends PoolRequest = PoolRequest> {
  readonly pool: Pool
  readonly load: Load
  readonly launches: readonly PlannedLaunch[]
}

/**
 * Plans the launches of missing machines. Servers are launched one by one and spread over zones, so that the cluster survives the
 * loss of a zone. Agents need one call per zone, since a thousand calls for a thousand agents would take too long.
 */
export function launchPlan<Pool extends PoolRequest>(
  cluster: string,
  pools: readonly Pool[],
  existing: ClusterNodes,
): PoolPlan<Pool>[] {
  // All groups of agents share these indexes, so each pool adds those that it reserves.
  const agentIndexes = new Set(existing.agents.map(({ index }) => index))
  return pools.map((pool) => {
    const machines = machinesOf(pool.capacity.role, pool.group, existing)
    const present = machines.filter(isStaying)
    const load = loadOf(present)
    if (pool.copied) return { pool, load, launches: planCopies(pool, machines) }
    const isServers = pool.capacity.role === 'server'
    const taken = isServers ? new Set(machines.map(({ index }) => index)) : agentIndexes
    const indexes = reserveIndexes(taken, pool.count - present.length)
    const runs = isServers
      ? indexes.map((index) => [index])
      : evenRuns(indexes, preferredZones(pool.capacity))
    const launches = runs.flatMap((run) => planLaunch(nodePrefixOf(cluster, existing), pool, load, run))
    return { pool, load, launches }
  })
}

const machinesOf = (role: Role, group: string | undefined, { servers, agents }: ClusterNodes) =>
  role === 'server' ? servers : agents.filter((agent) => (agent.group ?? DEFAULT_GROUP) === group)

export const lacksMachines = ({ role, group, count }: MachinePool, existing: ClusterNodes): boolean =>
  machinesOf(role, group, existing).filter(isStaying).length < count

const planCopies = (
  { copied: all = [], group, capacity }: PoolRequest,
  existing: readonly ClusterNode[],
): PlannedLaunch[] =>
  all.flatMap((copied) => {
    const { name, role, index, zone } = copied
    const first = capacity.options.find((option) => option.zone === zone)
    if (!first || existing.some((one) => one.index === index)) return []
    return { name, role, group, firstIndex: index, count: 1, first, copied }
  })

function planLaunch(cluster: string, pool: PoolRequest, load: Load, run: readonly number[]): PlannedLaunch[] {
  const { group, capacity } = pool
  const [first] = rankOptions(capacity, load)
  const [firstIndex = 0] = run
  if (!first) return []
  addLoad(load, first.zone, run.length)
  const { role } = capacity
  const name = run.length === 1 ? names.node(cluster, role, firstIndex) : `${cluster}-${group}`
  return [{ name, role, group, firstIndex, count: run.length, first }]
}

const firstIndexes = (count: number) => Array.from({ length: count }, (_, at) => at + 1)

/** Returns the lowest free indexes, and adds them to `taken`. A cluster that was made smaller may have gaps. */
function reserveIndexes(taken: Set<number>, count: number): number[] {
  const found = firstIndexes(taken.size + Math.max(0, count))
    .filter((index) => !taken.has(index))
    .slice(0, Math.max(0, count))
  for (const index of found) taken.add(index)
  return found
}

/** In how many zones the preferred instance type is offered. */
const preferredZones = ({ options }: PoolCapacity) =>
  options.filter(({ rank }) => rank === options[0]?.rank).length

/** Splits ascending indexes into `parts` runs of similar length. A run has no gaps, so there may be more runs. */
function evenRuns(indexes: readonly number[], parts: number): number[][] {
  const runs: number[][] = []
  const rest = [...indexes]
  while (rest.length) {
    const share = Math.ceil(rest.length / Math.max(1, parts - runs.length))
    const gap = rest.findIndex((index, position) => position > 0 && index !== (rest[position - 1] ?? 0) + 1)
    runs.push(rest.splice(0, gap < 0 ? share : Math.min(gap, share)))
  }
  return runs
}

function loadOf(present: readonly ClusterNode[]): Load {
  const load: Load = new Map()
  for (const { zone } of present) addLoad(load, zone, 1)
  return load
}
