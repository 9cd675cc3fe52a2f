import { type Reference, type ServiceModel, type Shape, type StructureShape, shapeOf } from './shapes.ts'

export interface WrittenMember {
  name: string
  reference: Reference
  shape: Shape
  value: unknown
}

/**
 * The members in a handler's result, in the model's order.
 * @throws Error  for a member that is not in the model, which is a bug in the handler
 */
export function membersToWrite(model: ServiceModel, shape: StructureShape, value: unknown): WrittenMember[] {
  const given = value as Record<string, unknown>
  for (const name of Object.keys(given))
    if (!Object.hasOwn(shape.members, name)) throw new Error(`the model has no output member ${name}`)
  return Object.entries(shape.members)
    .filter(([name]) => given[name] !== undefined && given[name] !== null)
    .map(([name, reference]) => ({ name, reference, shape: shapeOf(model, reference), value: given[name] }))
}
