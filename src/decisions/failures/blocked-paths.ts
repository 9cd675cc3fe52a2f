import { advice } from '../../runtime/advice.ts'
import { distinct } from '../../runtime/distinct.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import type { NetworkKind } from '../rke2/network-timeouts.ts'
import type { Inspection, JoinObstacle, ServerPath } from './join-inspection.ts'

/** What the runner knows about a join. */
export interface JoinRoute {
  /** All servers of the cluster. */
  readonly servers: readonly { readonly name: string; readonly privateIp: string; readonly works: boolean }[]
  readonly network: NetworkKind
  /** Whether the node has been in the cluster. Then it knows all servers, and doesn't need the address through which it has joined. */
  readonly wasMember: boolean
  readonly isServer: boolean
}

const SUPERVISOR = 9345

/** Seconds for which a link may be down. That of an edge may be for a minute. */
export const OUTAGE_SECONDS: Readonly<Record<NetworkKind, number>> = { lan: 25, wan: 60, edge: 120 }

/** Nodes join through no other load balancer than an nginx pair, whose address moves within seconds. */
const BALANCER_SECONDS = 60

const SYMPTOMS: Readonly<Record<ServerPath['outcome'], string>> = {
  answers: 'answers',
  refused: 'refuses connections',
  silent: 'gives no answer',
  unreachable: 'can’t be reached',
  stalls: 'accepts connections, but never answers',
  'only-small': 'answers a small request, but TLS hangs',
  broken: 'breaks off TLS',
  proxy: 'can’t be reached through the proxy',
}

const works = ({ outcome }: ServerPath) => outcome === 'answers'

const describePath = ({ host, port, outcome, detail }: ServerPath) =>
  `${host}:${port} ${SYMPTOMS[outcome]}${detail && outcome !== 'silent' ? ` (${detail})` : ''}`

/** The first port that the node needs, and reaches nowhere. The servers that it has tried are known to work, so the way is at fault. */
export function findBlockedPath(inspection: Inspection, route: JoinRoute): JoinObstacle | undefined {
  const { paths, joinAddress } = inspection
  const toPort = (port: number) => paths.filter((path) => path.port === port)
  const others = distinct(paths.map(({ port }) => port)).filter((port) => port !== SUPERVISOR)
  const needed = [supervisorsNeeded(inspection, route), ...others.map(toPort)]
  const blocked = needed.find((candidates) => candidates.length && !candidates.some(works))
  if (blocked) return toObstacle(blocked, paths, route)
  const entry = toPort(SUPERVISOR).find(({ host }) => host === joinAddress)
  if (!entry || works(entry) || route.wasMember || serverAt(joinAddress, route)) return undefined
  return {
    cause: `this node reaches the servers, but not port ${SUPERVISOR} of their load balancer at ${joinAddress}`,
    evidence: [describePath(entry)],
    change: `if other nodes reach it, check this node’s firewall, routes and neighbour entry (ip neigh show ${joinAddress}). Otherwise check nginx, keepalived and the firewall on the load balancer’s machines`,
    patience: Math.max(BALANCER_SECONDS, OUTAGE_SECONDS[route.network]),
    isOfMachine: true,
  }
}

const serverAt = (host: string, { servers }: JoinRoute) => servers.find(({ privateIp }) => privateIp === host)

/** The supervisors of which one must answer. */
function supervisorsNeeded({ paths, joinAddress }: Inspection, route: JoinRoute): ServerPath[] {
  const all = paths.filter(({ port }) => port === SUPERVISOR)
  // A member of etcd starts without any.
  if (route.wasMember) return route.isServer ? [] : all
  return serverAt(joinAddress, route)?.works ? all.filter(({ host }) => host === joinAddress) : all
}

function toObstacle(
  blocked: readonly ServerPath[],
  paths: readonly ServerPath[],
  route: JoinRoute,
): JoinObstacle | undefined {
  const [first] = blocked
  if (!first) return undefined
  const hosts = blocked.map(({ host }) => host)
  const where = listNames(hosts.map((host) => serverAt(host, route)?.name ?? host))
  const open = paths.find((path) => path.host === first.host && works(path))
  return {
    ...explain(first, { where, hosts, open }),
    evidence: [[first, ...(open ? [open] : [])].map(describePath).join('; ')],
    patience: OUTAGE_SECONDS[route.network],
    isOfMachine: true,
  }
}

function explain(
  { port, outcome, proxy }: ServerPath,
  { where, hosts, open }: { where: string; hosts: readonly string[]; open: ServerPath | undefined },
): Pick<JoinObstacle, 'cause' | 'change'> {
  if (proxy)
    return {
      cause: `RKE2 connects to ${where} through the proxy ${proxy}, which fails, because NO_PROXY lacks ${listNames(hosts)}`,
      change:
        'add the addresses of all nodes to NO_PROXY, in RKE2’s file in /etc/default or /etc/sysconfig on this node',
    }
  if (outcome === 'only-small')
    return {
      cause: `large packets between this node and ${where} are lost, so the MTU on the way is probably too small`,
      change:
        'lower the MTU of this node’s interface to that of the tunnel or VPN on the way, or let ICMP’s “fragmentation needed” pass',
    }
  const firewalls = advice({
    aws: 'the machines’ own firewalls (ufw, firewalld, nftables), the security group and the network ACL',
    own: 'the machines’ own firewalls (ufw, firewalld, nftables), and any firewall between them',
    edge: 'the access rules of your tailnet, which must allow all ports between the machines, and their own firewalls (ufw, firewalld, nftables)',
    local: 'the firewall rules and routes that your scripts have set on the nodes',
  })
  return {
    cause: `port ${port} of ${where} ${SYMPTOMS[outcome]}${open ? `, while port ${open.port} answers` : ''}`,
    change: `let this node reach TCP ${port} on the servers: check ${firewalls}${open ? '' : ', and the route to them'}`,
  }
}
