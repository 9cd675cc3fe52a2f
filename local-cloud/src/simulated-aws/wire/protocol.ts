import type { AwsFault } from './service.ts'
import type { ServiceModel, StructureShape } from './shapes.ts'
import type { PathStyle, Report, Violation } from './violation.ts'

export interface Reply {
  status: number
  contentType: string
  body: string
}

/** One of AWS's wire protocols: parses input, and serializes responses and errors. Services differ only in their model. */
export interface Protocol {
  paths: PathStyle
  /** Parses the operation's input into the SDK's input type. Unknown members and wrong types are reported. */
  read: (model: ServiceModel, shape: StructureShape, body: string, report: Report) => Record<string, unknown>
  toAwsFault: (violations: readonly Violation[]) => AwsFault
  unknownOperation: (name: string) => AwsFault
  succeed: (answer: Answer) => Reply
  fail: (fault: AwsFault, failure: Failure) => Reply
  /** Error code for an internal error of the service. */
  internalErrorCode: string
}

interface Answer {
  model: ServiceModel
  operation: string
  /** Undefined when the operation has no output. */
  shape: StructureShape | undefined
  output: unknown
  requestId: string
}

export interface Failure {
  /** Undefined when the request has no valid service. */
  model: ServiceModel | undefined
  requestId: string
}
