import { toAddress, toNumber } from '../../machines/ipv4.ts'
import type { Network, Subnet } from './network.ts'

/** AWS reserves the first four addresses of a subnet and the last one. */
const RESERVED_FIRST = 4
const RESERVED = 5

/** Parses a CIDR range; undefined when it is invalid or has host bits set. */
export function rangeOf(cidr: string): { first: number; size: number; prefix: number } | undefined {
  const [, base = '', digits = ''] = /^((?:\d{1,3}\.){3}\d{1,3})\/(\d{1,2})$/.exec(cidr) ?? []
  const [first, prefix] = [toNumber(base), Number(digits)]
  const size = 2 ** (32 - prefix)
  const isRange = base !== '' && prefix <= 32 && base.split('.').every((part) => Number(part) < 256)
  return isRange && first % size === 0 ? { first, size, prefix } : undefined
}

/** Whether two ranges share an address. */
export function overlaps(one: string, other: string): boolean {
  const [a, b] = [rangeOf(one), rangeOf(other)]
  return a !== undefined && b !== undefined && a.first < b.first + b.size && b.first < a.first + a.size
}

/** Whether a range lies inside another one. */
export function isWithin(inner: string, outer: string): boolean {
  const [a, b] = [rangeOf(inner), rangeOf(outer)]
  return a !== undefined && b !== undefined && a.first >= b.first && a.first + a.size <= b.first + b.size
}

/** Number of usable addresses in a subnet. */
export const addressesIn = ({ cidr }: Subnet) => (rangeOf(cidr)?.size ?? RESERVED) - RESERVED

/** Whether an address lies in the subnet, and is not reserved. */
export function isUsable(subnet: Subnet, address: string): boolean {
  const at = toNumber(address) - (rangeOf(subnet.cidr)?.first ?? 0) - RESERVED_FIRST
  return at >= 0 && at < addressesIn(subnet)
}

/** The subnet of a VPC that an address lies in. */
export const subnetOf = ({ subnets }: Network, vpcId: string, address: string): Subnet | undefined =>
  [...subnets.values()].find((subnet) => subnet.vpcId === vpcId && isWithin(`${address}/32`, subnet.cidr))

/**
 * The next free address of the subnet after `last`, so that addresses are reused as late as possible: a new machine
 * with the address of a deleted one could be mistaken for it.
 * @returns undefined when the subnet is full
 */
export function nextAddress(
  subnet: Subnet,
  used: ReadonlySet<string>,
  last: string | undefined,
): string | undefined {
  const first = (rangeOf(subnet.cidr)?.first ?? 0) + RESERVED_FIRST
  const count = addressesIn(subnet)
  const start = last === undefined ? first : toNumber(last) + 1
  for (let step = 0; step < count; step++) {
    const address = toAddress(first + ((start - first + step) % count))
    if (!used.has(address)) return address
  }
  return undefined
}

/** `ip-172-31-0-11`, as EC2 names hosts by address. */
export const hostnameOf = (address: string) => `ip-${address.replaceAll('.', '-')}`
