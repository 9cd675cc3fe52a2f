export interface Deferred<T> {
  readonly promise: Promise<T>
  resolve(value: T): void
  reject(error: unknown): void
}

/** A promise with its resolve and reject functions (`Promise.withResolvers` needs Node 22). An unhandled rejection is ignored. */
export function deferred<T>(): Deferred<T> {
  let functions: Omit<Deferred<T>, 'promise'> | undefined
  const promise = new Promise<T>((resolve, reject) => {
    functions = { resolve, reject }
  })
  promise.catch(() => undefined)
  return { promise, ...(functions as Omit<Deferred<T>, 'promise'>) }
}
