import type { EgressLimit, FirewallRule, MachineSpec } from './hypervisor.ts'

/** What machines reach only if their network has a route to it: AWS's APIs, S3, and everything else on the internet. */
export const API_ADDRESS = '169.254.169.251'
export const S3_ADDRESS = '169.254.169.249'
export const INTERNET_ADDRESS = '169.254.169.250'
/** Services that are reachable in every VPC, whatever the security groups say. */
export const RESOLVER_ADDRESS = '169.254.169.253'
export const METADATA_ADDRESS = '169.254.169.254'

/** Address ranges of VPCs. */
const VPC_RANGES = '{ 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 }'

/** The router's link to the host, if it has one. The host decides what can be reached there (launcher/scripts/uplink.sh). */
const TO_UPLINK = 'oifname "uplink"'

const isAddress = (from: string) => !from.includes('/') || from.endsWith('/32')
const chainOf = (address: string) => `to-${address.replaceAll('.', '-')}`
const egressChainOf = (address: string) => `from-${address.replaceAll('.', '-')}`

/** The protocol and ports of a rule as an nftables match. */
function matchOf({ protocol, ports }: Pick<FirewallRule, 'protocol' | 'ports'>): string {
  if (protocol === 'all') return ''
  if (protocol === 'icmp') return 'meta l4proto icmp '
  if (!ports) return `meta l4proto ${protocol} `
  const [first, last] = ports
  return `${protocol} dport ${first === last ? first : `${first}-${last}`} `
}

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const key = keyOf(item)
    groups.set(key, [...(groups.get(key) ?? []), item])
  }
  return groups
}

/** All single addresses with the same ports share one line. Each network has its own line, because sets must not overlap. */
function linesOf(side: 'saddr' | 'daddr', peers: readonly string[], verdict: string): string[] {
  const unique = [...new Set(peers.map((peer) => peer.replace(/\/32$/, '')))]
  const addresses = unique.filter(isAddress)
  const networks = unique.filter((peer) => !isAddress(peer))
  return [
    ...(addresses.length ? [`ip ${side} { ${addresses.join(', ')} } ${verdict}`] : []),
    ...networks.map((network) => (network === '0.0.0.0/0' ? verdict : `ip ${side} ${network} ${verdict}`)),
  ]
}

/** What an address may connect to returns to the calling chain, which then applies the rules of the destination. */
const egressChain = ({ from, rules, internet = [] }: EgressLimit) =>
  chain(egressChainOf(from), [
    ...egressLines(rules),
    ...egressLines(internet).map((line) => `${TO_UPLINK} ${line}`),
    'drop',
  ])

const egressLines = (rules: EgressLimit['rules']) =>
  [...groupBy(rules, matchOf)].flatMap(([match, alike]) =>
    linesOf(
      'daddr',
      alike.map(({ to }) => to),
      `${match}return`,
    ),
  )

const chain = (name: string, lines: readonly string[]) =>
  `  chain ${name} {\n${lines.map((line) => `    ${line}\n`).join('')}  }\n`

/**
 * The VPC's security groups as an nftables script that atomically replaces the previous rules.
 * Traffic between machines passes `forward`, from clients to a load balancer `input`, from a load balancer to its targets `output`.
 * IPv6 sources are ignored: the VPC has no IPv6.
 */
export function firewallRuleset(rules: readonly FirewallRule[], limits: readonly EgressLimit[] = []): string {
  const targets = groupBy(
    rules.filter((rule) => !rule.from.includes(':')),
    (rule) => rule.to,
  )
  const chains = [...targets].map(([address, own]) =>
    chain(
      chainOf(address),
      [...groupBy(own, matchOf)].flatMap(([match, alike]) =>
        linesOf(
          'saddr',
          alike.map(({ from }) => from),
          `${match}accept`,
        ),
      ),
    ),
  )
  const jumps = [...targets.keys()].map((address) => `${address} : jump ${chainOf(address)}`)
  const dispatch = jumps.length ? [`ip daddr vmap { ${jumps.join(', ')} }`] : []
  const leave = limits.length
    ? [`ip saddr vmap { ${limits.map(({ from }) => `${from} : jump ${egressChainOf(from)}`).join(', ')} }`]
    : []
  const known = 'ct state established,related accept'
  const services = [
    `ip daddr ${METADATA_ADDRESS} tcp dport 80 accept`,
    `ip daddr ${RESOLVER_ADDRESS} meta l4proto { tcp, udp } th dport 53 accept`,
    ...leave,
    `ip daddr { ${API_ADDRESS}, ${S3_ADDRESS}, ${INTERNET_ADDRESS} } tcp dport 80 accept`,
  ]
  return [
    'add table inet vpc\ndelete table inet vpc\ntable inet vpc {\n',
    ...chains,
    ...limits.map(egressChain),
    chain('admit', dispatch),
    chain('admit-or-drop', ['jump admit', 'drop']),
    chain('forward', [
      'type filter hook forward priority 0; policy drop;',
      known,
      ...leave,
      `${TO_UPLINK} accept`,
      // The host itself, which forwards nobody else's connections.
      'iifname "uplink" accept',
      'jump admit',
    ]),
    chain('input', [
      'type filter hook input priority 0; policy drop;',
      known,
      'iif lo accept',
      ...services,
      'jump admit',
    ]),
    chain('output', [
      'type filter hook output priority 0; policy accept;',
      known,
      ...leave,
      `ip saddr ${VPC_RANGES} ip daddr ${VPC_RANGES} oif != lo goto admit-or-drop`,
    ]),
    '}\n',
  ].join('')
}

/** The payload starts with "PUT ", after a TCP header with timestamps, as Linux sends it. `@ih` would require Linux 5.16. */
const IS_PUT = 'tcp doff 8 @th,256,32 0x50555420'

/**
 * An nftables script that gives the response to a PUT the machine's hop limit as its IP time to live (EC2 User Guide, "How Instance Metadata
 * Service Version 2 works"). Node can't set that on a TCP socket.
 */
export function hopLimitRuleset(machines: readonly MachineSpec[]): string {
  const limits = machines.flatMap(({ privateIp, routedIp = privateIp, hopLimit }) => {
    // The namespace that translates addresses is a hop that AWS doesn't have.
    const extra = routedIp === privateIp ? 0 : 1
    return hopLimit ? [`ct mark 1 ip daddr ${routedIp} ip ttl set ${hopLimit + extra}`] : []
  })
  return [
    'add table ip metadata\ndelete table ip metadata\ntable ip metadata {\n',
    chain('input', [
      'type filter hook input priority 0;',
      `ip daddr ${METADATA_ADDRESS} ${IS_PUT} ct mark set 1`,
    ]),
    chain('output', [
      'type filter hook output priority 0;',
      `ip saddr != ${METADATA_ADDRESS} accept`,
      ...limits,
    ]),
    '}\n',
  ].join('')
}
