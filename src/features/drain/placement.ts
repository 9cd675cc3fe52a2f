import * as z from 'zod'

// What read-placement.py returns. It leaves out what is empty. Selectors, terms, taints and tolerations are those of Kubernetes' API.

const list = <Item extends z.ZodType>(item: Item) => z.array(item).default([])
const text = z.string().default('')
const labels = z.record(z.string(), z.string()).default({})
/** By resource: cores, bytes or a count. */
const amounts = z.record(z.string(), z.number()).default({})

const requirement = z.object({ key: z.string(), operator: z.string(), values: list(z.string()) })
const labelSelector = z.object({ matchLabels: labels, matchExpressions: list(requirement) })
const nodeTerm = z.object({ matchExpressions: list(requirement), matchFields: list(requirement) })
const podTerm = z.object({
  labelSelector: labelSelector.optional(),
  namespaces: list(z.string()),
  namespaceSelector: labelSelector.optional(),
  topologyKey: z.string(),
})
const taint = z.object({ key: z.string(), value: text, effect: z.string() })

const node = z.object({
  name: z.string(),
  createdAt: text,
  ready: z.boolean(),
  cordoned: z.boolean().default(false),
  labels,
  taints: list(taint),
  allocatable: amounts,
})

/** A pod that has not ended, and is not terminating. */
const pod = z.object({
  /** `Deployment shop/web`. The kind is `Pod` without a controller, and `Node` for a static pod. */
  workload: z.string(),
  namespace: z.string(),
  /** Empty until it is scheduled. */
  node: text,
  ready: z.boolean().default(false),
  /** Why it does not start; empty if it runs or is starting. */
  failure: text,
  /** Whether it is meant to end by itself, as the pod of a Job is. */
  ends: z.boolean().default(false),
  labels,
  nodeSelector: labels,
  /** The three affinities below have only their required terms. */
  nodeTerms: list(nodeTerm),
  affinity: list(podTerm),
  antiAffinity: list(podTerm),
  tolerations: list(z.object({ key: text, operator: text, value: text, effect: text })),
  /** `8080/TCP` */
  hostPorts: list(z.string()),
  /** `shop/data` */
  claims: list(z.string()),
  requests: amounts,
})

/** A PersistentVolume that has data, and that only some nodes can use. */
const volume = z.object({
  name: z.string(),
  createdAt: text,
  /** `shop/data`; empty if the volume was retained after its claim was deleted. */
  claim: text,
  /** Its directory on the node; empty if a driver provides it. */
  path: text,
  nodeTerms: list(nodeTerm),
})

const countOrPercent = z.union([z.number(), z.string()]).optional()
const budget = z.object({
  name: z.string(),
  namespace: z.string(),
  selector: labelSelector.optional(),
  minAvailable: countOrPercent,
  maxUnavailable: countOrPercent,
})

export const placementSchema = z.object({
  nodes: list(node),
  pods: list(pod),
  volumes: list(volume),
  budgets: list(budget),
  /** How many pods each Deployment, StatefulSet and DaemonSet should have, by `workload`. */
  replicas: z.record(z.string(), z.number()).default({}),
})

/** Where the pods and volumes of a cluster are, and what limits where they can be. */
export type Placement = z.output<typeof placementSchema>
export type KubeNode = z.output<typeof node> & {
  /** Its machine is not launched yet, so its size and the labels that Kubernetes sets are unknown. */
  readonly isPlanned?: boolean
}
export type ScheduledPod = z.output<typeof pod>
export type Volume = z.output<typeof volume>
export type DisruptionBudget = z.output<typeof budget>
export type Taint = z.output<typeof taint>
export type Requirement = z.output<typeof requirement>
export type LabelSelector = z.output<typeof labelSelector>
export type NodeTerm = z.output<typeof nodeTerm>
export type PodTerm = z.output<typeof podTerm>

/** The placement of a cluster whose API can't be queried. */
export const UNKNOWN_PLACEMENT: Placement = { nodes: [], pods: [], volumes: [], budgets: [], replicas: {} }

/** A label of the Nodes that a drain of ours has cordoned. */
export const CORDON_MARK = 'rke2-action/cordoned'

const isOfKind = ({ workload }: ScheduledPod, kind: string) => workload.startsWith(`${kind} `)

export const isStatic = (one: ScheduledPod): boolean => isOfKind(one, 'Node')

/** Whether nothing starts it again after an eviction. */
export const isUnmanaged = (one: ScheduledPod): boolean => isOfKind(one, 'Pod')

/** Whether a drain evicts it. */
export const isEvicted = (one: ScheduledPod): boolean => !isStatic(one) && !isOfKind(one, 'DaemonSet')

/** The Node of a machine. One that is not registered is not Ready. */
export const nodeNamed = ({ nodes }: Placement, name: string): KubeNode =>
  nodes.find((one) => one.name === name) ??
  node.parse({ name, ready: false, labels: { 'kubernetes.io/hostname': name } })

/** Kubernetes, RKE2's cloud provider and Cilium remove these taints from a new node. */
const STARTING = /\/(not-ready|uninitialized|agent-not-ready|network-unavailable)$/

export const isStarting = ({ ready, taints }: KubeNode): boolean =>
  !ready || taints.some(({ key }) => STARTING.test(key))
