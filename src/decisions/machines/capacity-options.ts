import type { Role } from '../state/nodes.ts'

/** As EC2 names them. Spot instances are cheaper, but AWS may reclaim them at two minutes' notice. */
export type CapacityType = 'on-demand' | 'spot'

/** One way to launch a machine. */
export interface CapacityOption {
  readonly instanceType: string
  readonly zone: string
  readonly capacityType: CapacityType
  /** 0 is the preferred instance type and capacity type. Options that differ only in their zone have the same rank. */
  readonly rank: number
}

/** All options for the machines of one pool. */
export interface PoolCapacity {
  readonly role: Role
  readonly options: readonly CapacityOption[]
}

/**
 * Every combination of instance type and zone. A spot pool also has on-demand options, which come after all spot ones.
 * @param pool `offered` returns the zones that have an instance type
 */
export function capacityOptions(pool: {
  role: Role
  instanceTypes: readonly string[]
  capacityType: CapacityType
  zones: readonly string[]
  offered: (instanceType: string) => readonly string[]
}): PoolCapacity {
  const capacityTypes: CapacityType[] = pool.capacityType === 'spot' ? ['spot', 'on-demand'] : ['on-demand']
  const ranked = capacityTypes.flatMap((capacityType) =>
    pool.instanceTypes.map((instanceType) => ({ instanceType, capacityType })),
  )
  const options = ranked.flatMap(({ instanceType, capacityType }, rank) => {
    const offered = pool.offered(instanceType)
    return pool.zones
      .filter((zone) => offered.includes(zone))
      .map((zone) => ({ instanceType, zone, capacityType, rank }))
  })
  return { role: pool.role, options }
}

/** How many machines of a pool each zone has, including those that are being launched. */
export type Load = Map<string, number>

export function addLoad(load: Load, zone: string, count: number): void {
  load.set(zone, (load.get(zone) ?? 0) + count)
}

/**
 * The options, the best first. For servers an empty zone matters more than the preferred instance type: with two servers in one
 * zone, the cluster may not survive the loss of that zone. Agents keep their type, and go to the zone with the fewest.
 */
export function rankOptions({ role, options }: PoolCapacity, load: Load): CapacityOption[] {
  const loadOf = (option: CapacityOption) => load.get(option.zone) ?? 0
  return options.toSorted((a, b) => {
    const [byRank, byLoad] = [a.rank - b.rank, loadOf(a) - loadOf(b)]
    return role === 'server' ? byLoad || byRank : byRank || byLoad
  })
}

/** Whether an option need not be tried, because EC2 refused `failed` with `code`. A full subnet rules out its whole zone. */
export function isRuledOut(option: CapacityOption, failed: CapacityOption, code: string): boolean {
  if (option.zone !== failed.zone) return false
  if (code === 'InsufficientFreeAddressesInSubnet') return true
  if (option.instanceType !== failed.instanceType) return false
  return code === 'Unsupported' || option.capacityType === failed.capacityType
}

/** `spot m6i.large in eu-west-1a` */
export const describeOption = ({ instanceType, zone, capacityType }: CapacityOption): string =>
  `${capacityType === 'spot' ? 'spot ' : ''}${instanceType} in ${zone}`
