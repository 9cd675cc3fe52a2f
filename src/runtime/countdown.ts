import { type Clock, steadyNow } from './clock.ts'

// In an account that is always throttled, a wait must still end.
const MAX_EXTENSION_MS = 30 * 60_000

/**
 * A time limit that stands still while the run waits for AWS, so that an outage is not blamed on what the limit is for.
 * It never outlasts the run's own deadline.
 * @returns a function that gives the seconds that are left, 0 at the end
 */
export function countdown(clock: Clock, seconds: number): () => number {
  const deadline = steadyNow(clock) + seconds * 1000
  const before = clock.outageMs?.() ?? 0
  return () => {
    const extension = seconds > 0 ? Math.min((clock.outageMs?.() ?? 0) - before, MAX_EXTENSION_MS) : 0
    const own = Math.max(0, deadline + extension - steadyNow(clock)) / 1000
    return Math.min(own, clock.secondsLeft?.() ?? own)
  }
}

/** Resolves at the end of a `countdown`, or rejects when `signal` is aborted. */
export async function awaitCountdown(clock: Clock, seconds: number, signal: AbortSignal): Promise<void> {
  const secondsLeft = countdown(clock, seconds)
  await clock.sleep(secondsLeft() * 1000, signal)
  while (secondsLeft() > 0) await clock.sleep(Math.max(secondsLeft(), 1) * 1000, signal)
}
