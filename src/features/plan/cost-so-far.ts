import { type Charge, HOURS_A_MONTH, usdText } from '../../decisions/price/price.ts'
import { balancerRate, endpointRate, instanceRate, snapshotRate } from '../../decisions/price/price-list.ts'

/** A machine that costs money, or did. Times are in milliseconds since the epoch. */
interface ChargedMachine {
  readonly instanceType: string
  readonly launchedAt: number
  /** Undefined while it is running, NaN if unknown. */
  readonly endedAt: number | undefined
}

/** What AWS still shows of a cluster, for its cost so far. */
export interface ChargedSoFar {
  readonly machines: readonly ChargedMachine[]
  /** Creation time of each load balancer. */
  readonly balancers: readonly number[]
  readonly endpoints: readonly { readonly createdAt: number; readonly interfaces: number }[]
}

/** The charges until `now`, in hours. Volumes, public addresses, and machines with an unknown end are not included. */
export function chargesSoFar(
  { machines, balancers, endpoints }: ChargedSoFar,
  region: string,
  now: number,
): Charge[] {
  const between = (from: number, to: number) => Math.max(0, to - from) / 3_600_000
  const hours = new Map<string, number>()
  for (const { instanceType: type, launchedAt, endedAt = now } of machines)
    if (!Number.isNaN(endedAt)) hours.set(type, (hours.get(type) ?? 0) + between(launchedAt, endedAt))
  const ofBalancers = balancers.reduce((sum, one) => sum + between(one, now), 0)
  const ofEndpoints = endpoints.reduce((sum, one) => sum + one.interfaces * between(one.createdAt, now), 0)
  return [
    ...[...hours].map(([type, quantity]) => ({ rate: instanceRate(type, region), quantity })),
    ...(balancers.length ? [{ rate: balancerRate(region), quantity: ofBalancers }] : []),
    ...(ofEndpoints ? [{ rate: endpointRate(region), quantity: ofEndpoints }] : []),
  ]
}

/** The charge for snapshots until `now`, in GB-months. */
export const snapshotCharge = (
  snapshots: readonly { readonly gib: number; readonly createdAt: number }[],
  region: string,
  now: number,
): Charge => ({
  rate: snapshotRate(region),
  quantity: snapshots.reduce(
    (sum, { gib, createdAt }) => sum + (gib * (now - createdAt)) / (HOURS_A_MONTH * 3_600_000),
    0,
  ),
})

/** When a machine ended, if EC2 only says that it shut itself down: its timer did that at `expires-at`. Otherwise NaN. */
export function endByTimer(reason: string | undefined, expiresAt: number, now: number): number {
  const byGuest = reason === 'Client.InstanceInitiatedShutdown'
  return byGuest && expiresAt <= now ? expiresAt : Number.NaN
}

/** Which machines are missing from the cost, as text; undefined if none is known to be missing. */
export function unknownMachines(machines: readonly ChargedMachine[]): string | undefined {
  if (!machines.length) return 'AWS no longer shows them'
  const unknown = machines.filter(({ endedAt = 0 }) => Number.isNaN(endedAt)).length
  return unknown ? `the end time of ${unknown} is unknown` : undefined
}

/** What a cluster has cost until now, or why that is unknown. */
export type Spent =
  | {
      readonly usd: number
      /** Why some of its machines are not included. */
      readonly without?: string
    }
  | { readonly unknown: string }

/** `3.06`, `0.12 without machines: AWS no longer shows them`, `unknown: …`. */
export function spentText(spent: Spent): string {
  if ('unknown' in spent) return `unknown: ${spent.unknown}`
  return `${usdText(spent.usd)}${spent.without ? ` excluding machines: ${spent.without}` : ''}`
}
