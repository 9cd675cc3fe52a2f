import { setMaxListeners } from 'node:events'

// Node.js 20 garbage-collects an AbortSignal.timeout that only AbortSignal.any refers to, so that it never fires.
const sources = new WeakMap<AbortSignal, readonly AbortSignal[]>()

/** A signal that is aborted as soon as one of `signals` is. Every wait listens to it, and Node would report more than ten listeners as a memory leak. */
export function anySignal(...signals: readonly AbortSignal[]): AbortSignal {
  const signal = AbortSignal.any([...signals])
  setMaxListeners(0, signal)
  sources.set(signal, signals)
  return signal
}
