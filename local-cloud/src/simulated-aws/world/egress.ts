import { isWithin } from './addresses.ts'
import type { Instance } from './instance.ts'
import { type Endpoint, tableOf } from './network.ts'
import type { NetworkInterface } from './network-interface.ts'
import type { SecurityGroupRule } from './security-group.ts'
import type { World } from './world.ts'

const HTTPS = 443
const PUBLIC_ADDRESSES = '0.0.0.0/0'

/** The services that an agent needs since 3.3.40 (Systems Manager user guide, "Create VPC endpoints"). */
export const reachesSystemsManager = (world: World, machine: Instance): boolean =>
  ['ssm', 'ssmmessages'].every((service) => canReach(world, machine, service))

/**
 * Whether a machine can reach an AWS service: through an interface endpoint of the VPC, a gateway endpoint of its route table, or the internet. An
 * endpoint with private DNS takes over the service's own name, so every call goes there. Security groups must allow HTTPS on the way.
 * A transit gateway leads to a network with endpoints for all.
 */
export function canReach(world: World, machine: Instance, service: string): boolean {
  const { network, region } = world
  const subnet = network.subnets.get(machine.subnetId)
  if (!subnet) return false
  const endpoints = [...network.endpoints.values()].filter(
    ({ vpcId, service: name }) => vpcId === subnet.vpcId && name.endsWith(`.${region}.${service}`),
  )
  const named = endpoints.find(({ privateDns }) => privateDns)
  if (named) return named.state === 'available' && admits(world, named, machine)
  const routes = tableOf(network, subnet)?.routes ?? []
  const hasRoute = routes.some(
    ({ gatewayId }) => gatewayId.startsWith('tgw-') || endpoints.some(({ id }) => gatewayId === id),
  )
  return hasRoute ? allowsPublic(world, machine) : reachesInternet(world, machine)
}

/** Whether a machine reaches the internet by HTTPS. */
export const reachesInternet = (world: World, machine: Instance): boolean =>
  hasInternetRoute(world, machine) && allowsPublic(world, machine)

/** Whether a machine has a way to the internet: an internet gateway if it has a public address, or a NAT gateway. */
export function hasInternetRoute(world: World, machine: Instance): boolean {
  const { network } = world
  const subnet = network.subnets.get(machine.subnetId)
  const gateway =
    subnet &&
    tableOf(network, subnet)?.routes.find(({ destination }) => destination === '0.0.0.0/0')?.gatewayId
  if (gateway === undefined) return false
  return (
    !gateway.startsWith('igw-') ||
    (machine.publicIp !== undefined && network.gateways.get(gateway)?.vpcId === subnet?.vpcId)
  )
}

/** The outbound rules of all security groups of an interface. */
export const egressRulesOf = (
  { securityGroups }: World,
  { groupIds }: Pick<NetworkInterface, 'groupIds'>,
): SecurityGroupRule[] =>
  groupIds
    .flatMap((id) => securityGroups.get(id)?.rules ?? [])
    .filter(({ direction }) => direction === 'egress')

const coversHttps = ({ protocol, fromPort, toPort }: SecurityGroupRule) =>
  protocol === '-1' || (protocol === 'tcp' && fromPort <= HTTPS && HTTPS <= toPort)

const allowsPublic = (world: World, { interfaceId }: Instance): boolean =>
  egressRulesOf(world, world.interfaces.get(interfaceId) ?? { groupIds: [] })
    .filter(coversHttps)
    .some(({ peer }) => 'cidr' in peer && peer.cidr === PUBLIC_ADDRESSES)

/** Whether the security groups of the machine and of the endpoint let them connect. */
function admits(world: World, endpoint: Endpoint, { interfaceId }: Instance): boolean {
  const { interfaces, securityGroups } = world
  const own = interfaces.get(interfaceId)
  if (!own) return false
  const incoming = endpoint.groupIds
    .flatMap((id) => securityGroups.get(id)?.rules ?? [])
    .filter(({ direction }) => direction === 'ingress')
  return (
    matches(incoming, own) &&
    endpoint.interfaceIds.some((id) => {
      const target = interfaces.get(id)
      return target !== undefined && matches(egressRulesOf(world, own), target)
    })
  )
}

const matches = (rules: readonly SecurityGroupRule[], { privateIp, groupIds }: NetworkInterface): boolean =>
  rules
    .filter(coversHttps)
    .some(({ peer }) =>
      'cidr' in peer ? isWithin(`${privateIp}/32`, peer.cidr) : groupIds.includes(peer.groupId),
    )
