import type {
  KubeNode,
  LabelSelector,
  NodeTerm,
  PodTerm,
  Requirement,
  ScheduledPod,
  Taint,
} from './placement.ts'

// Matches selectors in the same way as k8s.io/apimachinery/pkg/labels and k8s.io/component-helpers/scheduling/corev1.

type Labels = Readonly<Record<string, string>>

function meets(labels: Labels, { key, operator, values }: Requirement): boolean {
  const value = labels[key]
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist'
  if (operator === 'In') return values.includes(value)
  if (operator === 'NotIn') return !values.includes(value)
  if (operator === 'Gt') return Number(value) > Number(values[0])
  if (operator === 'Lt') return Number(value) < Number(values[0])
  return operator === 'Exists'
}

/** Without a selector nothing matches, and with an empty one everything. */
export const matchesLabels = (
  labels: Labels,
  selector: LabelSelector | undefined,
  labelOf = (key: string) => key,
): boolean =>
  selector !== undefined &&
  Object.entries(selector.matchLabels).every(([key, value]) => labels[labelOf(key)] === value) &&
  selector.matchExpressions.every((one) => meets(labels, { ...one, key: labelOf(one.key) }))

/** Labels that a node only gets when it runs, and that may have any value. */
const SET_LATER = /(^|\/)(arch|os|instance-type|zone|region)$/

const nodeMeets = (node: KubeNode, one: Requirement): boolean =>
  (node.isPlanned && !(one.key in node.labels) && SET_LATER.test(one.key)) || meets(node.labels, one)

/** Whether a node meets one of the terms, if there are any. */
export const matchesNodeTerms = (node: KubeNode, terms: readonly NodeTerm[]): boolean =>
  !terms.length ||
  terms.some(
    ({ matchExpressions, matchFields }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchExpressions.every((one) => nodeMeets(node, one)) &&
      matchFields.every((one) => meets({ 'metadata.name': node.name }, one)),
  )

/** Whether a node meets a pod's node selector and required node affinity. */
export const selectsNode = ({ nodeSelector, nodeTerms }: ScheduledPod, node: KubeNode): boolean =>
  Object.entries(nodeSelector).every(([key, value]) =>
    nodeMeets(node, { key, operator: 'In', values: [value] }),
  ) && matchesNodeTerms(node, nodeTerms)

/** Whether a term of `owner` selects `other`. The labels of namespaces are not read, so a selector for them stands for all. */
export const selectsPod = (owner: ScheduledPod, term: PodTerm, other: ScheduledPod): boolean =>
  (term.namespaceSelector !== undefined ||
    (term.namespaces.length
      ? term.namespaces.includes(other.namespace)
      : owner.namespace === other.namespace)) &&
  matchesLabels(other.labels, term.labelSelector)

export const CORDON: Taint = { key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' }

export const tolerates = ({ tolerations }: ScheduledPod, taint: Taint): boolean =>
  taint.effect === 'PreferNoSchedule' ||
  tolerations.some(
    ({ key, operator, value, effect }) =>
      (!effect || effect === taint.effect) &&
      (!key || key === taint.key) &&
      (operator === 'Exists' || value === taint.value),
  )
