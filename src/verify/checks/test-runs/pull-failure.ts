import type { TestProgress } from './test-run-scripts.ts'

type Pod = Pick<TestProgress, 'phase' | 'reason' | 'lines'>

// The image of the conformance tests has 900 MB.
export const PENDING_SECONDS = 300
// By then the kubelet has tried it four times.
const PULL_FAILS_SECONDS = 120
// By then it has tried it three times. The first answer may be of a mirror's fallback, while the mirror starts.
const REFUSED_SECONDS = 30

/** Answers that stay the same: of the DNS for a missing domain, and of a registry for a missing image or missing rights. */
const FINAL = /: no such host|: not found|pull access denied/

/** containerd's reason why an image can't be pulled, which the kubelet repeats in the pod's state; undefined if it is not there. */
const causeOf = ({ lines }: Pod): string | undefined =>
  lines.map((line) => /failed to resolve reference "[^"]*": (.*)/.exec(line)?.[1]).find(Boolean)

const isPulling = ({ phase, reason }: Pod) => phase === 'Pending' && /ImagePull/.test(reason)

/** How long a pod may stay pending, in seconds. */
export function longestPending(pod: Pod): number {
  if (!isPulling(pod)) return PENDING_SECONDS
  return FINAL.test(causeOf(pod) ?? '') ? REFUSED_SECONDS : PULL_FAILS_SECONDS
}

/** Adds to the reason why the image can't be pulled. */
export function withPullCause<Some extends Pod>(pod: Some): Some {
  const cause = isPulling(pod) && causeOf(pod)
  return cause ? { ...pod, reason: `${pod.reason}: ${cause}` } : pod
}
