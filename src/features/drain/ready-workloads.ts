import { watchLasting } from '../../decisions/failures/back-off.ts'
import { UNPULLED } from '../../decisions/failures/pod-reasons.ts'
import { isStatic, type Placement, type ScheduledPod } from './placement.ts'

/** How many pods are ready, by workload. */
export type ReadyWorkloads = ReadonlyMap<string, number>

function countByWorkload(pods: readonly ScheduledPod[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { workload } of pods) counts.set(workload, (counts.get(workload) ?? 0) + 1)
  return counts
}

/** The workloads that are meant to run on, and have ready pods. @param without pods that don't count, as they will not come back */
export function readyWorkloads(
  { nodes, pods }: Placement,
  without: readonly ScheduledPod[] = [],
): ReadyWorkloads {
  const ready = new Set(nodes.filter((node) => node.ready).map(({ name }) => name))
  return countByWorkload(
    pods.filter(
      (pod) => pod.ready && ready.has(pod.node) && !pod.ends && !isStatic(pod) && !without.includes(pod),
    ),
  )
}

/** The workloads that have fewer ready pods than before. One that was scaled down or deleted meanwhile needs only what it wants now. */
function findMissing(before: ReadyWorkloads, placement: Placement) {
  const [now, existing] = [readyWorkloads(placement), countByWorkload(placement.pods)]
  return [...before].flatMap(([workload, count]) => {
    const needed = Math.min(count, placement.replicas[workload] ?? existing.get(workload) ?? 0)
    const ready = now.get(workload) ?? 0
    if (ready >= needed) return []
    return { workload, ready, needed, pods: placement.pods.filter((pod) => pod.workload === workload) }
  })
}

/** A line for each workload that has fewer ready pods than before. */
export const missingWorkloads = (before: ReadyWorkloads, placement: Placement): string[] =>
  findMissing(before, placement).map(({ workload, ready, needed, pods }) => {
    const failure = pods.find((pod) => pod.failure)?.failure
    return `${workload} has ${ready} of ${needed} pods ready${failure ? ` (${failure})` : ''}`
  })

/**
 * Follows one wait, and tells when it is pointless: nothing has changed for longer than the kubelet's back-off, and every missing workload
 * still crashes or lacks its image. We can't read an application's errors, and it may crash until its database is back. So while one
 * workload is merely starting, all others get time.
 */
export function watchWorkloads(before: ReadyWorkloads): (placement: Placement, nowMs: number) => boolean {
  const findLasting = watchLasting()
  return (placement, nowMs) => {
    const missing = findMissing(before, placement).map(({ workload, ready, pods }) => ({
      state: { workload, ready, isUnpulled: pods.some(({ failure }) => UNPULLED.includes(failure)) },
      // This comes and goes with each attempt.
      isCrashed: pods.some(({ failure }) => failure === 'CrashLoopBackOff'),
    }))
    const [lasting] = findLasting([JSON.stringify(missing.map(({ state }) => state))], nowMs)
    return Boolean(lasting) && missing.every(({ state, isCrashed }) => isCrashed || state.isUnpulled)
  }
}
