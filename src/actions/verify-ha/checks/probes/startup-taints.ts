import type {
  LabelsAndTaints,
  RequestedLabelsAndTaints,
} from '../../../../settings/values/labels-and-taints.ts'
import { notRun } from '../verdict/check.ts'
import type { ClusterProbe } from './cluster-script.ts'

// Taints of nodes that are not ready for pods, by who removes them.

/** These taints are removed in every cluster: by Kubernetes' node lifecycle controller, the cloud controller manager and Cilium's operator. */
const ALWAYS_REMOVED = [
  /^node\.kubernetes\.io\/(not-ready|unreachable|network-unavailable|(memory|disk|pid)-pressure)$/,
  /^node\.cloudprovider\.kubernetes\.io\/uninitialized$/,
  /^node\.cilium\.io\/agent-not-ready$/,
]

/** These taints are removed by kubectl uncordon, or by add-ons such as ebs.csi.aws.com and autoscalers. That may happen only after the cluster was verified. */
const REMOVED_LATER = [
  /^node\.kubernetes\.io\/unschedulable$/,
  /\/agent-not-ready$/,
  /^(startup|ignore)-taint\.cluster-autoscaler\.kubernetes\.io\//,
  /^karpenter\.sh\/unregistered$/,
]

const keyOfTaint = (taint: string): string => taint.replace(/[=:].*/, '')

/** Whether the taint with this key is removed in every cluster once the node is ready. */
const isTemporaryTaint = (key: string): boolean => ALWAYS_REMOVED.some((known) => known.test(key))

/**
 * The taints that will not be removed.
 * @param taints each distinct set of taint keys that a node has, as in ClusterProbe
 */
export function permanentTaints(taints: readonly (readonly string[])[]): {
  readonly keys: readonly string[]
  /** Whether every node has one, so that pods without a toleration can't start. */
  readonly everywhere: boolean
} {
  const permanent = taints.map((keys) => keys.filter((key) => !isTemporaryTaint(key)))
  return {
    keys: [...new Set(permanent.flat())],
    everywhere: permanent.length > 0 && permanent.every((keys) => keys.length),
  }
}

/** How many nodes accept pods without a toleration, once they are ready. */
export const countOpenNodes = ({ taints, taintCounts }: Pick<ClusterProbe, 'taints' | 'taintCounts'>) =>
  taintCounts.reduce(
    (sum, count, at) => sum + (permanentTaints([taints[at] ?? []]).everywhere ? 0 : count),
    0,
  )

/** The verdict of a suite that has no node for its pods. It can't be given tolerations (kubernetes, GetReadySchedulableNodes in test/e2e/framework). */
export const untolerated = (keys: readonly string[]) =>
  notRun(
    `the tests need a node without taints, and every node has one: ${keys.join(', ')}`,
    'Add a node without taints.',
  )

const isStartupTaint = (taint: string, ciliumKey: unknown): boolean => {
  const key = keyOfTaint(taint)
  return key === ciliumKey || isTemporaryTaint(key) || REMOVED_LATER.some((known) => known.test(key))
}

/** Leaves out the taints that are removed once a node is ready: they must not be expected later. */
export function withoutStartupTaints(
  wanted: RequestedLabelsAndTaints,
  ciliumValues: Readonly<Record<string, unknown>>,
): RequestedLabelsAndTaints {
  const permanent = <Some extends LabelsAndTaints>(all: Some): Some => ({
    ...all,
    taints: all.taints.filter((taint) => !isStartupTaint(taint, ciliumValues['agentNotReadyTaintKey'])),
  })
  return {
    servers: permanent(wanted.servers),
    agents: permanent(wanted.agents),
    groups: wanted.groups.map(permanent),
  }
}
