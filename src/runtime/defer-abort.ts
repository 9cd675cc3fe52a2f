import { setMaxListeners } from 'node:events'

export interface DeferredAbort {
  readonly given: AbortSignal
  /** Aborted when `given` is, but not during `finish`. */
  readonly signal: AbortSignal
  /** Does work that must not stop in the middle. @param whenAborted called at once if the given signal is aborted meanwhile */
  finish<Result>(work: () => Promise<Result>, whenAborted: () => void): Promise<Result>
}

/** Lets work finish before it passes on that a run was cancelled. */
export function deferAbort(given: AbortSignal): DeferredAbort {
  const own = new AbortController()
  setMaxListeners(0, own.signal)
  let notice: (() => void) | undefined
  const pass = () => (notice ? notice() : own.abort(given.reason))
  if (given.aborted) pass()
  given.addEventListener('abort', pass, { once: true })
  return {
    given,
    signal: own.signal,
    async finish(work, whenAborted) {
      notice = whenAborted
      try {
        return await work()
      } finally {
        notice = undefined
        if (given.aborted) pass()
      }
    },
  }
}
