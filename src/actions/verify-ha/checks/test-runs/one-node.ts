import type { ClusterProbe } from '../probes/cluster-script.ts'
import { countOpenNodes } from '../probes/startup-taints.ts'
import type { Verdict } from '../verdict/check.ts'

/** Both suites put their pods only on nodes without taints. With one such node among several, a pass says nothing about the others. */
export function withOneNodeCaveat(
  verdict: Verdict,
  probe: Pick<ClusterProbe, 'taints' | 'taintCounts'>,
): Verdict {
  const nodes = probe.taintCounts.reduce((sum, count) => sum + count, 0)
  return verdict.status === 'pass' && nodes > 1 && countOpenNodes(probe) === 1
    ? {
        ...verdict,
        detail: `${verdict.detail}; only one node has no taint, so traffic between nodes is left to the connectivity check`,
      }
    : verdict
}
