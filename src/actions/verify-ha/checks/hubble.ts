import { mayPass } from '../../../decisions/failures/crash-loop.ts'
import { pluralize } from '../../../runtime/pluralize.ts'
import type { ClusterProbe } from './probes/cluster-script.ts'
import { type Check, pass, skip, type Verdict, warn } from './verdict/check.ts'

export const hubble: Check = {
  name: 'hubble',
  claim: 'If Hubble is on, its relay responds and shows flows from every node.',
  settles: true,
  needsCilium: true,
  repairable: true,
  async run(facts) {
    const { cilium, nodes, hardened } = await facts.cluster()
    const { relay, answers, unready } = cilium.hubble
    if (hardened && relay && !answers && !unready.length) return HIDDEN_BY_CIS
    const agents = nodes.flatMap(({ names, roles }) => (roles.includes('control-plane') ? [] : names))
    return evaluateHubble(cilium.hubble, agents)
  },
}

// That policy admits only pods of kube-system, and the relay's own node (RKE2's pkg/rke2/np.go).
const HIDDEN_BY_CIS = skip(
  'not tested: the relay is ready, but the CIS profile’s NetworkPolicy kube-system/default-network-policy keeps servers from asking it',
)

/**
 * Never fails, since workloads don't need Hubble.
 * @param agents names of the nodes that an unscheduled relay is waiting for
 */
export function evaluateHubble(
  found: ClusterProbe['cilium']['hubble'],
  agents: readonly string[] = [],
): Verdict {
  const { enabled, relay, nodes, unready, answers, flows, connected, unavailable, error } = found
  if (!enabled) return skip('Hubble is turned off')
  if (!relay) return skip('Hubble has no relay')
  // A new relay first needs its image, and then the flows of the nodes.
  const hasCrashed = unready.some(({ kind, line }) => kind === 'refused' && !mayPass(line))
  const options = {
    evidence: [...unready.map(({ line }) => line), ...(error ? [error] : [])],
    ...(!hasCrashed && { temporary: true as const }),
  }
  if (!answers)
    return warn(
      'relay-down',
      `the relay does not respond: ${unready[0]?.line ?? (error || 'no reason given')}`,
      remedyForRelay(nodes),
      { ...options, on: nodes.length ? [nodes] : agents },
    )
  if (unavailable.length)
    return warn(
      'flows-missing',
      `the relay gets no flows from ${unavailable.join(', ')}`,
      'Open TCP 4244 between all nodes, and see the cilium check.',
      // In a named cluster, Hubble writes CLUSTER/NODE.
      { ...options, on: unavailable.map((name) => name.replace(/^.*\//, '')) },
    )
  if (!flows || !connected)
    return warn(
      'no-flows',
      connected ? 'the relay shows no flows' : 'the relay is not connected to any node',
      'Workloads don’t need Hubble. kubectl -n kube-system logs deployment/hubble-relay may show the cause. Network policies must let the relay reach DNS, and TCP 4244 on every node.',
      options,
    )
  return pass(`the relay shows ${pluralize(flows, 'flow')} from ${pluralize(connected, 'node')}`)
}

const remedyForRelay = (nodes: readonly string[]) =>
  `Run kubectl -n kube-system describe pod -l k8s-app=hubble-relay.${nodes.length ? '' : ' The relay requires a node without taints.'}`
