/** Calls `fire` after that much virtual time. @returns what cancels it */
type Schedule = (milliseconds: number, fire: () => void) => () => void

/** Node's timers, in virtual time. */
export function virtualTimers(schedule: Schedule) {
  const timer =
    (repeats: boolean) =>
    (work: (...args: unknown[]) => void, milliseconds = 0, ...args: unknown[]) => {
      const fire = () => {
        if (repeats) handle.close = schedule(milliseconds, fire)
        work(...args)
      }
      const handle = { close: schedule(milliseconds, fire), ref: () => handle, unref: () => handle }
      return handle
    }

  // A real timer has `close` too.
  const clear = (handle?: { close?: () => void }) => void handle?.close?.()

  function timeout(milliseconds: number): AbortSignal {
    const controller = new AbortController()
    schedule(milliseconds, () =>
      controller.abort(new DOMException('The operation timed out', 'TimeoutError')),
    )
    return controller.signal
  }

  return {
    setTimeout: timer(false),
    setInterval: timer(true),
    clearTimeout: clear,
    clearInterval: clear,
    AbortSignal: new Proxy(AbortSignal, { get: (real, name) => (name === 'timeout' ? timeout : real[name]) }),
  }
}

/** A `Math.random` that always gives the same numbers, for the pauses of the SDK's retries. It is Park and Miller's. */
export function seededRandom(): () => number {
  let state = 123_456_789
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}
