import { isTerminatedTarget, type TargetHealth } from '../../decisions/balancer/target-health.ts'
import { INGRESS_PORTS } from '../../decisions/settings/exposed-ports.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { Facts } from './probes/facts.ts'
import { type Check, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const ingress: Check = {
  name: 'ingress',
  claim: 'If port 80 or 443 is exposed, an ingress controller responds on that port.',
  settles: true,
  repairable: true,
  async run(facts) {
    const [state, { servers, agents }] = await Promise.all([facts.balancer(), facts.nodes()])
    if (!state?.exposed?.length) return skip('no ports are exposed')
    const verdict = evaluateIngress(state.exposed, [...servers, ...agents])
    return verdict.status === 'warn' && (await mayAnswerSoon(facts))
      ? { ...verdict, temporary: true }
      : verdict
  },
}

/** Without an ingress controller no node will answer, however long the check is retried. */
const mayAnswerSoon = (facts: Facts): Promise<boolean> =>
  facts.cluster().then(
    ({ ingress }) => ingress !== false,
    () => true,
  )

/** A NodePort does not answer before its Service exists, so only the ports of an ingress controller are checked. */
export function evaluateIngress(targets: readonly TargetHealth[], nodes: readonly ClusterNode[]): Verdict {
  const current = targets.filter((target) => !isTerminatedTarget(target, nodes))
  const ports = [...new Set(current.map(({ port }) => port))].map((port) => {
    const ofPort = current.filter((target) => target.port === port)
    return { port, all: ofPort.length, healthy: ofPort.filter(({ state }) => state === 'healthy').length }
  })
  const evidence = ports.map(({ port, all, healthy }) =>
    healthy || INGRESS_PORTS.includes(port)
      ? `${port}: ${healthy} of ${pluralize(all, 'node')} ${all === 1 ? 'responds' : 'respond'}`
      : `${port}: no Service yet`,
  )
  if (!targets.some(({ port }) => INGRESS_PORTS.includes(port)))
    return skip(`neither 80 nor 443 is exposed (${evidence.join(', ')})`)
  const silent = ports.filter(({ port, healthy }) => !healthy && INGRESS_PORTS.includes(port))
  if (!silent.length) return someDown(current, nodes, evidence) ?? pass(evidence.join(', '), { evidence })
  return warn(
    'ingress-down',
    `no node responds on ${silent.map(({ port }) => port).join(' and ')}`,
    'Check the ingress controller: kubectl -n kube-system get pods -o wide | grep -E "traefik|ingress-nginx". It runs on nodes without taints. Your own controller must use hostPort 80 and 443. If you haven’t installed a controller yet, this warning is expected.',
    { evidence },
  )
}

/** The load balancer avoids such a node, so nothing else shows it. */
function someDown(
  targets: readonly TargetHealth[],
  nodes: readonly ClusterNode[],
  evidence: readonly string[],
): Verdict | undefined {
  const down = targets.filter(({ port, state }) => state === 'unhealthy' && INGRESS_PORTS.includes(port))
  const ids = new Set(down.map(({ instanceId }) => instanceId))
  const on = nodes.flatMap(({ name, instanceId }) => (ids.has(instanceId) ? name : []))
  if (!on.length) return undefined
  return warn(
    'ingress-degraded',
    `no ingress controller responds on port ${[...new Set(down.map(({ port }) => port))].join(' and ')} of ${formatNames(on)}`,
    'Restart the controller’s pod on that node, and check the node’s firewall. If your controller runs only on some nodes, this warning is expected.',
    { evidence, on },
  )
}
