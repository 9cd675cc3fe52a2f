import { createHash } from 'node:crypto'
import type { NodeConfig } from '../config/node-config.ts'
import { type ApiClient, isStatus, type KubernetesObject } from '../kubernetes/api-client.ts'
import { attempt } from '../kubernetes/attempt.ts'
import { collectionPath, createIfMissing, find } from '../kubernetes/resources.ts'
import { sleep } from '../timing.ts'
import { hasReadyCondition, type Pod } from './pod.ts'
import type { StaticPod, StaticPods } from './static-pods.ts'
import { runningPid } from './static-process.ts'

const NODES = collectionPath('v1', 'Node')
const PODS = collectionPath('v1', 'Pod', 'kube-system')
const POLL_MS = 1_000

/** The last posted status of each static pod, by name. */
export type PostedStatuses = Map<string, string>

/** Maintains a mirror pod `<name>-<node>` in the API for each static pod, and deletes those of removed ones, until `signal` is aborted. */
export async function mirrorPods(
  api: ApiClient,
  config: NodeConfig,
  staticPods: StaticPods,
  statuses: PostedStatuses,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    for (const pod of staticPods.pods.values()) await attempt(() => show(api, config, pod, statuses))
    for (const name of statuses.keys())
      if (!staticPods.pods.has(name)) await attempt(() => hide(api, config, name, statuses))
    await sleep(POLL_MS)
  }
}

/** Posts the status again when another component has overwritten it. */
export function reconcileMirror(current: Pod, nodeName: string, statuses: PostedStatuses): void {
  const name = current.metadata.name.replace(`-${nodeName}`, '')
  const posted = statuses.get(name)
  if (posted && hasReadyCondition(current) !== hasReadyCondition({ ...current, status: JSON.parse(posted) }))
    statuses.delete(name)
}

async function show(
  api: ApiClient,
  config: NodeConfig,
  pod: StaticPod,
  statuses: PostedStatuses,
): Promise<void> {
  const status = statusOf(pod, config.nodeIp)
  const state = JSON.stringify(status)
  if (statuses.get(pod.name) === state) return
  const node = await find(api, `${NODES}/${config.nodeName}`)
  if (!node) return
  // A node is not authorized to get a pod that doesn't exist, so try to create it.
  await createIfMissing(api, PODS, mirrorPod(pod, node))
  await api.request('PATCH', `${PODS}/${pod.name}-${config.nodeName}/status`, { status })
  statuses.set(pod.name, state)
}

async function hide(
  api: ApiClient,
  config: NodeConfig,
  name: string,
  statuses: PostedStatuses,
): Promise<void> {
  try {
    await api.request('DELETE', `${PODS}/${name}-${config.nodeName}?gracePeriodSeconds=0`)
  } catch (error) {
    // Already deleted: a node gets 403 for a pod that is not its own.
    if (!isStatus(error, 404) && !isStatus(error, 403)) throw error
  }
  statuses.delete(name)
}

/** NodeRestriction lets a kubelet create only mirror pods, each owned by its own Node. */
function mirrorPod({ manifest, name }: StaticPod, node: KubernetesObject): KubernetesObject {
  const { name: nodeName, uid } = node.metadata
  const hash = createHash('md5').update(JSON.stringify(manifest)).digest('hex')
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-${nodeName}`,
      namespace: 'kube-system',
      ...(manifest.metadata.labels ? { labels: manifest.metadata.labels } : {}),
      annotations: {
        'kubernetes.io/config.hash': hash,
        'kubernetes.io/config.mirror': hash,
        'kubernetes.io/config.seen': new Date().toISOString(),
        'kubernetes.io/config.source': 'file',
      },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid, controller: true }],
    },
    spec: { ...manifest.spec, nodeName },
  }
}

function statusOf(pod: StaticPod, nodeIp: string): Record<string, unknown> {
  const runs = pod.process === undefined || runningPid(pod.process) !== undefined
  const conditions = [
    'PodReadyToStartContainers',
    'Initialized',
    'Ready',
    'ContainersReady',
    'PodScheduled',
  ].map((type) => ({
    type,
    status: runs || type === 'Initialized' ? 'True' : 'False',
    lastTransitionTime: pod.startedAt,
  }))
  return {
    phase: 'Running',
    hostIP: nodeIp,
    podIP: nodeIp,
    podIPs: [{ ip: nodeIp }],
    startTime: pod.startedAt,
    conditions,
    containerStatuses: pod.manifest.spec.containers.map(({ name, image }) => ({
      name,
      image,
      imageID: image,
      containerID: `containerd://${createHash('sha256').update(`${name}${pod.restarts}`).digest('hex')}`,
      ready: runs,
      started: runs,
      restartCount: pod.restarts,
      state: { running: { startedAt: pod.startedAt } },
    })),
  }
}
