import { isServerError, isThrottlingError, isTransientError } from '@smithy/core/retry'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { FOREIGN_ANSWER } from './refuse-foreign-answers.ts'

/** The code of an AWS error, as in the documentation of the service; empty for other errors. */
export function awsCode(error: unknown): string {
  if (!(error instanceof Error)) return ''
  // An AWS error that was already explained.
  if (error instanceof UserError && error.cause !== undefined) return awsCode(error.cause)
  const code = (error as { Code?: unknown }).Code
  return (typeof code === 'string' ? code : error.name).replace(/Exception$/, '')
}

/** Resolves to undefined if the call fails with one of `codes`. Throws any other error. */
export async function ignoreErrors<T>(codes: readonly string[], call: Promise<T>): Promise<T | undefined> {
  try {
    return await call
  } catch (error) {
    if (codes.includes(awsCode(error))) return undefined
    throw error
  }
}

/**
 * Whether a resource is deleted: the call succeeds, or fails with `notFound`. False if it fails with one of `inUse`, because something
 * else still uses the resource. Throws any other error.
 */
export async function isDeleted(
  deletion: Promise<unknown>,
  { notFound, inUse }: { notFound: string; inUse: readonly string[] },
): Promise<boolean> {
  const deleted = ignoreErrors([notFound], deletion).then(() => true)
  return (await ignoreErrors(inUse, deleted)) ?? false
}

// Parameter Store returns this during another update of the parameter, and for the name of a parameter that was just deleted.
const BUSY = ['TooManyUpdates']

/**
 * Whether Parameter Store refuses to create a parameter with tags because one with this name was deleted within the last 30 s. The code is that of a
 * concurrent update (awslabs/aws-orbit-workbench, issue 1170).
 */
export const hasStaleTags = (error: unknown): boolean =>
  BUSY.includes(awsCode(error)) && /stale tags/.test(messageOf(error))

type SdkError = Parameters<typeof isTransientError>[0]

// The SDK takes a quota that is used up for throttling, and missing capacity, which has the status 500, for an outage.
const REFUSALS = /^(Insufficient|(Parameter\w*)?LimitExceeded$)/

const mayPass = (error: unknown): error is SdkError =>
  typeof error === 'object' && error !== null && !REFUSALS.test(awsCode(error))

export const isThrottled = (error: unknown): boolean => mayPass(error) && isThrottlingError(error)

/** Whether the retry policy repeats an attempt with this error. */
export const isTransient = (error: unknown): boolean =>
  mayPass(error) && !BUSY.includes(awsCode(error)) && (isThrottlingError(error) || isTransientError(error))

/** Whether a call has failed through throttling, a server error or a lost connection, although it was retried. A later run may succeed. */
export function isRetryable(error: unknown): boolean {
  if (error instanceof UserError) return error.cause !== undefined && isRetryable(error.cause)
  return BUSY.includes(awsCode(error)) || isTransient(error) || (mayPass(error) && isServerError(error))
}

// The names of errors whose response had no code of AWS.
const NO_CODE = ['Error', 'SyntaxError', 'Unknown', 'UnknownError', FOREIGN_ANSWER]

/** False if the connection has failed, or if the answer may be that of a proxy. */
export function isAnswerOfAws(error: unknown): boolean {
  const { httpStatusCode, requestId } = (error as SdkError | undefined)?.$metadata ?? {}
  if (httpStatusCode === undefined) return false
  return requestId !== undefined || !NO_CODE.includes(awsCode(error))
}

// Each service has its own codes for invalid credentials.
const CREDENTIAL_FAULTS: Readonly<Record<string, CredentialFault>> = {
  ExpiredToken: 'expired',
  RequestExpired: 'expired',
  InvalidClientTokenId: 'rejected',
  UnrecognizedClient: 'rejected',
  AuthFailure: 'rejected',
  SignatureDoesNotMatch: 'rejected',
  InvalidSignature: 'rejected',
  // From the SDK itself: no request was sent.
  CredentialsProviderError: 'missing',
  TokenProviderError: 'missing',
  ProviderError: 'missing',
}
export type CredentialFault = 'missing' | 'expired' | 'rejected'

/** What is wrong with the credentials; undefined if the error is about something else. */
export const credentialFault = (error: unknown): CredentialFault | undefined =>
  CREDENTIAL_FAULTS[awsCode(error)]

// Codes for a resource that does not exist. AWS is eventually consistent, so a new one may not be visible yet.
const NOT_FOUND = [
  'InvalidGatewayID.NotFound',
  'InvalidGroup.NotFound',
  'InvalidInstanceID.NotFound',
  'InvalidInternetGatewayID.NotFound',
  'InvalidRouteTableID.NotFound',
  'InvalidSecurityGroupID.NotFound',
  'InvalidSubnetID.NotFound',
  'InvalidVpcID.NotFound',
  'LoadBalancerNotFound',
  'NoSuchEntity',
  'TargetGroupNotFound',
  // ELB's codes for EC2 resources. InvalidTarget is also returned for an instance that has just started.
  'InvalidSecurityGroup',
  'InvalidSubnet',
  'SubnetNotFound',
  'InvalidTarget',
].map((code) => code.toLowerCase())

/** Whether a resource of the call does not exist, or is not visible yet. EC2 uses both InvalidSubnetID.NotFound and InvalidSubnetId.NotFound. */
export const isNotFound = (error: unknown) =>
  NOT_FOUND.includes(awsCode(error).toLowerCase()) && !isFullSubnet(error as Error)

/** ELB has the same code for a subnet that does not exist, and for one without free addresses. */
export const isFullSubnet = (error: Error) => /\bIP (?:space|address)/.test(error.message)
