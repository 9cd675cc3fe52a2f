import type { KubeNode, PodTerm, ScheduledPod } from './placement.ts'
import { selectsPod } from './selectors.ts'

export interface Placed {
  readonly pod: ScheduledPod
  readonly node: KubeNode
}

/** A pod that rules out all nodes with its node's value of the label `key`. */
export type Rival = Placed & { readonly key: string }

const HOSTNAME = 'kubernetes.io/hostname'
const ANY_LABEL = ''

const labelsOf = ({ labels }: ScheduledPod): string[] => [
  ANY_LABEL,
  ...Object.entries(labels).map((pair) => pair.join('=')),
]

/** A label that all pods selected by the term have. */
function labelOf({ labelSelector }: PodTerm): string {
  const single = labelSelector?.matchExpressions.find(
    ({ operator, values }) => operator === 'In' && values.length === 1,
  )
  const pair =
    Object.entries(labelSelector?.matchLabels ?? {})[0] ?? (single && [single.key, single.values[0]])
  return pair?.join('=') ?? ANY_LABEL
}

function addTo<Item>(index: Map<string, Item[]>, key: string, item: Item): void {
  const items = index.get(key)
  if (items) items.push(item)
  else index.set(key, [item])
}

/** Which pods are on which nodes. Indexed, as comparing each of thousands of pods with each other takes too long. */
export function createOccupancy() {
  const byLabel = new Map<string, Placed[]>()
  const byPort = new Map<string, Placed[]>()
  const byAvoidedLabel = new Map<string, (Placed & { term: PodTerm })[]>()
  const requested = new Map<KubeNode, Record<string, number>>()

  function place(pod: ScheduledPod, node: KubeNode): void {
    const placed = { pod, node }
    for (const label of labelsOf(pod)) addTo(byLabel, label, placed)
    for (const port of pod.hostPorts) addTo(byPort, port, placed)
    for (const term of pod.antiAffinity) addTo(byAvoidedLabel, labelOf(term), { pod, node, term })
    const sums = requested.get(node) ?? {}
    for (const [resource, amount] of Object.entries(pod.requests))
      sums[resource] = (sums[resource] ?? 0) + amount
    requested.set(node, sums)
  }

  const selectedBy = (pod: ScheduledPod, term: PodTerm): Placed[] =>
    (byLabel.get(labelOf(term)) ?? []).filter((one) => selectsPod(pod, term, one.pod))

  /** Anti-affinity works in both directions. */
  const rivalsOf = (pod: ScheduledPod): Rival[] => [
    ...pod.antiAffinity.flatMap((term) =>
      selectedBy(pod, term).map((one) => ({ ...one, key: term.topologyKey })),
    ),
    ...labelsOf(pod)
      .flatMap((label) => byAvoidedLabel.get(label) ?? [])
      .filter((one) => selectsPod(one.pod, one.term, pod))
      .map((one) => ({ ...one, key: one.term.topologyKey })),
    ...pod.hostPorts.flatMap((port) => byPort.get(port) ?? []).map((one) => ({ ...one, key: HOSTNAME })),
  ]

  return { place, selectedBy, rivalsOf, requestedOn: (node: KubeNode) => requested.get(node) }
}
