/** A subnet as EC2 describes it. */
export interface Subnet {
  readonly id: string
  readonly vpcId: string
  readonly zone: string
  readonly cidr: string
  /** Whether machines get a public address. */
  readonly publicAddresses: boolean
  readonly freeAddresses: number
}

/**
 * Whether a zone is a Local Zone or a Wavelength Zone (us-west-2-lax-1a), which have no network load balancers. The name of an
 * Availability Zone is that of its region with a letter (EC2 user guide, "Regions and Zones").
 */
export const isLocalZone = (zone: string): boolean => /-\d+-/.test(zone)

/**
 * The zones that this error message of ELB names. Some zones don't support network load balancers, and AWS has no list of them. The first wording is
 * from earlier editions of the Network Load Balancers guide ("Availability Zones"); the second was seen for an application load balancer.
 */
export function zonesWithoutBalancers(message: string): string[] {
  const [, zones = ''] =
    /type 'network' are not supported in (.+)/.exec(message) ??
    /Availability Zones? (.+?) cannot be associated with a load balancer/.exec(message) ??
    []
  return zones.match(/[a-z]{2,}(?:-[a-z]+)+-\d[a-z]/g) ?? []
}

/** What is wrong with the user's subnets: each must be in the VPC, in an Availability Zone, and the only one in that zone. */
export function namedSubnetFaults(vpcId: string, named: readonly Subnet[]): string[] {
  const own = named.filter((subnet) => subnet.vpcId === vpcId)
  const shared = [...new Set(own.map(({ zone }) => zone))]
    .map((zone) => ({ zone, ids: own.filter((subnet) => subnet.zone === zone).map(({ id }) => id) }))
    .filter(({ ids }) => ids.length > 1)
  return [
    ...named
      .filter((subnet) => subnet.vpcId !== vpcId)
      .map(
        ({ id, vpcId: its }) =>
          `subnet-ids: ${id} is in ${its}, not in ${vpcId}: all subnets must be in the same VPC`,
      ),
    ...own
      .filter(({ zone }) => isLocalZone(zone))
      .map(
        ({ id, zone }) =>
          `subnet-ids: ${id} is in ${zone}, a Local Zone or Wavelength Zone, which has no network load balancers: use subnets in Availability Zones of the region`,
      ),
    ...own
      .filter(({ cidr }) => !cidr)
      .map(
        ({ id }) =>
          `subnet-ids: ${id} has only IPv6 addresses, and RKE2’s nodes need IPv4: use another subnet`,
      ),
    ...shared.map(
      ({ zone, ids }) =>
        `subnet-ids: ${ids.join(', ')} are all in ${zone}, but a load balancer uses one subnet per zone: keep one of them`,
    ),
  ]
}

/**
 * ELB requires this many free addresses in a subnet to create a load balancer there, although it only uses one:
 * https://docs.aws.amazon.com/elasticloadbalancing/latest/network/availability-zones.html
 */
const BALANCER_ROOM = 8

export interface NetworkRequirements {
  readonly servers: number
  readonly minZones: number
  /** Machines to launch. */
  readonly newMachines: number
  /** Whether to create a load balancer. */
  readonly newBalancer: boolean
}

/** Why a cluster doesn't fit into these subnets: one line per reason, with the input to change. */
export function networkFaults(requirements: NetworkRequirements, chosen: readonly Subnet[]): string[] {
  const roomFaults = requirements.newBalancer
    ? balancerFaults(requirements, chosen)
    : machineFaults(requirements, chosen)
  return [...zoneFaults(requirements, chosen), ...roomFaults]
}

function zoneFaults({ servers, minZones }: NetworkRequirements, chosen: readonly Subnet[]): string[] {
  const zones = chosen.map(({ zone }) => zone)
  const needed = servers > 1 ? minZones : 1
  if (zones.length >= needed) return []
  return [
    `subnet-ids: ${servers} servers need ${needed} zones to survive the loss of one, but the subnets are in ${zones.join(', ')} only: add subnets in other zones, or accept the risk with min-zones: ${zones.length}`,
  ]
}

/** Machines and load balancer are created at the same time, so there must be enough addresses for both. */
function balancerFaults({ newMachines }: NetworkRequirements, chosen: readonly Subnet[]): string[] {
  const machines = Math.max(0, Math.ceil(newMachines / chosen.length))
  const needed = BALANCER_ROOM + machines
  return chosen
    .filter(({ freeAddresses }) => freeAddresses < needed)
    .map(
      (subnet) =>
        `${inputOf(subnet)}: ${nameOf(subnet)} needs ${needed} free addresses, ${BALANCER_ROOM} for a new load balancer and ${machines} for machines, but has ${subnet.freeAddresses}: ${remedyOf(subnet)}`,
    )
}

function machineFaults({ newMachines }: NetworkRequirements, chosen: readonly Subnet[]): string[] {
  const free = chosen.reduce((sum, { freeAddresses }) => sum + freeAddresses, 0)
  const [first] = chosen
  if (!first || free >= newMachines) return []
  return [
    `${inputOf(first)}: ${newMachines} free addresses are needed, but ${chosen.map(nameOf).join(', ')} have ${free}: ${remedyOf(first)}`,
  ]
}

// A subnet that does not exist yet has no id.
const inputOf = ({ id }: Subnet) => (id ? 'subnet-ids' : 'vpc-cidr')

const nameOf = ({ id, zone, cidr }: Subnet) => id || `${cidr} in ${zone}`

const remedyOf = ({ id }: Subnet) =>
  id ? 'use larger subnets, or free addresses in these' : 'use a larger range'
