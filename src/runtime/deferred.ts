export type Deferred<T> = PromiseWithResolvers<T>

/** `Promise.withResolvers`, for a promise whose rejection may go unhandled. */
export function deferred<T>(): Deferred<T> {
  const resolvers = Promise.withResolvers<T>()
  resolvers.promise.catch(() => undefined)
  return resolvers
}
