import { setMaxListeners } from 'node:events'

/** A signal that is aborted as soon as one of `signals` is. Every wait listens to it, and Node would report more than ten listeners as a memory leak. */
export function anySignal(...signals: readonly AbortSignal[]): AbortSignal {
  const signal = AbortSignal.any([...signals])
  setMaxListeners(0, signal)
  return signal
}
