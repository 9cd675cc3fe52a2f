/** The services of the local cloud. The SSM agent gets commands through `ec2messages`, and sessions through `ssmmessages`. */
export type ServiceName =
  | 'ec2'
  | 'elb'
  | 'elbv2'
  | 'iam'
  | 'sts'
  | 'ssm'
  | 'ec2messages'
  | 'ssmmessages'
  | 'pricing'
  | 'servicequotas'

export interface FaultOptions {
  /** HTTP status, if the model has none (EC2's has no errors at all). Default 400. */
  status?: number
  /** Further members of the error's shape, e.g. `{ Reason: 'TagPolicy' }`. */
  details?: Record<string, unknown>
}

/**
 * An error response. `code` is the one on the wire (`InvalidGroup.NotFound`, `DuplicateLoadBalancerName`,
 * `NoSuchEntity`); the shape's name (`NoSuchEntityException`) is accepted too.
 */
export class AwsFault extends Error {
  readonly code: string
  readonly status: number | undefined
  readonly details: Record<string, unknown>

  constructor(code: string, message: string, options: FaultOptions = {}) {
    super(message)
    this.name = 'AwsFault'
    this.code = code
    this.status = options.status
    this.details = options.details ?? {}
  }
}

/** Thrown when the response must be lost: the work is done, but the connection closes without a response. */
export class LostAnswer extends Error {
  constructor() {
    super('the response was lost')
    this.name = 'LostAnswer'
  }
}

/** An API call. */
export interface Call {
  service: ServiceName
  operation: string
  /** Region of the signature's scope; the local cloud's default for unsigned calls. */
  region: string
  /** The verified access key; undefined when the operation needs no signature. */
  accessKeyId: string | undefined
  /** Checks whether the request was signed with an RSA key, as by nodes outside EC2. Undefined for internal calls. */
  signedBy?: (publicKey: string) => boolean
  sourceAddress: string | undefined
  requestId: string
  /** The `Host` header, such as `127.0.0.1:4566`; undefined for internal calls. */
  host?: string | undefined
  /** Aborted when the client disconnects before the response; undefined for internal calls. */
  signal?: AbortSignal
}

/**
 * An operation. `input` is parsed and validated against AWS's model and has the shape of the SDK's input type (Date for
 * timestamps, Uint8Array for blobs), so a handler may name that type. What it returns has the shape of the SDK's output.
 *
 * @throws AwsFault  for the errors of AWS
 * @throws LostAnswer  when the client must get no response
 */
// biome-ignore lint/suspicious/noExplicitAny: each handler names the SDK's own input type for its operation
export type Handler = (input: any, call: Call) => unknown | Promise<unknown>

export type Handlers = Partial<Record<ServiceName, Record<string, Handler>>>
