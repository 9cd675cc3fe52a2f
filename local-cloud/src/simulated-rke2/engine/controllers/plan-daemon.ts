import type { DaemonSet, NodeObject, Pod, PodSpec, Toleration } from '../kubernetes.ts'
import { allowsNode } from '../scheduling/node-affinity.ts'
import { untolerated } from '../scheduling/tolerations.ts'
import { absolute, isActive, isReady, podFrom, templateHash } from './pods.ts'

const HASH = 'controller-revision-hash'

const exists = (key: string, effect: string): Toleration => ({
  key: `node.kubernetes.io/${key}`,
  operator: 'Exists',
  effect,
})

/** Tolerations of all DaemonSet pods (AddOrUpdateDaemonPodTolerations). */
const DAEMON_TOLERATIONS = [
  exists('not-ready', 'NoExecute'),
  exists('unreachable', 'NoExecute'),
  exists('disk-pressure', 'NoSchedule'),
  exists('memory-pressure', 'NoSchedule'),
  exists('pid-pressure', 'NoSchedule'),
  exists('unschedulable', 'NoSchedule'),
]

function daemonTolerations({ tolerations = [], hostNetwork }: PodSpec): Toleration[] {
  const added = hostNetwork
    ? [...DAEMON_TOLERATIONS, exists('network-unavailable', 'NoSchedule')]
    : DAEMON_TOLERATIONS
  const missing = added.filter(
    (one) =>
      !tolerations.some(
        (given) => given.key === one.key && given.effect === one.effect && given.operator === 'Exists',
      ),
  )
  return [...tolerations, ...missing]
}

/** Whether a DaemonSet pod should be started on a node, and whether a running one may stay. */
function daemonBelongs({ spec }: DaemonSet, node: NodeObject): { run: boolean; stay: boolean } {
  const podSpec = spec.template.spec
  if (!allowsNode(podSpec, node)) return { run: false, stay: false }
  const tolerations = daemonTolerations(podSpec)
  const { taints } = node.spec ?? {}
  return {
    run: !untolerated(tolerations, taints, ['NoSchedule', 'NoExecute']),
    stay: !untolerated(tolerations, taints, ['NoExecute']),
  }
}

/** The pod of a DaemonSet for one node, selected by node affinity and placed by the scheduler. */
export function daemonPod(set: DaemonSet, node: string): Pod {
  const pod = podFrom(set.spec.template, set, { [HASH]: templateHash(set.spec.template) })
  const terms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }]
  const { affinity } = pod.spec
  return {
    ...pod,
    spec: {
      ...pod.spec,
      tolerations: daemonTolerations(pod.spec),
      affinity: {
        ...affinity,
        nodeAffinity: {
          ...affinity?.nodeAffinity,
          requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms },
        },
      },
    },
  }
}

/** The node of a DaemonSet pod: the assigned one, or the one in its affinity. */
const nodeOf = ({ spec }: Pod): string | undefined =>
  spec.nodeName ??
  spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0]
    ?.matchFields?.[0]?.values?.[0]

export interface DaemonPlan {
  create: string[]
  remove: Pod[]
}

/** Finds nodes without a pod, and pods to delete: misplaced, failed and duplicate ones, and outdated ones as the update strategy allows. */
export function planDaemon(set: DaemonSet, nodes: readonly NodeObject[], pods: readonly Pod[]): DaemonPlan {
  const plan: DaemonPlan = { create: [], remove: [] }
  const known = new Set(nodes.map(({ metadata }) => metadata.name))
  for (const node of nodes) {
    const { name } = node.metadata
    const here = pods.filter((pod) => nodeOf(pod) === name)
    const { run, stay } = daemonBelongs(set, node)
    const living = here.filter(isActive)
    plan.remove.push(
      ...here.filter(({ status, metadata }) => status?.phase === 'Failed' && !metadata.deletionTimestamp),
    )
    if (
      run &&
      here.every(({ status, metadata }) => status?.phase === 'Failed' && !metadata.deletionTimestamp)
    )
      plan.create.push(name)
    plan.remove.push(...(stay ? living.slice(1) : living))
  }
  plan.remove.push(...pods.filter((pod) => isActive(pod) && !known.has(nodeOf(pod) ?? '')))
  plan.remove.push(...outdated(set, nodes, pods, plan.remove))
  return plan
}

function outdated(
  set: DaemonSet,
  nodes: readonly NodeObject[],
  pods: readonly Pod[],
  leaving: readonly Pod[],
): Pod[] {
  const { updateStrategy, template } = set.spec
  const places = nodes.filter((node) => daemonBelongs(set, node).run).map(({ metadata }) => metadata.name)
  const most = Math.max(
    1,
    absolute(updateStrategy?.rollingUpdate?.maxUnavailable ?? 1, places.length, Math.ceil),
  )
  const hash = templateHash(template)
  const staying = pods.filter((pod) => isActive(pod) && !leaving.includes(pod))
  const old = staying.filter(({ metadata }) => metadata.labels?.[HASH] !== hash)
  // Old pods that are not ready can be replaced at any time.
  const idle = old.filter((pod) => !isReady(pod))
  const missing = places.filter(
    (place) => !staying.some((pod) => nodeOf(pod) === place && (isReady(pod) || idle.includes(pod))),
  )
  const budget = Math.max(0, most - missing.length - idle.length)
  return [...idle, ...old.filter(isReady).slice(0, budget)]
}

export function daemonStatus(set: DaemonSet, nodes: readonly NodeObject[], pods: readonly Pod[]) {
  const hash = templateHash(set.spec.template)
  const belongs = new Set(
    nodes.filter((node) => daemonBelongs(set, node).run).map(({ metadata }) => metadata.name),
  )
  const placed = pods.filter(isActive).filter(({ spec }) => spec.nodeName)
  const right = placed.filter(({ spec }) => belongs.has(spec.nodeName ?? ''))
  const ready = right.filter(isReady).length
  const missing = belongs.size - ready
  return {
    currentNumberScheduled: right.length,
    numberMisscheduled: placed.length - right.length,
    desiredNumberScheduled: belongs.size,
    numberReady: ready,
    observedGeneration: set.metadata.generation,
    updatedNumberScheduled: right.filter(({ metadata }) => metadata.labels?.[HASH] === hash).length,
    ...(ready > 0 && { numberAvailable: ready }),
    ...(missing > 0 && { numberUnavailable: missing }),
  }
}
