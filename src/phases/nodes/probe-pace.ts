// A probe waits on the node itself, which costs no API calls; then another Run Command is sent.
const PROBE_SECONDS = 20
// Probes are shorter while something is crashing, so that its next crash is seen soon.
const CRASH_PROBE_SECONDS = 5

/** How long the next probe may take, so that the last one ends at the deadline. */
export const secondsToProbe = (secondsLeft: number, troubles: readonly unknown[] = []) =>
  Math.min(troubles.length ? CRASH_PROBE_SECONDS : PROBE_SECONDS, Math.ceil(secondsLeft))
