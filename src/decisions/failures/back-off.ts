/** The kubelet waits at most five minutes before it starts a container or pulls an image again (kubernetes, pkg/kubelet/kubelet.go). */
export const BACK_OFF_SECONDS = 360

/**
 * Follows what one wait sees. The returned function gives what it has been given each time for longer than the kubelet's back-off. A repair
 * from before that time would have taken effect.
 */
export function watchLasting(): (seen: readonly string[], nowMs: number) => string[] {
  let firstSeen = new Map<string, number>()
  return (seen, nowMs) => {
    firstSeen = new Map(seen.map((one) => [one, firstSeen.get(one) ?? nowMs]))
    return [...firstSeen].flatMap(([one, since]) => (nowMs - since >= BACK_OFF_SECONDS * 1000 ? one : []))
  }
}
