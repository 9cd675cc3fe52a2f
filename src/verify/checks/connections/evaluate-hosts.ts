import { firstLines, formatNames, groupRemarks, shorten } from '../../../runtime/name-ranges.ts'
import { isOrAre } from '../../../runtime/pluralize.ts'
import { HOST_PEERS, type NodeProbe } from '../probes/node-script.ts'
import { answers, type NodeAnswer } from '../probes/query-nodes.ts'
import { fail, pass, skip, type Verdict } from '../verdict/check.ts'
import { carrierOf, firewalls, type PodNetwork } from './pod-network.ts'
import { commonNode } from './root-failures.ts'
import { cutOffNodes, endsOf, pairsOf, remedyFor, type Unreached, unreachedFrom } from './unreached.ts'

/** Judges the requests of each host to Cilium's health checks on the others. Pairs are ordered. A pair that a node did not report counts as not reached. */
export function evaluateHosts(nodes: readonly NodeAnswer<NodeProbe>[], network: PodNetwork): Verdict {
  const pairs = nodes.length * Math.min(nodes.length - 1, HOST_PEERS)
  if (!pairs)
    return nodes.length
      ? skip('there is only one node')
      : fail('no-nodes', 'the cluster has no nodes', 'Create the cluster first.')
  const unreached = nodes.flatMap((one) => unreachedFrom(one, nodes))
  const reached = answers(nodes).reduce((sum, { answer }) => sum + answer.reached, 0)
  const slowest = answers(nodes).toSorted((a, b) => b.answer.slowestMs - a.answer.slowestMs)[0]
  if (unreached.length || reached < pairs) {
    const targetsOf = targetsAmong(nodes.length)
    const routes = groupRemarks(unreached.map((one) => ({ name: one.from, what: targetsOf(one) })))
    const details = unreached.map((one) => ({
      name: one.from,
      what: `${targetsOf(one)} (${one.path}): ${one.why}`,
    }))
    const on = endsOf(unreached)
    const more = {
      evidence: firstLines(groupRemarks(details).map(arrow)),
      ...failuresIn(unreached, pairs - reached),
      ...(unreached.length ? { unreached: unreached.map((route) => exampleOf(route, nodes.length)) } : {}),
      on,
    }
    const alone = cutOffNodes(nodes)
    if (alone.length && on.every((ends) => ends.some((name) => alone.includes(name))))
      return fail(
        'nodes-cut-off',
        `${formatNames(alone)} ${isOrAre(alone.length)} cut off from the other nodes, on every port; ${reached} of ${pairs} pairs reached`,
        `Systems Manager still reaches ${formatNames(alone)}. Look for what blocks the nodes in ${firewalls()}.`,
        { ...more, cause: 'network', breaks: alone },
      )
    return fail(
      'pairs-unreached',
      `${describeCause(unreached, network)}${reached} of ${pairs} pairs reached; ${shorten(routes.map(arrow), SHOWN)}`,
      remedyFor(unreached, nodes, network),
      { ...more, cause: 'pod' },
    )
  }
  return pass(`${pairs} of ${pairs} node pairs reachable`, {
    unreached: [],
    evidence: slowest
      ? [`slowest: ${slowest.node.name} → ${slowest.answer.slowestTo} in ${slowest.answer.slowestMs} ms`]
      : [],
    figures: slowest ? [{ name: 'slowest pair', value: slowest.answer.slowestMs, unit: 'ms' }] : [],
  })
}

/** What a comparison of the paths shows, as the start of a sentence; empty if nothing. */
function describeCause(unreached: readonly Unreached[], network: PodNetwork): string {
  if (!unreached.length || unreached.some(({ path }) => path !== 'pod')) return ''
  const common = commonNode(pairsOf(unreached))
  return `hosts connect, but the pod network on ${carrierOf(network)} fails${common ? `, and only with ${common}` : ''}: `
}

/** A report of a thousand nodes can't list a million pairs. */
const exampleOf = (route: Unreached, nodeCount: number) => ({
  ...route,
  to: route.to.slice(0, nodeCount > 50 ? 5 : nodeCount),
})

// Above this many failed pairs, the individual pairs are not known.
const MAX_LISTED = 1_000

/** `pr-42-agent-1 → pr-42-agent-2 (pod): no answer`. Returns no failures unless all pairs are listed. */
function failuresIn(unreached: readonly Unreached[], pairs: number): { failures?: readonly string[] } {
  if (pairs > MAX_LISTED) return {}
  const listed = unreached.flatMap(({ from, to, path, why }) =>
    to.map((name) => ({ pair: `${from} → ${name}`, cause: `(${path}): ${why}` })),
  )
  return new Set(listed.map(({ pair }) => pair)).size === pairs
    ? { failures: listed.map(({ pair, cause }) => `${pair} ${cause}`) }
    : {}
}

const targetsAmong =
  (nodes: number) =>
  ({ to, count }: Unreached) =>
    count > 1 && count >= Math.min(nodes - 1, HOST_PEERS)
      ? `every other node${count < nodes - 1 ? ' that was tried' : ''}`
      : formatNames(to, count)

const arrow = ({ names, what }: { names: string; what: string }) => `${names} → ${what}`

const SHOWN = 6
