import * as z from 'zod'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import type { Log } from '../../runtime/log.ts'
import { awsCode, credentialFault } from './errors.ts'

// An optional call must not fail a run, because AWS may not behave as we expect. policies/aws-calls.md lists these calls.

/** Whether the run may go on without a call that has failed: it is not cancelled, and its credentials work. */
export const canFallBack = (error: unknown, signal: AbortSignal | undefined): boolean =>
  !signal?.aborted && !credentialFault(error)

const response = z.object({
  operation: z.string().optional(),
  message: z.string(),
  $metadata: z.object({ httpStatusCode: z.number().optional(), requestId: z.string().optional() }),
})

const rootOf = (error: unknown): unknown =>
  error instanceof UserError && error.cause !== undefined ? rootOf(error.cause) : error

/** One line with what a bug report needs: `ModifyTargetGroup failed with ValidationError (HTTP 400, request 1f…): message`. */
export function describeFailedCall(error: unknown): string {
  const { data } = response.safeParse(rootOf(error))
  if (!data) return firstLineOf(error)
  const { httpStatusCode: status, requestId } = data.$metadata
  const details = [status && `HTTP ${status}`, requestId && `request ${requestId}`].filter(Boolean)
  const [message] = data.message.split('\n')
  return `${data.operation ?? 'a call'} failed with ${awsCode(error)}${details.length ? ` (${details.join(', ')})` : ''}: ${message}`
}

/** Whether AWS has answered with an error that no missing permission explains. */
export const isUnexpectedRefusal = (error: unknown): boolean =>
  response.safeParse(rootOf(error)).data?.$metadata.httpStatusCode !== undefined &&
  !['AccessDenied', 'UnauthorizedOperation'].includes(awsCode(error))

/** The fallbacks that each run has reported, keyed by its clients. */
const reported = new WeakMap<object, Set<string>>()

/**
 * Warns once per run that it uses a fallback.
 * @param instead what the run does, and what that costs the user
 * @param cause from `describeFailedCall`, or what was unexpected
 */
export function warnOfFallback(
  { aws, log }: { readonly aws: { readonly region: string }; readonly log: Pick<Log, 'warning'> },
  instead: string,
  cause: string,
): void {
  const known = reported.get(aws) ?? new Set()
  if (known.has(instead)) return
  reported.set(aws, known.add(instead))
  log.warning(`${instead}. Cause, in ${aws.region}: ${cause}`)
}
