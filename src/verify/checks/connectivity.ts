import { onAws } from '../../runtime/advice.ts'
import { firstLines, formatNames, groupRemarks } from '../../runtime/name-ranges.ts'
import { isOrAre } from '../../runtime/pluralize.ts'
import { cutOffNodes, endsOf, remedyFor, type Unreached, unreachedFrom } from './connections/unreached.ts'
import type { Facts } from './probes/facts.ts'
import type { NodeProbe } from './probes/node-script.ts'
import { answers, type NodeAnswer } from './probes/query-nodes.ts'
import { type Check, fail, pass, skip, type Verdict } from './verdict/check.ts'

export const connectivity: Check = {
  name: 'connectivity',
  claim: 'Every node can reach every other node, and a pod on that node.',
  settles: true,
  async run(facts) {
    const nodes = await facts.network()
    const verdict = evaluateConnectivity(nodes, facts.context.wireguard)
    // The remedy depends on whether WireGuard carries the pod network. The cluster's own setting counts, not the inputs of this step.
    return verdict.status === 'fail' ? evaluateConnectivity(nodes, await usesWireguard(facts)) : verdict
  },
}

const usesWireguard = (facts: Facts): Promise<boolean> =>
  facts.cluster().then(
    ({ cilium }) => cilium.wireguard,
    () => facts.context.wireguard,
  )

/** Counts ordered pairs, N×(N−1). A pair that a node did not report counts as not reached. */
export function evaluateConnectivity(nodes: readonly NodeAnswer<NodeProbe>[], wireguard: boolean): Verdict {
  const pairs = nodes.length * (nodes.length - 1)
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
        onAws(
          `Systems Manager still reaches ${formatNames(alone)}. Check the security groups, the network ACL of the subnet, and the machine’s own firewall: nft list ruleset.`,
        ),
        { ...more, cause: 'network', breaks: alone },
      )
    return fail(
      'pairs-unreached',
      `${reached} of ${pairs} pairs reached; ${shorten(routes.map(arrow))}`,
      remedyFor(unreached, nodes, wireguard),
      more,
    )
  }
  return pass(`${pairs} of ${pairs} node pairs reachable, including their pods`, {
    unreached: [],
    evidence: slowest
      ? [`slowest: ${slowest.node.name} → ${slowest.answer.slowestTo} in ${slowest.answer.slowestMs} ms`]
      : [],
    figures: slowest ? [{ name: 'slowest pair', value: slowest.answer.slowestMs, unit: 'ms' }] : [],
  })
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
    count > 1 && count === nodes - 1 ? 'every other node' : formatNames(to, count)

const arrow = ({ names, what }: { names: string; what: string }) => `${names} → ${what}`

const SHOWN = 6

const shorten = (routes: readonly string[]) =>
  routes.slice(0, SHOWN).join('; ') + (routes.length > SHOWN ? ` and ${routes.length - SHOWN} more` : '')
