import { NEEDED_PORTS, purposeOf } from '../../../decisions/network/port-matrix.ts'
import { firstLines, formatNames, groupLines, groupRemarks, shorten } from '../../../runtime/name-ranges.ts'
import { firewalls } from './connections/pod-network.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import { type Check, fail, noAnswer, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const ports: Check = {
  name: 'ports',
  concerns: ['kubelet', 'kube-apiserver', 'etcd'],
  claim: 'The TCP ports that RKE2 and Cilium require are open between nodes.',
  settles: true,
  run: async (facts) => evaluatePorts(await facts.network()),
}

/** The ports on which each node accepts connections, by node name. */
type Listening = ReadonlyMap<string, readonly number[]>

export function evaluatePorts(nodes: readonly NodeAnswer<NodeProbe>[]): Verdict {
  if (nodes.length === 1) return skip('there is only one node')
  const listening: Listening = new Map(
    answers(nodes).map(({ node, answer }) => [node.name, answer.listening]),
  )
  const blocked = answers(nodes).flatMap((one) => blockedFrom(one, listening))
  const routes = describeRoutes(blocked)
  const open = sortPorts([...listening.values()].flat())
  const evidence = firstLines([
    ...routes,
    ...open.map((port) => `TCP ${describePort(port)}: on ${formatNames(nodesWith(port, listening))}`),
  ])
  const incomplete = noAnswer(nodes)
  if (blocked.length) {
    const servers = new Set(nodes.flatMap(({ node }) => (node.role === 'server' ? node.name : [])))
    const isEssential = blocked.some(({ to, ports: closed }) =>
      closed.some((port) => ESSENTIAL.includes(port) || (port === KUBELET && servers.has(to))),
    )
    return (isEssential ? fail : warn)('ports-blocked', shorten(routes), remedyFor(blocked), {
      evidence,
      on: blocked.map(({ from, to }) => [from, to]),
      cause: 'port',
      breaks: ESSENTIAL.flatMap((port) => isolatedOn(port, blocked, listening)),
      ...(incomplete ? {} : { failures: blocked.flatMap(eachPort) }),
    })
  }
  if (incomplete) return incomplete
  const idle = answers(nodes).filter(
    ({ node, answer }) =>
      node.role === 'server' &&
      node.lacks !== 'apiserver' &&
      !NEEDED_PORTS['on servers'].every((port) => answer.listening.includes(port)),
  )
  if (idle.length)
    return fail(
      'not-listening',
      `could not be measured: RKE2 does not listen on ${formatNames(idle.map(({ node }) => node.name))}`,
      'Start RKE2 on these nodes. See the api check.',
      { evidence, on: idle.map(({ node }) => node.name) },
    )
  return pass(`TCP ${open.join(', ')} are open between the nodes that need them`, { evidence })
}

interface BlockedPort {
  readonly from: string
  readonly to: string
  readonly ports: readonly number[]
  readonly why: string
}

const KUBELET = 10250

// Nodes can't work without these ports. The other ports are for metrics and flows.
const ESSENTIAL: readonly number[] = [...NEEDED_PORTS['on servers'], ...NEEDED_PORTS['between servers']]

/** A port is only blocked if the other node listens there: otherwise there is nothing to reach. */
const blockedFrom = (
  { node, answer }: { node: { name: string }; answer: NodeProbe },
  listening: Listening,
): BlockedPort[] =>
  answer.blocked.flatMap(({ ports: closed, why, to }) =>
    to
      .map((name) => ({
        from: node.name,
        to: name,
        why,
        ports: closed.filter((port) => listening.get(name)?.includes(port)),
      }))
      .filter((one) => one.ports.length),
  )

/** The nodes that reach none of the servers on this port, and the servers that none of the others reaches. */
function isolatedOn(port: number, blocked: readonly BlockedPort[], listening: Listening): string[] {
  const servers = nodesWith(port, listening)
  const closed = new Set(
    blocked.flatMap(({ from, to, ports }) => (ports.includes(port) ? `${from} ${to}` : [])),
  )
  return [...listening.keys()].filter((name) => {
    const others = servers.filter((server) => server !== name)
    const isClosed = (route: (other: string) => string) => others.every((other) => closed.has(route(other)))
    return (
      others.length && (isClosed((other) => `${name} ${other}`) || isClosed((other) => `${other} ${name}`))
    )
  })
}

/** `pr-42-agent-1 → pr-42-server-1: TCP 6443 (Kubernetes API), no answer` */
const eachPort = ({ from, to, ports: closed, why }: BlockedPort) =>
  closed.map((port) => `${from} → ${to}: TCP ${describePort(port)}, ${why}`)

/** `server-1 → agent-1 to agent-3: TCP 10250 (kubelet), no answer`. One line for all nodes that fail in the same way. */
function describeRoutes(blocked: readonly BlockedPort[]): string[] {
  const sources = [...new Set(blocked.map(({ from }) => from))]
  const ofSource = (source: string) =>
    groupLines(
      blocked
        .filter(({ from }) => from === source)
        .map(({ to, ports: closed, why }) => ({
          name: to,
          what: `TCP ${closed.map(describePort).join(', ')}, ${why}`,
        })),
    ).map((what) => ({ name: source, what }))
  return groupRemarks(sources.flatMap(ofSource)).map(({ names, what }) => `${names} → ${what}`)
}

const sortPorts = (some: readonly number[]) => [...new Set(some)].toSorted((a, b) => a - b)

const nodesWith = (port: number, listening: Listening) =>
  [...listening].flatMap(([name, open]) => (open.includes(port) ? [name] : []))

const describePort = (port: number) => `${port} (${purposeOf(port)})`

/** A security group drops packets, so there is no answer. Anything else comes from a firewall of the other node. */
function remedyFor(blocked: readonly BlockedPort[]): string {
  const closed = sortPorts(blocked.flatMap((one) => one.ports)).join(', ')
  const targets = formatNames([...new Set(blocked.map(({ to }) => to))])
  return blocked.every(({ why }) => why === 'no answer')
    ? `Open TCP ${closed} on ${targets} for all nodes, in ${firewalls()}.`
    : `A firewall on ${targets} rejects TCP ${closed}. Turn it off, as RKE2 requires: systemctl disable --now firewalld, or ufw disable.`
}
