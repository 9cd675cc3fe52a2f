import type { AwsClients } from './clients.ts'

/** How the retry policy treats a call. */
export interface CallOptions {
  /** Ends its pauses, as the run's signal does. An attempt that is under way is not aborted, because its effect would be unknown. */
  readonly signal?: AbortSignal | undefined
  /** Set if the run can do without the call: the seconds for which it may wait for AWS. 0 allows only a few quick attempts. */
  readonly optionalSeconds?: number | undefined
  /**
   * Set if the run has better things to do than to wait for this call's service alone. It is asked after half a minute of failures.
   * @returns whether the rest of AWS works, and the run may go on. The call then ends if its next attempt fails too
   */
  readonly maySkip?: (() => Promise<boolean>) | undefined
  /** The call writes a lease, and so can't wait until the leases are confirmed. */
  readonly writesLease?: boolean
  /** Runs before each further attempt. Its error ends the call. */
  readonly beforeRetry?: () => Promise<void>
  /**
   * For a call that is not idempotent. Runs before it is repeated, if an attempt may have had its effect although it has failed.
   * @returns whether the work is done, so that the call ends with an empty response
   */
  readonly afterLostAnswer?: () => Promise<boolean>
}

interface Command {
  readonly middlewareStack: { add(middleware: (next: unknown, context: object) => unknown): void }
}

/** By the context that the SDK gives to all middleware of one call. */
const given = new WeakMap<object, CallOptions>()

export const callOptions = (context: object): CallOptions => given.get(context) ?? {}

/** The same client, with options for all calls through the result. */
export function withCallOptions<Client extends object>(client: Client, options: CallOptions): Client {
  const send = (command: Command, ...rest: unknown[]) => {
    command.middlewareStack.add((next, context) => {
      given.set(context, { ...given.get(context), ...options })
      return next
    })
    return (client as { send(...all: unknown[]): unknown }).send(command, ...rest)
  }
  return Object.create(client, { send: { value: send } })
}

/** A client for calls that a run can do without. An outage must not delay the run for them. */
export const optional = <Client extends object>(client: Client): Client =>
  withCallOptions(client, { optionalSeconds: 0 })

export const optionalClients = (aws: AwsClients): AwsClients => ({
  ...aws,
  ec2: optional(aws.ec2),
  elb: optional(aws.elb),
  classicElb: optional(aws.classicElb),
  iam: optional(aws.iam),
  ssm: optional(aws.ssm),
})
