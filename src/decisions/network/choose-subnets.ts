import { type RouteTable, tableOf } from './egress.ts'
import type { Subnet } from './network-faults.ts'

/** How machines in a subnet reach AWS: with public addresses, through a gateway such as NAT, or not without VPC endpoints. */
type SubnetAccess = 'public' | 'private' | 'isolated'

interface SubnetOptions {
  readonly servers: number
  readonly minZones: number
  readonly loadBalancer: 'internal' | 'internet-facing'
  /** Subnets in which the cluster has machines. */
  readonly inUse: readonly string[]
}

/** Subnets of one kind, one per zone, sorted by zone. */
export interface SubnetChoice {
  readonly access: SubnetAccess
  readonly subnets: readonly Subnet[]
}

/**
 * Chooses from all subnets of a VPC, which often has several kinds: for load balancers, machines and databases. Prefers the kind that the
 * cluster is in already, then one from which AWS can be reached, in the most zones. Every run chooses the same.
 */
export function chooseSubnets(
  subnets: readonly Subnet[],
  tables: readonly RouteTable[],
  { servers, minZones, loadBalancer, inUse }: SubnetOptions,
): SubnetChoice {
  const isInUse = ({ id }: Subnet) => inUse.includes(id)
  const order: SubnetAccess[] =
    loadBalancer === 'internal' ? ['private', 'public', 'isolated'] : ['public', 'private', 'isolated']
  const kinds = order.map((access) => {
    const alike = subnets.filter((subnet) => accessOf(subnet, tables) === access)
    return { access, subnets: onePerZone(alike, isInUse) }
  })
  const zonesNeeded = servers > 1 ? minZones : 1
  const rank = (kind: SubnetChoice) => [
    kind.subnets.some(isInUse) ? 1 : 0,
    // A VPC may have one public subnet for its NAT gateway, and private ones with VPC endpoints.
    kind.access !== 'isolated' && kind.subnets.length >= zonesNeeded ? 1 : 0,
    kind.subnets.length,
  ]
  const [best] = kinds.toSorted((a, b) => compare(rank(b), rank(a)))
  return best ?? { access: 'isolated', subnets: [] }
}

const compare = (a: readonly number[], b: readonly number[]) =>
  a.map((value, at) => value - (b[at] ?? 0)).find((difference) => difference !== 0) ?? 0

function accessOf(subnet: Subnet, tables: readonly RouteTable[]): SubnetAccess {
  const egress = tableOf(subnet, tables)?.egress
  if (!egress) return 'isolated'
  if (!egress.startsWith('igw-')) return 'private'
  return subnet.publicAddresses ? 'public' : 'isolated'
}

/** A load balancer uses one subnet per zone. The first by id, so that every run chooses the same. */
function onePerZone(subnets: readonly Subnet[], isInUse: (subnet: Subnet) => boolean): Subnet[] {
  const chosen = new Map<string, Subnet>()
  const sorted = subnets.toSorted(
    (a, b) => Number(isInUse(b)) - Number(isInUse(a)) || a.id.localeCompare(b.id),
  )
  for (const subnet of sorted) if (!chosen.has(subnet.zone)) chosen.set(subnet.zone, subnet)
  return [...chosen.values()].toSorted((a, b) => a.zone.localeCompare(b.zone))
}
