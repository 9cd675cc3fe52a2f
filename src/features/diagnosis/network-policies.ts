import { matches } from './look-up.ts'
import type { Drop, Policy, Snapshot } from './snapshot.ts'

/** One end of a connection. Without a namespace it is no pod. */
export interface PolicyPeer {
  readonly namespace: string
  readonly labels: Readonly<Record<string, string>>
}

export interface PodConnection {
  readonly direction: Drop['direction']
  /** The pod whose policies decide: the target for ingress, the client for egress. */
  readonly pod: PolicyPeer
  readonly peer: PolicyPeer
  readonly port: number
  readonly protocol: string
  /** The names that the target's containers have for the port; undefined if unknown. */
  readonly portNames?: readonly (string | undefined)[] | undefined
}

/** The policies that restrict a pod in one direction. */
export const isolating = ({ policies }: Snapshot, pod: PolicyPeer, direction: Drop['direction']): Policy[] =>
  policies.filter(
    (policy) =>
      policy[direction] &&
      (!policy.namespace || policy.namespace === pod.namespace) &&
      matches(policy.selector, { ...pod.labels, 'io.kubernetes.pod.namespace': pod.namespace }),
  )

/**
 * Evaluates Kubernetes' NetworkPolicies. The result is `unknown` where it depends on Cilium: for its own kinds of policy, and for an ipBlock,
 * which never matches a pod, and a node only with policyCIDRMatchMode (Cilium's documentation, "Selecting nodes with CIDR / ipBlock").
 */
export function evaluatePolicies(
  snapshot: Snapshot,
  connection: PodConnection,
): 'allowed' | 'denied' | 'unknown' {
  const { direction, pod, peer, port, protocol, portNames } = connection
  const policies = isolating(snapshot, pod, direction)
  if (policies.some(({ kind }) => kind !== 'NetworkPolicy')) return 'unknown'
  const rules = policies.flatMap((policy) => policy[direction] ?? [])
  const forPort = rules.filter(
    ({ ports }) =>
      !ports.length ||
      ports.some(
        ({ port: first, endPort, protocol: own }) =>
          own === protocol &&
          (typeof first === 'string'
            ? portNames?.includes(first)
            : first === undefined || (port >= first && port <= (endPort ?? first))),
      ),
  )
  const space = snapshot.namespaces.find(({ name }) => name === peer.namespace)?.labels ?? {}
  const isAllowed = forPort.some(
    ({ peers }) =>
      !peers.length ||
      peers.some(
        ({ podSelector, namespaceSelector, ipBlock }) =>
          !ipBlock &&
          peer.namespace &&
          (namespaceSelector ? matches(namespaceSelector, space) : peer.namespace === pod.namespace) &&
          (!podSelector || matches(podSelector, peer.labels)),
      ),
  )
  if (isAllowed || !policies.length) return 'allowed'
  return !peer.namespace && forPort.some(({ peers }) => peers.some(({ ipBlock }) => ipBlock))
    ? 'unknown'
    : 'denied'
}

/** Whether RKE2 has created it, as it does with `profile: cis` (rke2, pkg/rke2/np.go). */
export const isOfRke2 = ({ namespace, name }: Pick<Policy, 'namespace' | 'name'>): boolean =>
  name.startsWith('default-network-') && ['default', 'kube-system', 'kube-public'].includes(namespace)

export const OWN_NAMESPACE =
  'With profile: cis, RKE2 lets only pods of the same namespace into default and kube-system. Install into a namespace of your own: helm install --namespace NAME --create-namespace.'
