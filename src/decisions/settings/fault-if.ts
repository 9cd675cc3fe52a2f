import type { Fault } from './settings.ts'

/** A list with one fault if the condition holds, otherwise an empty one. */
export const faultIf = (condition: unknown, input: string, message: string): Fault[] =>
  condition ? [{ input, message }] : []
