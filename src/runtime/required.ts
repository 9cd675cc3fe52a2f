/**
 * A value that must exist, although its type doesn't say so.
 * @throws Error that names it, which would be a bug here or in the service that left it out
 */
export function required<Value>(value: Value | undefined, what: string): Value {
  if (value === undefined) throw new Error(`${what} is missing`)
  return value
}
