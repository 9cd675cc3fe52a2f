import type { DoubtfulType } from '../state/doubt.ts'
import { balancerRate, type Rate, snapshotRate, volumeRate } from './price-list.ts'

export interface Charge {
  readonly rate: Rate
  /** A number of resources, or GB for volumes. */
  readonly quantity: number
}

// 365 × 24 / 12, as AWS's own calculator counts a month.
export const HOURS_A_MONTH = 730

/** Two decimals: `3.06`. */
export const usdText = (usd: number) => usd.toFixed(2)

/** A resource that stays after its cluster. */
export interface Lasting {
  readonly kind: DoubtfulType
  readonly id: string
  readonly gib?: number | undefined
  readonly volumeType?: string | undefined
}

/** The charges for one month, without traffic, capacity units, and provisioned IOPS or throughput. Groups are free. */
export function monthlyCharges({ kind, id, gib = 0, volumeType }: Lasting, region: string): Charge[] {
  if (kind === 'volume') return [{ rate: volumeRate(region, volumeType), quantity: gib }]
  if (kind === 'snapshot') return [{ rate: snapshotRate(region), quantity: gib }]
  if (kind === 'security group' || kind === 'target group') return []
  const type = id.includes(':loadbalancer/app/') ? 'app' : 'net'
  return [{ rate: balancerRate(region, kind === 'balancer' ? type : 'classic'), quantity: HOURS_A_MONTH }]
}
