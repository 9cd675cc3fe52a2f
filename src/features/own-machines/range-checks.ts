import { blocksOf, contains, overlap, prefixLength } from '../../decisions/values/cidr.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { type CheckedMachine, eachNode, machineName, type Site, type SiteCheck } from './machine-facts.ts'
import { TAILNET } from './mesh-faults.ts'
import type { KnownNetwork } from './network-facts.ts'

/** RFC 1918 and RFC 6598. */
const PRIVATE_BLOCKS = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10']

/** The pods' range comes first. */
export const clusterRanges = ({ clusterCidr, serviceCidr }: ClusterSpec) => [
  { input: 'cluster-cidr', range: clusterCidr },
  { input: 'service-cidr', range: serviceCidr },
]

/** A route for a whole private block, like a default route, doesn't show that anyone uses a part of it. */
const isCatchAll = ({ kind, cidr }: KnownNetwork) =>
  kind !== 'interface' && (prefixLength(cidr) < 8 || PRIVATE_BLOCKS.some((block) => contains(cidr, block)))

function describe({ kind, cidr, device, address }: KnownNetwork): string {
  return {
    interface: `the network ${cidr} of ${device}`,
    route: `the route to ${cidr} through ${address || device}`,
    discard: `the route that discards ${cidr}`,
    resolver: `the DNS server ${cidr.replace('/32', '')}`,
  }[kind]
}

/** Whether a network that overlaps a range of the cluster belongs to somebody else. */
function isForeign(network: KnownNetwork, range: string, { machines, spec }: Site): boolean {
  if (isCatchAll(network)) return false
  // Cilium's routes are more specific than one that keeps the whole range from leaking.
  if (network.kind === 'discard') return !contains(network.cidr, range)
  if (network.kind !== 'route') return true
  // Owners route the cluster's ranges to its nodes on purpose.
  const leadsToNode = machines.some(
    ({ role, facts }) => role !== 'balancer' && facts.address === network.address,
  )
  return !(contains(range, network.cidr) && (leadsToNode || spec.ciliumValues['routingMode'] === 'native'))
}

interface Overlap {
  readonly input: string
  readonly range: string
  readonly machine: CheckedMachine
  readonly network: KnownNetwork
}

const findOverlaps = (site: Site): Overlap[] =>
  clusterRanges(site.spec).flatMap(({ input, range }) =>
    site.machines.flatMap((machine) =>
      machine.facts.networks
        .filter((network) => overlap(network.cidr, range) && isForeign(network, range, site))
        .map((network) => ({ input, range, machine, network })),
    ),
  )

const MAX_LISTED = 3

/** A line for each range. */
function report(overlaps: readonly Overlap[], remedy: (input: string, index: number) => string): string[] {
  const inputs = new Map(overlaps.map(({ input, range }) => [input, range]))
  return [...inputs].map(([input, range], index) => {
    const names = new Map<string, Set<string>>()
    for (const { network, machine } of overlaps.filter((found) => found.input === input))
      names.set(describe(network), new Set(names.get(describe(network))).add(machineName(machine)))
    const listed = [...names]
      .slice(0, MAX_LISTED)
      .map(([what, where]) => `${what} on ${[...where].join(', ')}`)
    const more = names.size > MAX_LISTED ? `, and ${names.size - MAX_LISTED} more` : ''
    return `${input}: ${range} overlaps ${listed.join(', and ')}${more}. ${remedy(input, index)}`
  })
}

/** Ranges of the default size that nothing at the site uses. */
function freeRanges({ machines, spec }: Site): string[] {
  const used = [
    ...machines.flatMap(({ facts }) => facts.networks.filter((network) => !isCatchAll(network))),
    ...clusterRanges(spec).map(({ range }) => ({ cidr: range })),
  ]
  // Sites tend to number their networks from the bottom, and Docker takes 172.17 and up.
  const candidates = [...blocksOf('10.0.0.0/8', 8).slice(142), ...blocksOf('172.16.0.0/12', 4).reverse()]
  return candidates.filter((range) => !used.some(({ cidr }) => overlap(cidr, range)))
}

const isRunning = ({ machines }: Site) =>
  machines.some(({ role, facts }) => role !== 'balancer' && facts.isInstalled)

/** A running cluster can't change its ranges, so it only refuses a machine that brings a network which no member has. */
function isRefused({ machine, network }: Overlap, site: Site): boolean {
  if (!isRunning(site)) return true
  const isShared = site.machines.some(
    ({ facts }) => facts.isInstalled && facts.networks.some(({ cidr }) => cidr === network.cidr),
  )
  return !machine.facts.isInstalled && network.kind === 'interface' && !isShared
}

export const rangesInUse: SiteCheck = (site) =>
  report(
    findOverlaps(site).filter((found) => isRefused(found, site)),
    (input, index) => {
      if (isRunning(site))
        return 'A running cluster keeps its ranges: change that network, or use another machine'
      const free = freeRanges(site)[index]
      return `The cluster would take these addresses. Set ${input} to a range that your site doesn’t use${free ? `, such as ${free}` : ''}`
    },
  )

export const rangesOfRunningCluster: SiteCheck = (site) =>
  report(
    findOverlaps(site).filter((found) => !found.machine.facts.isInstalled && !isRefused(found, site)),
    () => 'A running cluster keeps its ranges, so its nodes and pods may not reach those addresses.',
  )

/** Tailscale's firewall drops packets from its range that arrive on other interfaces (tailscale/tailscale, util/linuxfw). */
const inTailnetRange = (kind: KnownNetwork['kind']) =>
  eachNode(({ facts: { networks } }, { spec }) => {
    if (spec.mesh === 'none' || networks.some(({ device }) => device.startsWith('tailscale'))) return []
    return networks
      .filter((network) => network.kind === kind && contains(TAILNET, network.cidr))
      .map(
        (network) =>
          `Tailscale would cut it off from ${describe(network)}, which is in Tailscale’s range ${TAILNET}. Use addresses outside of that range`,
      )
  })

export const resolverInTailnetRange = inTailnetRange('resolver')
/** Packets that a gateway passes on have other sources, so the machine may well stay online. */
export const networkInTailnetRange = inTailnetRange('interface')
