import { runCommand } from '../kubelet/command.ts'
import { setSysctl } from './datapath.ts'

/** A Service's address and port with its backends. */
export interface Frontend {
  address: string
  protocol: 'tcp' | 'udp'
  port: number
  backends: readonly { address: string; port: number }[]
}

/** Atomically replaces the node's NAT rules. Open connections are not affected. */
export async function translateServices(podCidr: string, frontends: readonly Frontend[]): Promise<void> {
  await runCommand('nft', ['-f', '-'], serviceTable(podCidr, frontends))
  // By default, conntrack remembers an unanswered connection to a lost pod for two minutes, and sends each new one with the same
  // source port there too. Cilium checks that the backend still exists. Older kernels hide this setting in a user namespace.
  await setSysctl('netfilter/nf_conntrack_tcp_timeout_syn_sent', '5').catch(() => undefined)
}

/**
 * The nftables rules for Services, for pods and for the node itself, with a random backend per connection. Traffic that leaves the pod network
 * gets the node's source address, and traffic from the node to pods the gateway's, so that replies take the same path. The same applies to a pod
 * that connects to itself through a Service.
 * @param podCidr of this node
 */
export function serviceTable(podCidr: string, frontends: readonly Frontend[], table = 'cilium'): string {
  const translations = frontends.filter(({ backends }) => backends.length).map((one) => `  ${ruleOf(one)}`)
  const addresses = new Set(frontends.flatMap(({ backends }) => backends.map(({ address }) => address)))
  const itself = [...addresses].map((address) => `${address} . ${address}`)
  return [
    `table ip ${table}`,
    `delete table ip ${table}`,
    `table ip ${table} {`,
    ' chain services {',
    '  type nat hook prerouting priority dstnat; policy accept;',
    ...translations,
    ' }',
    ' chain own {',
    '  type nat hook output priority -100; policy accept;',
    ...translations,
    ' }',
    ' chain leaving {',
    '  type nat hook postrouting priority srcnat; policy accept;',
    `  ip saddr ${podCidr} oifname != "cilium_vxlan" oifname != "lxc*" masquerade`,
    `  ip saddr != ${podCidr} oifname "cilium_vxlan" masquerade`,
    ...(itself.length ? [`  ip saddr . ip daddr { ${itself.join(', ')} } masquerade`] : []),
    ' }',
    '}',
    '',
  ].join('\n')
}

function ruleOf({ address, protocol, port, backends }: Frontend): string {
  const targets = backends.map((one, index) => `${index} : ${one.address} . ${one.port}`).join(', ')
  return `ip daddr ${address} ${protocol} dport ${port} dnat to numgen random mod ${backends.length} map { ${targets} }`
}
