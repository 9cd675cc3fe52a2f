import { chartMinors } from '../../decisions/cilium/cilium-chart.ts'
import { KNOWN_RELEASES, numbersOf } from '../../decisions/rke2/rke2-releases.ts'

/** The last revision of patches that are suggested as an intermediate step; other patches get rke2r1. The etcd of v1.33.7+rke2r1 is too old for the next step. */
const REVISIONS: Readonly<Record<string, number>> = { 'v1.33.7': 3, 'v1.33.13': 2 }

/**
 * Why Cilium can't follow an upgrade of RKE2, and the release to choose instead. Cilium supports one minor at a time (cilium/cilium,
 * Documentation/operations/upgrade-warning.rst), and RKE2 changes that minor in patch releases. Undefined if the step is supported, or if
 * the Cilium of a release is not known well enough to tell.
 * @param to exact, or a minor for its newest patch
 */
export function ciliumBlocker(
  from: string,
  to: string,
): { why: string; via: string; isDowngrade: boolean } | undefined {
  const [[oldest, present], [wanted, newest]] = [chartMinors(from), chartMinors(to)]
  if (newest < oldest) {
    const why = `Cilium would be downgraded from 1.${oldest} to 1.${newest}`
    return { why, via: `v1.${numbersOf(to).minor}`, isDowngrade: true }
  }
  if (wanted <= present + 1) return undefined
  const why = `Cilium would go from 1.${present} to 1.${wanted}, but can only be upgraded one minor version at a time`
  const via = lastWith(present + 1, from) ?? lastWith(present + 1, to)
  return via ? { why, via, isDowngrade: false } : undefined
}

/** The last known release with this minor of Cilium, in the minor of RKE2 that `version` belongs to. */
function lastWith(cilium: number, version: string): string | undefined {
  const { minor = 0 } = numbersOf(version)
  const known = KNOWN_RELEASES[minor]
  if (known?.cilium[cilium] === undefined) return undefined
  const release = `v1.${minor}.${(known.cilium[cilium + 1] ?? known.newest + 1) - 1}`
  return `${release}+rke2r${REVISIONS[release] ?? 1}`
}
