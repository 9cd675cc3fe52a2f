/** The clock is passed in, so that a test can wait for an hour in a millisecond. */
export interface Clock {
  /**
   * AWS's time, in milliseconds since the epoch. Until AWS's first answer it is this machine's, so it may jump then. For a duration
   * that may begin earlier, or in a process without AWS, use `steadyNow`.
   */
  now(): number
  /** A clock whose `now` never jumps needs none. */
  steady?(): number
  /** For how many milliseconds the run has waited for AWS so far. Only the clock of a context knows that. */
  outageMs?(): number
  /** The seconds until every wait must be over, because the run will be killed. Only the clock of a context knows that. */
  secondsLeft?(): number
  /** Resolves after `milliseconds`, or rejects at once when `signal` is aborted. */
  sleep(milliseconds: number, signal?: AbortSignal): Promise<void>
}

// Node.js fires a longer timer at once.
const LONGEST_TIMER_MS = 2 ** 31 - 1

/** Milliseconds since an arbitrary moment, for durations and deadlines. It never jumps. */
export const steadyNow = (clock: Clock): number => (clock.steady ?? clock.now)()

/**
 * Measures milliseconds, and errs on the long side. After a machine was suspended, only its own clock shows that until AWS's next answer.
 * A clock that is set forward looks the same.
 */
export function startStopwatch(clock: Clock): () => number {
  const [started, startedHere] = [clock.now(), Date.now()]
  return () => Math.max(clock.now() - started, Date.now() - startedHere)
}

const steady = () => Math.floor(performance.now())

let offset: number | undefined

/** From now on `systemClock` counts from this time, even if this machine's clock is changed. `undefined` goes back to that clock. */
export function setTime(time: number | undefined): void {
  offset = time === undefined ? undefined : time - steady()
}

export const systemClock: Clock & { steady(): number } = {
  now: () => (offset === undefined ? Date.now() : steady() + offset),
  steady,
  sleep: (milliseconds, signal) =>
    new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason as Error)
      const aborted = () => {
        clearTimeout(timer)
        reject(signal?.reason as Error)
      }
      const timer = setTimeout(
        () => {
          signal?.removeEventListener('abort', aborted)
          const rest = milliseconds - LONGEST_TIMER_MS
          resolve(rest > 0 ? systemClock.sleep(rest, signal) : undefined)
        },
        Math.min(milliseconds, LONGEST_TIMER_MS),
      )
      signal?.addEventListener('abort', aborted, { once: true })
    }),
}
