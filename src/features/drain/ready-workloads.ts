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

/** A line for each workload that has fewer ready pods than before. One that was scaled down or deleted meanwhile needs only what it wants now. */
export function missingWorkloads(before: ReadyWorkloads, placement: Placement): string[] {
  const [now, existing] = [readyWorkloads(placement), countByWorkload(placement.pods)]
  return [...before].flatMap(([workload, count]) => {
    const needed = Math.min(count, placement.replicas[workload] ?? existing.get(workload) ?? 0)
    const ready = now.get(workload) ?? 0
    if (ready >= needed) return []
    const failure = placement.pods.find((pod) => pod.workload === workload && pod.failure)?.failure
    return [`${workload} has ${ready} of ${needed} pods ready${failure ? ` (${failure})` : ''}`]
  })
}
