import { distinct } from '../../../../runtime/distinct.ts'
import { groupBy } from '../../../../runtime/group-by.ts'
import { firstLines, formatNames, groupRemarks, shorten } from '../../../../runtime/name-ranges.ts'
import { isOrAre, pluralize } from '../../../../runtime/pluralize.ts'
import { answers } from '../probes/query-nodes.ts'
import { type CheckProblem, fail } from '../verdict/check.ts'
import { commonNode, healthPathOf, isFailed, type Observation, type Observed } from './observation.ts'
import { peersOf } from './observe-hosts.ts'
import { POD_PEERS } from './path-scripts.ts'
import { carrierOf, firewalls } from './pod-network.ts'
import { cutOffNodes, endsOf, remedyFor, type Unreached } from './unreached.ts'

const SHOWN = 6

/** One route for all targets that a node can't reach for the same reason. */
export const toRoutes = (some: readonly Observation[]): Unreached[] =>
  [...groupBy(some, ({ from, path, why }) => `${from} ${path} ${why}`).values()].map((group) => {
    const [first] = group
    const to = distinct(group.flatMap((one) => one.to || []))
    const count = group.reduce((sum, { unnamed = 0 }) => sum + unnamed, to.length)
    return {
      from: first.from,
      to,
      count,
      path: healthPathOf(first) ?? 'pod',
      why: first.path === 'full-size' ? 'full-size packets are lost' : first.why,
    }
  })

/** The problem behind failed requests to Cilium's health checks. Each direction counts as a pair of its own. */
export function diagnoseHosts(failed: readonly Observation[], observed: Observed): CheckProblem {
  const { hosts, network } = observed
  const routes = toRoutes(failed)
  const reachedPairs = answers(hosts).reduce((sum, { answer }) => sum + answer.reached, 0)
  const reached = `${reachedPairs} of ${hosts.length * peersOf(hosts)} pairs reached`
  const [on, cutOff] = [endsOf(routes), cutOffNodes(hosts)]
  if (cutOff.length && on.every((ends) => ends.some((name) => cutOff.includes(name))))
    return fail(
      'nodes-cut-off',
      `${formatNames(cutOff)} ${isOrAre(cutOff.length)} cut off from the other nodes, on every port; ${reached}`,
      `Systems Manager still reaches ${formatNames(cutOff)}. Look for what blocks the nodes in ${firewalls()}.`,
      { on, cause: 'network', breaks: cutOff },
    )
  const isPodNetwork = routes.every(({ path }) => path === 'pod')
  const { from, to } = describeEnds(failed)
  if (isPodNetwork && doAllPodsConnect(observed))
    return fail(
      'pairs-unreached',
      `pods reach each other, but the host network of ${from} can’t reach Cilium’s health endpoints in the pod network of ${to}`,
      `API servers call webhooks this way. Check the routes to the pod range (ip route, ip rule) and the firewall on ${from}, and Cilium’s pod on the other side.`,
      { on, cause: 'pod' },
    )
  const common = commonNode(failed)
  const onlyWith = common ? `, and only with ${common}` : ''
  const cause = `hosts connect, but the pod network on ${carrierOf(network)} fails${onlyWith}: `
  const lines = describeRoutes(routes, observed, () => '')
  return fail(
    'pairs-unreached',
    `${isPodNetwork ? cause : ''}${reached}; ${shorten(lines, SHOWN)}`,
    remedyFor(routes, hosts, network),
    { on, cause: 'pod' },
  )
}

/** Whether the test pods have tried every pair of nodes, without a failure. In a large cluster they try only some. */
const doAllPodsConnect = ({ tried, hosts, observations }: Observed) =>
  tried?.pods.running.length === hosts.length &&
  hosts.length <= POD_PEERS + 1 &&
  !observations.some((one) => isFailed(one) && (one.path === 'pod' || one.path === 'probe'))

export const describeEnds = (some: readonly Observation[]) => ({
  from: formatNames(distinct(some.map(({ from }) => from))),
  to: formatNames(distinct(some.flatMap(({ to }) => to || []))),
})

export const hostEvidence = (routes: readonly Unreached[], observed: Observed): string[] =>
  firstLines(describeRoutes(routes, observed, ({ path, why }) => ` (${path}): ${why}`))

function describeRoutes(
  routes: readonly Unreached[],
  { hosts }: Observed,
  suffixOf: (route: Unreached) => string,
) {
  function targetsOf({ to, count }: Unreached): string {
    if (count > 1 && count >= peersOf(hosts))
      return `every other node${count < hosts.length - 1 ? ' that was tried' : ''}`
    return to.length ? formatNames(to, count) : pluralize(count, 'node')
  }
  return groupRemarks(routes.map((one) => ({ name: one.from, what: targetsOf(one) + suffixOf(one) }))).map(
    ({ names, what }) => `${names} → ${what}`,
  )
}
