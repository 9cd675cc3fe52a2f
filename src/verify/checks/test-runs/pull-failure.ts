import type { TestProgress } from './test-run-scripts.ts'

type Pod = Pick<TestProgress, 'phase' | 'reason' | 'lines'>

// The image of the conformance tests has 900 MB.
export const PENDING_SECONDS = 300
// After this time the kubelet has tried to pull the image four times.
const PULL_FAILS_SECONDS = 120
// After this time the kubelet has tried three times. The first answer may come from a mirror's fallback, while the mirror starts.
const REFUSED_SECONDS = 30

/** Errors that a retry won't fix: DNS finds no such domain, or the registry has no such image or denies access. */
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

/** Appends containerd's cause to the pod's reason, if its image can't be pulled. */
export function withPullCause<Some extends Pod>(pod: Some): Some {
  const cause = isPulling(pod) && causeOf(pod)
  return cause ? { ...pod, reason: `${pod.reason}: ${cause}` } : pod
}
