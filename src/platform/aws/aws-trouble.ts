import { failuresOf, UserError } from '../../runtime/errors.ts'
import { awsCode, credentialFault, isRetryable } from './errors.ts'
import { FOREIGN_ANSWER } from './refuse-foreign-answers.ts'

/** EC2 has not stopped or started a machine. */
export class PowerError extends UserError {}

/** Whether this run's role may not make the call, as after its sessions were revoked. */
export const isDenied = (error: unknown): boolean =>
  ['AccessDenied', 'UnauthorizedOperation'].includes(awsCode(error))

/** Whether the call had no effect, and will have none with these credentials. */
export const isUnauthorized = (error: unknown): boolean =>
  credentialFault(error) !== undefined || isDenied(error)

/**
 * Whether a failure is that of AWS, of the way there, or of this run's credentials. It then says nothing about the cluster.
 * Of several errors, all must be.
 */
export const isAwsTrouble = (error: unknown): boolean =>
  failuresOf(error).every(
    (failure) =>
      failure instanceof PowerError ||
      isUnauthorized(failure) ||
      isRetryable(failure) ||
      awsCode(failure) === FOREIGN_ANSWER,
  )

/** For code that takes an error for "not yet", or for a node's fault. */
export function throwIfAwsTrouble(error: unknown): void {
  if (isAwsTrouble(error)) throw error
}
