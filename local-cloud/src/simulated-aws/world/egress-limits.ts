import { API_ADDRESS, INTERNET_ADDRESS, S3_ADDRESS } from '../../machines/firewall.ts'
import type { EgressLimit } from '../../machines/hypervisor.ts'
import { isWithin } from './addresses.ts'
import {
  canReach,
  egressRulesOf,
  hasInternetRoute,
  reachesInternet,
  reachesSystemsManager,
} from './egress.ts'
import { membersByGroup, peersOf, trafficOf } from './firewall.ts'
import type { Instance } from './instance.ts'
import type { NetworkInterface } from './network-interface.ts'
import { routed, vpcOfSubnet } from './routed-addresses.ts'
import { allEgress, type SecurityGroupRule, sameRule } from './security-group.ts'
import type { World } from './world.ts'

/**
 * What machines and load balancers may connect to, according to their route tables, VPC endpoints and outbound rules. Those without any restriction
 * are left out.
 */
export function egressLimitsOf(world: World): EgressLimit[] {
  const all = [...world.interfaces.values()]
  const members = membersByGroup(all)
  return all.flatMap((one) => limitOf(world, one, members) ?? [])
}

function limitOf(
  world: World,
  one: NetworkInterface,
  members: ReadonlyMap<string, string[]>,
): EgressLimit | undefined {
  const rules = egressRulesOf(world, one)
  const machine = world.instances.get(one.instanceId ?? '')
  const services = machine ? reachableServices(world, machine) : ALL_SERVICES
  const allowsAll = one.groupIds.length === 0 || rules.some((rule) => sameRule(rule, allEgress(rule.id)))
  if (allowsAll && services.length === ALL_SERVICES.length) return undefined
  const vpc = vpcOfSubnet(world.network, one.subnetId)
  const internet = machine && hasInternetRoute(world, machine) ? rules.flatMap(toRange) : []
  return {
    from: routed(vpc, one.privateIp),
    rules: [
      ...services.map((to) => ({ to, protocol: 'tcp' as const })),
      ...rules.flatMap((rule) =>
        peersOf(rule, members).flatMap((peer) =>
          partWithin(vpc?.cidr ?? '', peer).map((to) => ({ to: routed(vpc, to), ...trafficOf(rule) })),
        ),
      ),
    ],
    ...(internet.length > 0 && { internet }),
  }
}

const toRange = (rule: SecurityGroupRule) =>
  'cidr' in rule.peer && !rule.peer.cidr.includes(':') ? [{ to: rule.peer.cidr, ...trafficOf(rule) }] : []

const ALL_SERVICES = [API_ADDRESS, S3_ADDRESS, INTERNET_ADDRESS]

/** All of AWS's APIs share one address, so an endpoint for Systems Manager opens the others too. */
const reachableServices = (world: World, machine: Instance): string[] => [
  ...(reachesSystemsManager(world, machine) ? [API_ADDRESS] : []),
  ...(canReach(world, machine, 's3') ? [S3_ADDRESS] : []),
  ...(reachesInternet(world, machine) ? [INTERNET_ADDRESS] : []),
]

/** The part of a peer's range that lies in the VPC, as nothing else can be reached by a private address. */
function partWithin(range: string, peer: string): string[] {
  if (isWithin(range, peer)) return [range]
  return isWithin(peer.includes('/') ? peer : `${peer}/32`, range) ? [peer] : []
}
