import { pluralize } from '../../runtime/pluralize.ts'
import {
  type DisruptionBudget,
  isEvicted,
  isUnmanaged,
  nodeNamed,
  type Placement,
  type ScheduledPod,
} from './placement.ts'
import { type Mismatch, reschedule } from './reschedule.ts'
import { matchesLabels } from './selectors.ts'

/** `failing`: its last ready pods would be evicted, while another one does not start. */
export type EvictionCause = Mismatch | 'unmanaged' | 'failing' | 'budget'

/** Why a drain would harm a workload, or never end. */
export interface EvictionObstacle {
  readonly workload: string
  readonly isSystem: boolean
  readonly cause: EvictionCause
  /** The pods that would not be ready again; none for a budget. */
  readonly pods: readonly ScheduledPod[]
  /** A sentence that names the workload. */
  readonly text: string
}

/**
 * The obstacles to draining these nodes together. Pods on a node that is not Ready are no obstacle: they serve nobody.
 * @param mayStay whether a pod needs no other node
 */
export function findObstacles(
  placement: Placement,
  leaving: readonly string[],
  mayStay: (pod: ScheduledPod) => boolean = () => false,
): EvictionObstacle[] {
  const drained = leaving.filter((name) => nodeNamed(placement, name).ready)
  const evicted = placement.pods.filter((pod) => drained.includes(pod.node) && isEvicted(pod))
  const moving = evicted.filter((pod) => !isUnmanaged(pod) && !mayStay(pod))
  const unplaced = reschedule(placement, moving, leaving)
  const failures = failuresOfLast(placement, moving)
  const obstacles = new Map<string, EvictionObstacle>()
  for (const pod of evicted) {
    const { workload } = pod
    const failure = failures.get(workload)
    const cause = isUnmanaged(pod) ? 'unmanaged' : (unplaced.get(pod) ?? (failure && 'failing'))
    if (!cause) continue
    const key = `${workload} ${cause}`
    const pods = [...(obstacles.get(key)?.pods ?? []), pod]
    const isSystem = pods.some(({ namespace }) => namespace === 'kube-system')
    obstacles.set(key, {
      workload,
      isSystem,
      cause,
      pods,
      text: `${workload} ${explain(cause, pods, failure)}`,
    })
  }
  return [...obstacles.values(), ...blockingBudgets(placement, evicted, unplaced)]
}

function explain(
  cause: Exclude<EvictionCause, 'budget'>,
  pods: readonly ScheduledPod[],
  failure = '',
): string {
  const claims = [...new Set(pods.flatMap((pod) => pod.claims))].slice(0, 3)
  return {
    volume: `needs ${claims.join(', ')}, which no other node can mount`,
    'no-node': 'has no other Ready, uncordoned node to move to',
    selector: 'has a node selector or affinity that no other node matches',
    taint: 'does not tolerate the taints of any other node',
    replicas: 'allows only one replica per node or zone, and no other node or zone is free',
    affinity: 'has a pod affinity or host ports that no other node satisfies',
    room: `has ${pluralize(pods.length, 'pod')} whose resource requests fit on no other node`,
    unmanaged: 'has no controller to recreate it',
    failing: `would lose its last ready pod while another pod is failing to start (${failure})`,
  }[cause]
}

/** By workload, why a pod of it does not start, if all of its ready pods are moving: their replacements would probably fail too. */
function failuresOfLast({ pods }: Placement, moving: readonly ScheduledPod[]): Map<string, string> {
  const moves = new Set(moving)
  const lastOnes = new Set(moving.filter(({ ready, ends }) => ready && !ends).map(({ workload }) => workload))
  for (const pod of pods) if (pod.ready && !moves.has(pod)) lastOnes.delete(pod.workload)
  return new Map(
    pods
      .filter(({ workload, node, failure }) => node && failure && lastOnes.has(workload))
      .map(({ workload, failure }) => [workload, failure]),
  )
}

/** The budgets that would not let the last of these pods go, however long a drain waits. */
function blockingBudgets(
  { budgets, pods }: Placement,
  evicted: readonly ScheduledPod[],
  unplaced: ReadonlyMap<ScheduledPod, Mismatch>,
): EvictionObstacle[] {
  const covers = ({ namespace, selector }: DisruptionBudget, pod: ScheduledPod) =>
    pod.namespace === namespace && matchesLabels(pod.labels, selector)
  return budgets.flatMap((budget) => {
    const guarded = evicted.find((pod) => pod.ready && covers(budget, pod))
    if (!guarded) return []
    const covered = pods.filter((pod) => covers(budget, pod))
    const working = covered.filter(({ failure }) => !failure)
    const lost = working.filter((pod) => unplaced.has(pod)).length
    const needed = neededBy(budget, covered.length)
    // Even a pod that finds a place is missing for a while.
    const left = working.length - Math.max(1, lost)
    // The API server evicts no pod that has two budgets.
    const other = budgets.find((one) => one !== budget && covers(one, guarded))
    if (left >= needed && !other) return []
    const why = other
      ? `covers the same pods as ${other.name}`
      : `needs ${pluralize(needed, 'ready pod')}, and a drain would leave ${Math.max(0, left)}`
    const text = `the PodDisruptionBudget ${budget.namespace}/${budget.name} of ${guarded.workload} ${why}`
    const isSystem = budget.namespace === 'kube-system'
    return [{ workload: guarded.workload, isSystem, cause: 'budget' as const, pods: [], text }]
  })
}

/** How many ready pods a budget needs. Follows getExpectedPodCount of Kubernetes' disruption controller, which rounds percentages up. */
function neededBy({ minAvailable = 0, maxUnavailable }: DisruptionBudget, expected: number): number {
  const count = (value: number | string) =>
    typeof value === 'number' ? value : Math.ceil((Number.parseInt(value, 10) * expected) / 100)
  return maxUnavailable === undefined ? count(minAvailable) : Math.max(0, expected - count(maxUnavailable))
}
