import { defaultProvider } from '@aws-sdk/credential-provider-node'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { explainTlsError } from '../../runtime/explain-tls-error.ts'
import { type Credentials, currentAccount } from './account.ts'
import type { RequestHandler } from './request-handler.ts'

type Properties = Parameters<ReturnType<typeof defaultProvider>>[0]
type Found = Credentials & { expiration?: Date }

/** The credentials of `currentAccount`, or those that the SDK finds. The SDK's own clients for SSO would ignore the proxy and AWS_CA_BUNDLE. */
export function credentialProvider(handler: RequestHandler) {
  // The SDK reports a rejected certificate as missing credentials.
  let tlsError: UserError | undefined
  const handle: RequestHandler['handle'] = (request, options) =>
    handler.handle(request, options).catch((error: unknown) => {
      const explained = explainTlsError(
        error,
        request.port ? `${request.hostname}:${request.port}` : request.hostname,
      )
      if (explained instanceof UserError) tlsError = explained
      throw error
    })
  const find = defaultProvider({ clientConfig: { requestHandler: { handle } } })

  const explain = (error: unknown) => Promise.reject(tlsError ?? explainMfa(error))

  return async (properties?: Properties) => {
    const found = (currentAccount().credentials ?? (await find(properties).catch(explain))) as Found
    // A client asks again for each call if its credentials are about to expire. So it gets renewed ones.
    const expiration = found.expiration ?? (found.sessionToken ? new Date(Date.now() + 60_000) : undefined)
    return { ...found, ...(expiration && { expiration }) }
  }
}

/** Explains a profile that needs MFA. Prompting for the code would not work, because background processes need credentials too. */
function explainMfa(error: unknown): unknown {
  const [, profile] = /^Profile (.+) requires multi-factor authentication/.exec(messageOf(error)) ?? []
  if (!profile) return error
  return new UserError(`the AWS profile ${profile} needs an MFA code (mfa_serial)`, {
    code: 'mfa-required',
    hint: 'Let the AWS CLI ask for the code: eval "$(aws configure export-credentials --format env)"; unset AWS_PROFILE',
    cause: error,
  })
}
