import { current } from './current.ts'

function schedule(milliseconds: number, fire: () => void): () => void {
  const { running } = current
  return running.hasEnded ? () => {} : running.time.after(milliseconds, fire, running)
}

const timer =
  (repeats: boolean) =>
  (work: (...args: unknown[]) => void, milliseconds = 0, ...args: unknown[]) => {
    const fire = () => {
      if (repeats) handle.cancel = schedule(milliseconds, fire)
      work(...args)
    }
    const handle = { cancel: schedule(milliseconds, fire), ref: () => handle, unref: () => handle }
    return handle
  }

const clear = (handle?: { cancel?: () => void }) => handle?.cancel?.()

const now = () => current.running?.time.now() ?? 0

/** The program's `process`. Packages are loaded before one runs. */
export const simulatedProcess = new Proxy({} as NodeJS.Process, {
  get: (_, name) => (current.running?.process ?? process)[name],
  set: (_, name, value) => Reflect.set(current.running.process, name, value),
  has: (_, name) => name in process,
})

function timeout(milliseconds: number): AbortSignal {
  const controller = new AbortController()
  schedule(milliseconds, () => controller.abort(new DOMException('The operation timed out', 'TimeoutError')))
  return controller.signal
}

/** The globals that differ in a simulated process. */
export const globals = {
  process: simulatedProcess,
  setTimeout: timer(false),
  setInterval: timer(true),
  clearTimeout: clear,
  clearInterval: clear,
  performance: { now },
  Date: new Proxy(Date, {
    construct: (real, args) => Reflect.construct(real, args.length ? args : [now()]),
    get: (real, name) => (name === 'now' ? now : real[name]),
  }),
  // The program prints no codes, so tests take them from the errors themselves.
  Error: new Proxy(Error, {
    construct(real, args, subclass) {
      const error = Reflect.construct(real, args, subclass)
      if (subclass.prototype !== real.prototype) current.running?.errors.push(error)
      return error
    },
  }),
  AbortSignal: new Proxy(AbortSignal, { get: (real, name) => (name === 'timeout' ? timeout : real[name]) }),
  fetch: () => Promise.reject(new Error('a simulated process has no fetch')),
}
