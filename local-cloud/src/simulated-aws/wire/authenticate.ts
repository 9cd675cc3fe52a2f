import { toCallerError } from './authentication-errors.ts'
import { models } from './models.ts'
import { type Route, SIGNING_NAMES, urlParameters } from './router.ts'
import type { SignedRequest } from './signature.ts'
import { type Authority, verifyCaller } from './verify-caller.ts'

/** Accepted clock skew: five minutes for the JSON services, fifteen for the others. */
const TOLERANCE_MINUTES = { ec2: 15, query: 15, json: 5 } as const

/** Authenticates the caller. @throws AwsFault with the service's own error when the signature is invalid */
export function authenticate(
  authority: Authority,
  request: SignedRequest,
  { service, operation, authorization }: Route,
): void {
  const { protocol, operations } = models[service]
  const fault = verifyCaller(request, urlParameters(request), {
    authority,
    signingName: SIGNING_NAMES[service],
    toleranceMinutes: TOLERANCE_MINUTES[protocol],
  })
  // Signed with the node's own key, which the handler verifies later.
  if (operations[operation]?.signedByNode && authorization?.accessKeyId.startsWith('mi-')) return
  if (!fault || (fault.kind === 'unsigned' && operations[operation]?.unsigned)) return
  throw toCallerError(protocol, fault)
}
