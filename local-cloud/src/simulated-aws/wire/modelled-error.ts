import type { AwsFault } from './service.ts'
import type { ServiceModel, StructureShape } from './shapes.ts'

export interface ModelledError {
  /** The error code on the wire. */
  code: string
  status: number
  /** The error's shape; undefined when the model has none for this code, as for all errors of EC2. */
  shape: StructureShape | undefined
}

/**
 * Finds the error shape of a fault. The query protocols have a separate code for some shapes (`NoSuchEntity` for
 * NoSuchEntityException); JSON uses the shape's name. Both are accepted.
 */
export function modelledError(model: ServiceModel | undefined, fault: AwsFault): ModelledError {
  for (const [name, shape] of Object.entries(model?.shapes ?? {})) {
    if (shape.type !== 'structure' || !shape.error) continue
    const code = shape.error.code ?? name
    if (fault.code === code || fault.code === name)
      return { code, status: fault.status ?? shape.error.status, shape }
  }
  return { code: fault.code, status: fault.status ?? 400, shape: undefined }
}

/** The members of the error's shape: the fault's details, and its message under the name used in the model. */
export function errorMembers(error: ModelledError, fault: AwsFault): Record<string, unknown> {
  const text = Object.keys(error.shape?.members ?? {}).find((name) => name.toLowerCase() === 'message')
  return { ...fault.details, ...(text ? { [text]: fault.message } : {}) }
}
