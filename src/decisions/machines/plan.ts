import type { ClusterSpec } from '../../settings/table/spec.ts'
import { DEFAULT_GROUP } from '../../settings/values/agent-groups.ts'
import type { ClusterNode, Role } from '../state/nodes.ts'
import { type Disk, type ImageDisks, machineDisks } from './disks.ts'
import type { PlannedLaunch, PoolPlan, PoolRequest } from './launch-plan.ts'
import { machinePools } from './machine-pools.ts'

/** `create`: it does not exist; `keep`: it exists and stays unchanged; `start`: a stopped machine; `extra`: more than requested. */
export type MachineChange = 'create' | 'keep' | 'start' | 'extra'

/** The kinds of resources in a plan, as its rows name them. */
export type ResourceKind =
  | 'VPC'
  | 'subnet'
  | 'internet gateway'
  | 'route table'
  | 'VPC endpoint'
  | 'security group'
  | 'network load balancer'
  | 'target group and listener'
  | 'role'
  | 'instance profile'
  | 'parameter'
  | 'instance'

/** A resource of the cluster, and what a run would do with it. */
export interface PlannedResource {
  readonly kind: ResourceKind
  readonly name: string
  /** More than one for machines that are launched together. */
  readonly count: number
  readonly change: MachineChange
  readonly detail: string
}

/** A resource as the plan shows it: its `kind` may be `3 instances`. */
export interface PlanRow extends Pick<PlannedResource, 'name' | 'change' | 'detail'> {
  readonly kind: string
}

export const toPlanRow = ({ kind, name, count, change, detail }: PlannedResource): PlanRow => ({
  kind: count === 1 ? kind : `${count} ${kind}s`,
  name,
  change,
  detail,
})

/** The requested machines of a pool. */
export interface MachineRequest {
  readonly role: Role
  /** The group of an agent; undefined for servers. */
  readonly group: string | undefined
  readonly count: number
  /** In order of preference. */
  readonly instanceTypes: readonly string[]
  readonly volumeGib: number
}

export const machineRequests = (spec: ClusterSpec): MachineRequest[] =>
  machinePools(spec).map(({ role, group, count, instanceTypes }) => ({
    role,
    group,
    count,
    instanceTypes,
    volumeGib: spec.volumeSize,
  }))

const belongsTo = ({ role, group = DEFAULT_GROUP }: ClusterNode, request: MachineRequest) =>
  role === request.role && (role === 'server' || group === request.group)

/** The existing nodes of a pool, in their order. */
export const nodesOf = (request: MachineRequest, nodes: readonly ClusterNode[]) =>
  nodes.filter((node) => belongsTo(node, request))

/** Machines that are launched together, with the instance types and zones to try. */
export interface PlannedMachines extends PlannedLaunch {
  readonly instanceTypes: readonly string[]
  /** In the order in which they are tried. */
  readonly zones: readonly string[]
  /** The disks of each machine. */
  readonly disks: readonly Disk[]
}

/** The launches of all pools, with every instance type and zone that may be tried. */
export const plannedMachines = (
  plans: readonly PoolPlan<PoolRequest & { readonly imageFound: ImageDisks }>[],
  rootGib: number,
): PlannedMachines[] =>
  plans.flatMap(({ pool: { capacity, imageFound }, launches }) =>
    launches.map((launch) => ({
      ...launch,
      disks: machineDisks(imageFound, rootGib),
      instanceTypes: [...new Set(capacity.options.map(({ instanceType }) => instanceType))],
      zones: launch.copied
        ? [launch.first.zone]
        : [...new Set([launch.first.zone, ...capacity.options.map(({ zone }) => zone)])],
    })),
  )

/** A resource that is identified by its name, and created unless it exists. */
export const named = (
  kind: ResourceKind,
  name: string,
  present: readonly string[],
  detail: string,
): PlannedResource => ({
  kind,
  name,
  detail,
  count: 1,
  change: present.includes(name) ? 'keep' : 'create',
})

/** The existing machines. The steps of a plan say which of them are replaced or removed. */
export function existingMachines(
  nodes: readonly ClusterNode[],
  requests: readonly MachineRequest[],
): PlannedResource[] {
  return nodes.map((node) => {
    const request = requests.find((candidate) => belongsTo(node, candidate))
    const differs =
      !request || request.instanceTypes.includes(node.instanceType)
        ? ''
        : `; ${request.instanceTypes.join(' or ')} was requested`
    return {
      kind: 'instance',
      name: node.name,
      count: 1,
      change: isExtra(node, nodes, request) ? 'extra' : changeOf(node),
      detail: `${node.instanceType} in ${node.zone}, ${node.state}${differs}`,
    }
  })
}

function isExtra(
  node: ClusterNode,
  nodes: readonly ClusterNode[],
  request: MachineRequest | undefined,
): boolean {
  if (!request) return true
  return nodesOf(request, nodes).indexOf(node) >= request.count
}

const changeOf = ({ state }: ClusterNode): MachineChange =>
  state === 'stopped' || state === 'stopping' ? 'start' : 'keep'

/** One row per launch, including its volumes. */
export const newMachines = (launches: readonly PlannedMachines[]): PlannedResource[] =>
  launches.map(({ name, count, first, instanceTypes, zones, disks }) => {
    const market = first.capacityType === 'spot' ? 'spot ' : ''
    const sizes = disks.map(({ gib }) => gib).join(' + ')
    const machine = `${market}${instanceTypes.join(', ')} with ${sizes} GiB gp3, encrypted`
    const detail = `${machine}; zones in order: ${zones.join(', ')}`
    return { kind: 'instance', name, count, change: 'create', detail }
  })

/** How many servers and agents each zone will have, if AWS has capacity in the preferred zones. */
export function spread(
  zones: readonly string[],
  existing: readonly ClusterNode[],
  launches: readonly PlannedMachines[],
): { zone: string; servers: number; agents: number }[] {
  const inZone = (zone: string, role: Role) =>
    existing.filter((node) => node.zone === zone && node.role === role).length +
    launches
      .filter((launch) => launch.first.zone === zone && launch.role === role)
      .reduce((sum, { count }) => sum + count, 0)
  return zones.map((zone) => ({ zone, servers: inZone(zone, 'server'), agents: inZone(zone, 'agent') }))
}
