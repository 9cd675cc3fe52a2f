import { notSupported } from '../../not-supported.ts'
import { qualifiedName, type Resource } from './resources.ts'

/** An error of the Kubernetes API, returned as a Status object. */
export class ApiError extends Error {
  readonly code: number
  readonly reason: string
  readonly details: Record<string, unknown> | undefined

  constructor(code: number, reason: string, message: string, details?: Record<string, unknown>) {
    super(message)
    this.code = code
    this.reason = reason
    this.details = details
  }
}

type Named = Pick<Resource, 'group' | 'plural'>

const detailsOf = (resource: Named, name: string) => ({
  name,
  ...(resource.group && { group: resource.group }),
  kind: resource.plural,
})

export const notFound = (resource: Named, name: string) =>
  new ApiError(404, 'NotFound', `${qualifiedName(resource)} "${name}" not found`, detailsOf(resource, name))

export const alreadyExists = (resource: Named, name: string) =>
  new ApiError(
    409,
    'AlreadyExists',
    `${qualifiedName(resource)} "${name}" already exists`,
    detailsOf(resource, name),
  )

export const conflict = (resource: Named, name: string, why?: string) =>
  new ApiError(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${qualifiedName(resource)} "${name}": ${
      why ?? 'the object has been modified; please apply your changes to the latest version and try again'
    }`,
    detailsOf(resource, name),
  )

export const forbidden = (resource: Named, name: string, why: string) =>
  new ApiError(
    403,
    'Forbidden',
    `${qualifiedName(resource)}${name ? ` "${name}"` : ''} is forbidden: ${why}`,
    detailsOf(resource, name),
  )

/** A validation error for one or several fields, formatted like Kubernetes'. */
export const invalid = (kind: string, name: string, faults: readonly { field: string; fault: string }[]) => {
  const messages = faults.map(({ field, fault }) => `${field}: ${fault}`)
  return new ApiError(
    422,
    'Invalid',
    `${kind} "${name}" is invalid: ${messages.length === 1 ? messages[0] : `[${messages.join(', ')}]`}`,
    {
      name,
      kind,
      causes: faults.map(({ field, fault }) => ({ reason: 'FieldValueInvalid', message: fault, field })),
    },
  )
}

export const badRequest = (message: string) => new ApiError(400, 'BadRequest', message)

export const expired = (since: number, oldest: number) =>
  new ApiError(410, 'Expired', `too old resource version: ${since} (${oldest})`)

const REASONS = {
  404: 'NotFound',
  406: 'NotAcceptable',
  415: 'UnsupportedMediaType',
  501: 'NotImplemented',
} as const

/** The error for features of Kubernetes that this engine doesn't support, with a hint how to get them. */
export const notServed = (what: string, code: keyof typeof REASONS = 501) =>
  new ApiError(code, REASONS[code], notSupported(what), {})

/** The Status object of an error; `metadata: {}` as Kubernetes has it. */
export const statusOf = (error: ApiError) => ({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message: error.message,
  reason: error.reason,
  ...(error.details && { details: error.details }),
  code: error.code,
})
