import type { FirewallRule } from '../../machines/hypervisor.ts'
import type { NetworkInterface } from './network-interface.ts'
import type { SecurityGroup, SecurityGroupRule } from './security-group.ts'

/**
 * The whole firewall: each security group resolved to the addresses of its members. An interface without groups is a
 * balancer's and admits everything. Outbound rules are in egress-limits.ts.
 */
export function firewallOf(
  interfaces: Iterable<NetworkInterface>,
  groups: ReadonlyMap<string, SecurityGroup>,
): FirewallRule[] {
  const all = [...interfaces]
  const members = membersByGroup(all)
  const rules = all.flatMap(({ privateIp, groupIds }) => {
    if (groupIds.length === 0)
      return [{ to: privateIp, from: '0.0.0.0/0', protocol: 'all' } satisfies FirewallRule]
    return groupIds
      .flatMap((groupId) => groups.get(groupId)?.rules ?? [])
      .filter(({ direction }) => direction === 'ingress')
      .flatMap((rule) => firewallRules(privateIp, rule, members))
  })
  return [...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()]
}

/** The addresses of each security group's members. */
export function membersByGroup(interfaces: readonly NetworkInterface[]): Map<string, string[]> {
  const members = new Map<string, string[]>()
  for (const { groupIds, privateIp } of interfaces)
    for (const groupId of groupIds) members.set(groupId, [...(members.get(groupId) ?? []), privateIp])
  return members
}

const firewallRules = (
  to: string,
  rule: SecurityGroupRule,
  members: ReadonlyMap<string, string[]>,
): FirewallRule[] => peersOf(rule, members).map((from) => ({ to, from, ...trafficOf(rule) }))

/** The range of a rule, or the addresses of its group's members. */
export const peersOf = (
  { peer }: SecurityGroupRule,
  members: ReadonlyMap<string, string[]>,
): readonly string[] => ('cidr' in peer ? [peer.cidr] : (members.get(peer.groupId) ?? []))

export function trafficOf({
  protocol,
  fromPort,
  toPort,
}: SecurityGroupRule): Pick<FirewallRule, 'protocol' | 'ports'> {
  const withPorts = protocol === 'tcp' || protocol === 'udp'
  return {
    protocol: protocol === '-1' ? 'all' : protocol,
    ...(withPorts && { ports: [fromPort, toPort] as [number, number] }),
  }
}
