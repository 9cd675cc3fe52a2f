import { AwsFault } from '../../wire/service.ts'
import type { Endpoint } from '../../world/network.ts'
import type { World } from '../../world/world.ts'

/** How long a VPC keeps the private DNS names of a deleted endpoint. An estimate: users report some minutes. */
const KEPT_SECONDS = 120

type Name = Pick<Endpoint, 'vpcId' | 'service'>

/** When the names were released, in milliseconds since the epoch. */
const released = new WeakMap<World['network'], Map<string, number>>()

const keyOf = ({ vpcId, service }: Name) => `${vpcId} ${service}`

export function notePrivateName({ network, clock }: World, endpoint: Endpoint): void {
  if (!endpoint.privateDns) return
  const names = released.get(network) ?? new Map<string, number>()
  released.set(network, names.set(keyOf(endpoint), clock.now()))
}

/** @throws AwsFault InvalidParameter if another endpoint of the VPC has the name, or had it until recently */
export function checkPrivateName({ network, clock, region, speed }: World, name: Name): void {
  const isTaken = [...network.endpoints.values()].some((one) => one.privateDns && keyOf(one) === keyOf(name))
  const freeAt = (released.get(network)?.get(keyOf(name)) ?? 0) + (KEPT_SECONDS * 1000) / speed
  if (!isTaken && clock.now() >= freeAt) return
  const domain = `${name.service.split('.').at(-1)}.${region}.amazonaws.com`
  throw new AwsFault(
    'InvalidParameter',
    `private-dns-enabled cannot be set because there is already a conflicting DNS domain for ${domain} in the VPC ${name.vpcId}`,
  )
}
