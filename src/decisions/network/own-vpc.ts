import { blocksOf, overlap } from '../values/cidr.ts'

/** A subnet of the VPC that is created for a cluster. */
export interface PlannedSubnet {
  readonly zone: string
  readonly cidr: string
}

// Servers in three zones survive the loss of one.
const MIN_ZONES = 3

/** In how many zones the VPC of a cluster has subnets. */
export const zoneCountOfNewVpc = (minZones: number): number => Math.max(minZones, MIN_ZONES)

// As in a default VPC: a /20 of a /16.
const BLOCK_BITS = 4

/**
 * Chooses the zones for the subnets. Zones that already have one stay. Then come those that offer an instance type for every pool,
 * then the others, sorted by name so that every run chooses the same.
 */
export function chooseZones(
  zones: readonly string[],
  options: {
    count: number
    existing: readonly string[]
    pools: readonly { instanceTypes: readonly string[] }[]
    offered: (instanceType: string) => readonly string[]
  },
): string[] {
  const serves = (zone: string) =>
    options.pools.every(({ instanceTypes }) =>
      instanceTypes.some((type) => options.offered(type).includes(zone)),
    )
  const sorted = zones.toSorted(byName)
  const candidates = [
    ...options.existing,
    ...sorted.filter(serves),
    ...sorted.filter((zone) => !serves(zone)),
  ]
  const chosen = [...new Set(candidates)].slice(0, Math.max(options.count, options.existing.length))
  return chosen.toSorted(byName)
}

const byName = (a: string, b: string) => a.localeCompare(b)

/** The missing subnets: those in `fixed` keep their range, and each other one gets the next free block of the VPC. */
export function missingSubnets(
  vpcCidr: string,
  zones: readonly string[],
  existing: readonly PlannedSubnet[],
  fixed: readonly PlannedSubnet[] = [],
): PlannedSubnet[] {
  const first = fixed.filter(({ zone }) => !existing.some((subnet) => subnet.zone === zone))
  if (first.length) return [...first, ...missingSubnets(vpcCidr, zones, [...existing, ...first])]
  const free = blocksOf(vpcCidr, BLOCK_BITS).filter(
    (block) => !existing.some(({ cidr }) => overlap(cidr, block)),
  )
  return zones
    .filter((zone) => !existing.some((subnet) => subnet.zone === zone))
    .flatMap((zone, at) => {
      const cidr = free[at]
      return cidr ? [{ zone, cidr }] : []
    })
}
