import { isPullRefused } from '../../../../decisions/failures/pod-reasons.ts'
import { shorten } from '../../../../runtime/name-ranges.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import type { TestProgress } from './test-run-scripts.ts'

export type PullFailure = TestProgress['unpulled'][number]

// After this time the kubelet has tried three times. The first answer may come from a mirror's fallback, while the mirror starts.
const REFUSED_SECONDS = 30
// After this time the kubelet has tried four times.
const FAILING_SECONDS = 75
// A registry's short outage must not cost hours of tests. Most of them wait five minutes for a pod.
const UNDER_WAY_SECONDS = 240

/** How long the pulls of an image may fail, in seconds. @param isUnderWay whether a long run has finished tests */
export function longestFailing({ cause }: PullFailure, isUnderWay: boolean): number {
  if (isPullRefused(cause)) return REFUSED_SECONDS
  return isUnderWay ? UNDER_WAY_SECONDS : FAILING_SECONDS
}

export const PULL_REMEDY =
  'Check the nodes’ internet access, or name a mirror that has the image in registries.'

export const describePulls = (failures: readonly PullFailure[]): string =>
  `nodes can’t pull ${shorten(failures.map(({ image }) => image))}: ${failures[0]?.cause}`

/** A missing image says nothing about the cluster. */
export const notPulled = (failures: readonly PullFailure[], evidence: readonly string[]): Verdict =>
  fail('image-not-pulled', `could not run: ${describePulls(failures)}`, PULL_REMEDY, {
    evidence: [...failures.map(({ image, cause }) => `${image}: ${cause}`), ...evidence],
    undecided: true,
  })
