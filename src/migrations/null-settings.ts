import { defaults } from '../settings/table/spec.ts'

/** The stored settings whose values are unknown, where 2e1b13ca wrote null for that. A setting with a default can't be unused. */
export const unknownAsNull = (values: Readonly<Record<string, unknown>>): string[] =>
  Object.keys(values).filter((name) => values[name] === null && defaults()[name] !== undefined)
