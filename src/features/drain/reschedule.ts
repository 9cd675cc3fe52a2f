import { createOccupancy, type Placed, type Rival } from './occupancy.ts'
import type { KubeNode, Placement, PodTerm, ScheduledPod } from './placement.ts'
import { matchesNodeTerms, selectsNode, selectsPod, tolerates } from './selectors.ts'

/** What rules out the last nodes for a pod. `replicas`: each of them has a pod of the same workload, which it may not run beside. */
export type Mismatch = 'volume' | 'no-node' | 'selector' | 'taint' | 'replicas' | 'affinity' | 'room'

/**
 * Gives each of the `moving` pods one of the nodes that are not `leaving`, by the hard constraints of Kubernetes' scheduler. Topology spread
 * constraints and preemption are left out.
 * @returns the pods that get no node, each with the reason
 */
export function reschedule(
  { nodes, pods, volumes }: Placement,
  moving: readonly ScheduledPod[],
  leaving: readonly string[],
): Map<ScheduledPod, Mismatch> {
  const staying = new Map(nodes.filter(({ name }) => !leaving.includes(name)).map((one) => [one.name, one]))
  const occupancy = createOccupancy()
  for (const pod of pods) {
    const node = staying.get(pod.node)
    if (node) occupancy.place(pod, node)
  }

  const candidates = [...staying.values()]
  const unplaced = new Map<ScheduledPod, Mismatch>()
  for (const pod of moving.toSorted(hardestFirst)) {
    const own = volumes.filter(({ claim }) => pod.claims.includes(claim))
    const rivals = occupancy.rivalsOf(pod)
    const found = narrow(candidates, [
      ['volume', (node) => own.every(({ nodeTerms }) => matchesNodeTerms(node, nodeTerms))],
      ['no-node', (node) => node.ready && !node.cordoned],
      ['selector', (node) => selectsNode(pod, node)],
      ['taint', (node) => node.taints.every((taint) => tolerates(pod, taint))],
      ['replicas', avoids(rivals.filter((rival) => rival.pod.workload === pod.workload))],
      ['affinity', avoids(rivals)],
      ...pod.affinity.map(
        (term): PlacementRule => ['affinity', attractedBy(pod, term, occupancy.selectedBy(pod, term))],
      ),
      ['room', (node) => hasRoom(node, occupancy.requestedOn(node), pod)],
    ])
    if (typeof found === 'string') unplaced.set(pod, found)
    else occupancy.place(pod, found)
  }
  return unplaced
}

type PlacementRule = readonly [Mismatch, (node: KubeNode) => boolean]

/** The first node that meets all rules, or the rule that leaves none. */
function narrow(nodes: readonly KubeNode[], rules: readonly PlacementRule[]): KubeNode | Mismatch {
  const first = nodes.find((node) => rules.every(([, isMet]) => isMet(node)))
  if (first) return first
  let left = nodes
  for (const [mismatch, isMet] of rules) {
    if (!left.length) break
    left = left.filter(isMet)
    if (!left.length) return mismatch
  }
  return 'no-node'
}

/** Large pods before small ones, and a pod after those that it has to be near. */
const hardestFirst = (a: ScheduledPod, b: ScheduledPod): number =>
  a.affinity.length - b.affinity.length ||
  (b.requests['cpu'] ?? 0) - (a.requests['cpu'] ?? 0) ||
  (b.requests['memory'] ?? 0) - (a.requests['memory'] ?? 0)

const isTogether = (one: KubeNode, other: KubeNode, key: string): boolean =>
  one.labels[key] !== undefined && one.labels[key] === other.labels[key]

/** Whether a node shares no topology with any of the rivals. */
function avoids(rivals: readonly Rival[]): PlacementRule[1] {
  const taken = new Map<string, Set<string | undefined>>()
  for (const { node, key } of rivals)
    taken.set(key, (taken.get(key) ?? new Set<string | undefined>()).add(node.labels[key]))
  const domains = [...taken]
  return ({ labels }) =>
    !domains.some(([key, values]) => labels[key] !== undefined && values.has(labels[key]))
}

/** The first of several pods that want to be near each other may go anywhere. */
function attractedBy(pod: ScheduledPod, term: PodTerm, partners: readonly Placed[]): PlacementRule[1] {
  if (!partners.length) return () => selectsPod(pod, term, pod)
  return (node) => partners.some((one) => isTogether(node, one.node, term.topologyKey))
}

// Sums of thousandths of a core are not exact.
const ROUNDING = 1e-6

const hasRoom = (
  node: KubeNode,
  requested: Readonly<Record<string, number>> | undefined,
  pod: ScheduledPod,
): boolean =>
  node.isPlanned ||
  Object.entries(pod.requests).every(
    ([resource, amount]) =>
      !amount || (requested?.[resource] ?? 0) + amount <= (node.allocatable[resource] ?? 0) + ROUNDING,
  )
