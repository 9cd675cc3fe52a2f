import type { ClusterNode } from '../../decisions/state/nodes.ts'

/** What decides how many addresses and endpoint interfaces AWS charges for. */
export interface ChargedNetwork {
  /** Number of zones with a subnet of the cluster. */
  readonly zones: number
  /** Zones whose subnet assigns public addresses. */
  readonly publicZones: readonly string[] | 'all'
}

/**
 * Public addresses of the machines and the load balancer; an internet-facing one has one per zone. A machine that is not launched yet
 * counts as one if any zone assigns public addresses, since its zone is not known.
 */
export function publicAddresses(
  { zones, publicZones }: ChargedNetwork,
  options: { existing: readonly ClusterNode[]; machines: number; internetFacing: boolean },
): number {
  const existing = options.existing.filter(({ zone }) => publicZones === 'all' || publicZones.includes(zone))
  const missing = publicZones.length ? options.machines - options.existing.length : 0
  return existing.length + missing + (options.internetFacing ? zones : 0)
}

/** Interfaces of the cluster's own endpoints, both existing and planned ones: one per subnet. */
export function endpointInterfaces(
  existing: readonly { readonly service: string; readonly interfaces: number }[],
  planned: { readonly zones: Readonly<Record<string, readonly string[]>> },
): number {
  const missing = Object.entries(planned.zones).flatMap(([name, zones]) =>
    existing.some(({ service }) => service === name) ? [] : zones,
  )
  return existing.reduce((sum, { interfaces }) => sum + interfaces, 0) + missing.length
}
