/** AWS's service model, reduced to the implemented operations by local-cloud/build/generate-wire-model.py. */
export interface ServiceModel {
  protocol: 'ec2' | 'query' | 'json'
  /** API version in query requests: "2016-11-15". */
  version: string
  /** XML namespace of responses (query protocols). */
  namespace?: string
  /** The part before the dot in X-Amz-Target (JSON). */
  targetPrefix?: string
  operations: Readonly<Record<string, OperationModel>>
  shapes: Readonly<Record<string, Shape>>
}

export interface OperationModel {
  input?: string
  output?: string
  errors?: readonly string[]
  /** The operation needs no signature. */
  unsigned?: boolean
  /** Signed by a machine outside EC2 with its own key pair, which only the handler can verify (`call.signedBy`). */
  signedByNode?: boolean
}

/** A shape's name, optionally with the member's name on the wire and, for EC2, a different name in queries. */
export type Reference = string | readonly [shape: string, wireName: string, queryName?: string]

interface Constraints {
  enum?: readonly string[]
  /** Minimum for a string's length, a collection's size or a number's value. */
  min?: number
  max?: number
  pattern?: string
  /** The value must not appear in errors. */
  sensitive?: boolean
}

export interface StructureShape extends Constraints {
  type: 'structure'
  members: Readonly<Record<string, Reference>>
  /** Exactly one member must be set. */
  union?: boolean
  required?: readonly string[]
  /** `code` is the error code in the query protocols, if it differs from the shape's name. */
  error?: { code?: string; status: number }
}

export interface ListShape extends Constraints {
  type: 'list'
  member: Reference
}

export interface MapShape extends Constraints {
  type: 'map'
  key: Reference
  value: Reference
}

export interface ScalarShape extends Constraints {
  type: 'string' | 'integer' | 'long' | 'float' | 'double' | 'boolean' | 'timestamp' | 'blob'
  /** IAM's policies are URI-encoded in responses. */
  encoding?: 'uri'
}

export type Shape = StructureShape | ListShape | MapShape | ScalarShape

const PRIMITIVES: Readonly<Record<string, ScalarShape>> = Object.fromEntries(
  (['string', 'integer', 'long', 'float', 'double', 'boolean', 'timestamp', 'blob'] as const).map((type) => [
    type,
    { type },
  ]),
)
const NOTHING: StructureShape = { type: 'structure', members: {} }

/** Resolves the shape of a member, item, key or value. */
export function shapeOf(model: ServiceModel, reference: Reference): Shape {
  const name = typeof reference === 'string' ? reference : reference[0]
  const shape = model.shapes[name] ?? PRIMITIVES[name]
  if (!shape) throw new Error(`the model has no shape ${name}`)
  return shape
}

/** The structure of an operation's input or output; empty without one. */
export function structureOf(model: ServiceModel, name: string | undefined): StructureShape {
  if (name === undefined) return NOTHING
  const shape = shapeOf(model, name)
  if (shape.type !== 'structure') throw new Error(`${name} is not a structure`)
  return shape
}

/** A member's name on the wire, if it differs. */
export function wireName(reference: Reference): string | undefined {
  return typeof reference === 'string' ? undefined : reference[1]
}
