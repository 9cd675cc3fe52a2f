import type { Reference, Shape } from './shapes.ts'

/** An invalid request parameter. */
export interface Violation {
  /** Path of the parameter, in the protocol's format: `TagSpecification.1.ResourceType`, `tags.1.member.key`. */
  path: string
  /** `unknown`: no such parameter; `type`: not of that type; `missing`: required; `constraint`: enum, range or pattern. */
  kind: 'unknown' | 'type' | 'missing' | 'constraint'
  /** The constraint, in AWS's wording: "Member must have length less than or equal to 64". */
  demand: string
  /** The value for the error message; undefined when it is sensitive or absent. */
  value: string | undefined
}

export type Report = (violation: Violation) => void

/** A protocol's format for paths of input members. */
export interface PathStyle {
  member: (path: string, name: string, reference: Reference) => string
  item: (path: string, index: number) => string
  entry: (path: string, key: string) => string
}

export function unknownParameter(path: string): Violation {
  return { path, kind: 'unknown', demand: 'Member must be known', value: undefined }
}

/** `text` is the value, unless it is sensitive. */
export function wrongType(path: string, shape: Shape, text?: string): Violation {
  return { path, kind: 'type', demand: `Member must be of type ${shape.type}`, value: text }
}

/** Formats a value as in AWS's errors: lists in brackets. */
export function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(String).join(', ')}]`
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
