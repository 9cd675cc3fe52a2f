import { step } from '../../../../runtime/next-step.ts'
import type { Finding } from '../../report/report.ts'
import type { NodeProbe } from '../probes/node-script.ts'
import { answers, type NodeAnswer } from '../probes/query-nodes.ts'
import { carrierOf, firewalls, type PodNetwork } from './pod-network.ts'

/** Nodes that one node could not reach, all for the same reason. */
export type Unreached = NonNullable<Finding['unreached']>[number]

/** The nodes that `source` did not reach. If it could not run the probe, that is all of the others. */
export function unreachedFrom(
  source: NodeAnswer<NodeProbe>,
  nodes: readonly NodeAnswer<NodeProbe>[],
): Unreached[] {
  const from = source.node.name
  const why = 'reason' in source ? source.reason : source.answer.error
  if ('answer' in source && !why) return source.answer.failed.map((failure) => ({ from, ...failure }))
  const to = nodes.map(({ node }) => node.name).filter((name) => name !== from)
  return [{ from, to, count: to.length, path: 'unknown', why }]
}

/** RKE2's own port, which every node needs on every server. Unlike Cilium's ports, it is never closed on purpose. */
const SUPERVISOR = 9345

/** Nodes that can reach no server and, if they are servers, are reached by no other node, while Systems Manager still reaches them. */
export function cutOffNodes(nodes: readonly NodeAnswer<NodeProbe>[]): string[] {
  const probes = answers(nodes)
  const closed = new Map(
    probes.map(({ node, answer }) => [
      node.name,
      new Set(answer.blocked.flatMap(({ ports, to }) => (ports.includes(SUPERVISOR) ? to : []))),
    ]),
  )
  const isClosed = (from: string, to: string) => closed.get(from)?.has(to) ?? false
  return probes
    .map(({ node }) => node)
    .filter(({ name, role }) => {
      const others = probes.filter(({ node }) => node.name !== name).map(({ node }) => node)
      const servers = others.filter((other) => other.role === 'server')
      return (
        others.length > 1 &&
        servers.every((server) => isClosed(name, server.name)) &&
        (role === 'agent' ? servers.length > 0 : others.every((other) => isClosed(other.name, name)))
      )
    })
    .map(({ name }) => name)
}

// More pairs would take too much memory. Above this limit, only the source nodes are named.
const MOST_PAIRS = 20_000

/** The two ends of each failed connection, either of which may be the reason. */
export function endsOf(routes: readonly Unreached[]): (readonly string[])[] {
  const isListed = routes.reduce((sum, { count }) => sum + count, 0) <= MOST_PAIRS
  return routes.flatMap(({ from, to, count }) =>
    isListed && to.length === count ? to.map((name) => [from, name]) : [[from]],
  )
}

// The reasons that check-node.py gives.
const NO_ANSWER = 'no answer'
export const NO_ADDRESS = 'Cilium reports no address'

/**
 * No answer at all means a closed port. "Connection refused" or "no route" means that the port is open, but Cilium does not listen yet.
 * @param nodes all answers: a node that did not answer is ignored, since it is unreachable for another reason
 */
export function remedyFor(
  unreached: readonly Unreached[],
  nodes: readonly NodeAnswer<unknown>[],
  network: PodNetwork,
): string {
  const unanswered = new Set(nodes.flatMap((one) => ('reason' in one ? one.node.name : [])))
  const relevant = unreached.filter(({ to }) => to.some((name) => !unanswered.has(name)))
  const closed = (path: Unreached['path']) =>
    relevant.some((one) => one.path === path && one.why === NO_ANSWER)
  if (closed('host'))
    return `Nodes can’t reach each other. Open TCP 4240 (Cilium’s health checks) between all nodes in ${firewalls()}.`
  if (closed('pod'))
    return `Nodes can reach each other, but their pods can’t. Open ${carrierOf(network)} between all nodes in ${firewalls()}. If nothing blocks it, check Cilium’s interfaces and routes there (ip link, ip route).`
  if (unanswered.size) return 'Bring back the nodes that don’t respond. See the nodes and cilium checks.'
  if (relevant.length && relevant.every(({ why }) => why === NO_ADDRESS))
    return 'Cilium has no health endpoints. Leave healthChecking and endpointHealthChecking enabled in cilium-values, or skip this check with checks: !connectivity.'
  return `The Cilium agent on those nodes is not responding, or is still starting. See the cilium check, then run ${step('verify-ha')} again.`
}
