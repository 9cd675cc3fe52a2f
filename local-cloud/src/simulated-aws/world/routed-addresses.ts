import { movePrefix, prefixOf } from '../../machines/address-prefix.ts'
import { isWithin, overlaps } from './addresses.ts'
import type { Network, Vpc } from './network.ts'

/**
 * One router serves all VPCs, so it knows one whose range is taken by the addresses of another /16.
 * @returns undefined if the range is free
 */
export function chooseRoutedPrefix({ vpcs }: Network, cidr: string): string | undefined {
  const taken = [...vpcs.values()].map((vpc) => routed(vpc, vpc.cidr))
  const isFree = (range: string) => !taken.some((one) => overlaps(one, range))
  if (isFree(cidr)) return undefined
  return Array.from({ length: 256 }, (_, at) => `10.${255 - at}`).find((prefix) => isFree(`${prefix}.0.0/16`))
}

/** An address or range of a VPC, as the router knows it. */
export function routed(vpc: Vpc | undefined, address: string): string {
  if (!vpc?.routedPrefix || address === '0.0.0.0/0') return address
  return movePrefix(isWithin(vpc.cidr, address) ? vpc.cidr : address, prefixOf(vpc.cidr), vpc.routedPrefix)
}

export const vpcOfSubnet = ({ vpcs, subnets }: Network, subnetId = ''): Vpc | undefined =>
  vpcs.get(subnets.get(subnetId)?.vpcId ?? '')
