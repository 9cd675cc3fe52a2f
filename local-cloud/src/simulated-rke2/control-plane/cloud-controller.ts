import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { attempt } from '../kubernetes/attempt.ts'
import { runLeaderElection } from '../kubernetes/leader-election.ts'
import { collectionPath, type ObjectList } from '../kubernetes/resources.ts'
import { poll, type Scale, stretch } from '../timing.ts'

const NODES = collectionPath('v1', 'Node')
const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized'
const TYPE = { 'node.kubernetes.io/instance-type': 'rke2', 'beta.kubernetes.io/instance-type': 'rke2' }
const POLL_MS = 500
// The default of all Kubernetes components.
const LEASE_SECONDS = 15

interface CloudNode extends KubernetesObject {
  spec?: { taints?: { key: string }[]; providerID?: string }
}

/** The patch that RKE2's cloud provider applies to a new node; undefined when nothing is missing. */
export function initialization(node: CloudNode): Record<string, unknown> | undefined {
  const { taints = [], providerID } = node.spec ?? {}
  if (providerID && !taints.some(({ key }) => key === UNINITIALIZED)) return undefined
  return {
    metadata: { resourceVersion: node.metadata.resourceVersion, labels: TYPE },
    spec: {
      providerID: providerID || `rke2://${node.metadata.name}`,
      taints: taints.filter(({ key }) => key !== UNINITIALIZED),
    },
  }
}

/** Replaces RKE2's cloud-controller-manager: initializes new nodes in the background while this server holds the lease. */
export function cloudController(api: ApiClient, scale: Scale, signal: AbortSignal): void {
  // Like all Kubernetes components, uses the machine's host name, not the node's name.
  const holder = `${hostname()}_${randomUUID()}`
  const leadership = runLeaderElection(
    api,
    'rke2-cloud-controller-manager',
    holder,
    scale,
    signal,
    LEASE_SECONDS,
  )
  const initializeNodes = async () => {
    const { items } = await api.request<ObjectList>('GET', NODES)
    for (const node of items) {
      const missing = initialization(node)
      if (missing) await api.request('PATCH', `${NODES}/${node.metadata.name}`, missing)
    }
  }
  const step = async () => {
    if (leadership.held) await attempt(initializeNodes)
  }
  void poll(step, stretch(POLL_MS), signal)
}
