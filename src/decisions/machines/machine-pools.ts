import type { ClusterSpec } from '../../settings/table/spec.ts'
import { type AgentGroup, agentGroups } from '../../settings/values/agent-groups.ts'
import type { Architecture } from '../../settings/values/machine-image.ts'
import type { Role } from '../state/nodes.ts'

/** Machines with the same settings: the servers, or one group of agents. */
export interface MachinePool extends Omit<AgentGroup, 'name' | 'labels' | 'taints'> {
  readonly role: Role
  /** Name of the group of agents; undefined for the servers. */
  readonly group: string | undefined
  /** The input with its instance types, for error messages. */
  readonly input: string
}

/** The servers come first. They are always on-demand: if AWS reclaimed two of three spot servers, the quorum would be lost. */
export function machinePools(spec: ClusterSpec): MachinePool[] {
  const servers: MachinePool = {
    role: 'server',
    group: undefined,
    input: 'server-instance-type',
    count: spec.servers,
    instanceTypes: spec.serverInstanceType,
    architecture: undefined,
    capacityType: 'on-demand',
    image: spec.image,
  }
  const inputOf = ({ name }: AgentGroup) =>
    spec.nodeGroups.length ? `node-groups: ${name}` : 'agent-instance-type'
  const groups = agentGroups(spec).map(
    (group): MachinePool => ({ ...group, role: 'agent', group: group.name, input: inputOf(group) }),
  )
  return [servers, ...groups.filter(({ count }) => count > 0)]
}

/** An instance type, as it is offered in a region. */
export interface TypeFacts {
  /** Undefined if RKE2 does not support the type's architecture. */
  readonly architecture: Architecture | undefined
  readonly spot: boolean
  /** Zones that offer the type. Undefined if EC2 has not listed them: then every zone is tried. */
  readonly zones: readonly string[] | undefined
}

/** Why a pool can't use its instance types: unknown types, mixed architectures, zones without them, no spot. */
export function poolFaults(
  pool: MachinePool,
  typeOf: (name: string) => TypeFacts | undefined,
  place: { region: string; zones: readonly string[] },
): string[] {
  const faults = pool.instanceTypes.flatMap((name) => typeFault(name, typeOf(name), pool, place) ?? [])
  const described = pool.instanceTypes.map((name) => `${name} is ${typeOf(name)?.architecture}`)
  const architectures = new Set(pool.instanceTypes.map((name) => typeOf(name)?.architecture))
  if (!faults.length && architectures.size > 1)
    faults.push(
      `${described.join(', ')}: all types in a list must have the same architecture; use node-groups for the others`,
    )
  return faults.map((fault) => `${pool.input}: ${fault}`)
}

function typeFault(
  name: string,
  type: TypeFacts | undefined,
  { architecture, capacityType }: MachinePool,
  { region, zones }: { region: string; zones: readonly string[] },
): string | undefined {
  if (!type) return `instance type ${name} does not exist in ${region}`
  if (!type.architecture) return `${name} is neither x86_64 nor arm64`
  if (architecture && type.architecture !== architecture)
    return `${name} is ${type.architecture}, but architecture is ${architecture}`
  if (capacityType === 'spot' && !type.spot) return `${name} is not available as spot`
  if (type.zones && !zones.some((zone) => type.zones?.includes(zone)))
    return `${name} is offered in ${type.zones.join(', ') || 'no zone'}, but the subnets are in ${zones.join(', ')}`
  return undefined
}
