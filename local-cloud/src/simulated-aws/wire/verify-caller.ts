import { timingSafeEqual } from 'node:crypto'
import type { CallerFault } from './authentication-errors.ts'
import { type Authorization, readAuthorization } from './authorization.ts'
import { type SignedRequest, signatureOf } from './signature.ts'

/** A valid access key. */
export interface AccessKey {
  secretAccessKey: string
  /** Required for temporary credentials (`ASIA…`). */
  sessionToken?: string
  /** Milliseconds since the epoch; undefined when it never expires. */
  expiresAt?: number
}

/** Provides the access keys and the current time. */
export interface Authority {
  keyOf: (accessKeyId: string) => AccessKey | undefined
  /** Milliseconds since the epoch. */
  now: () => number
}

interface Demand {
  authority: Authority
  /** The signing name of the service that the request is for. */
  signingName: string
  /** Accepted clock skew in minutes: 15, and 5 for the JSON services. */
  toleranceMinutes: number
}

/** Maximum validity of a presigned request, seconds: one week (IAM user guide, "Elements of a request signature"). */
const LONGEST_PRESIGNED = 604_800

/**
 * Verifies a request's signature.
 * @returns the reason why it is invalid, or undefined
 */
export function verifyCaller(
  request: SignedRequest,
  parameters: URLSearchParams,
  demand: Demand,
): CallerFault | undefined {
  const authorization = readAuthorization(request.headers, parameters)
  if (authorization === undefined) return { kind: 'unsigned' }
  if (authorization === 'incomplete') return { kind: 'incomplete' }
  const key = demand.authority.keyOf(authorization.accessKeyId)
  if (!key || key.sessionToken !== authorization.sessionToken) return { kind: 'unknown-key' }
  const now = demand.authority.now()
  if (key.expiresAt !== undefined && key.expiresAt <= now) return { kind: 'expired-token' }
  const unsigned = headerLeftOut(request, authorization)
  if (unsigned) return { kind: 'wrong-signature', detail: unsignedHeader(unsigned) }
  if (authorization.signingName !== demand.signingName)
    return { kind: 'wrong-signature', detail: wrongScope(demand.signingName) }
  if (!isEqual(signatureOf(request, authorization, key.secretAccessKey), authorization.signature))
    return { kind: 'wrong-signature' }
  return checkTime(authorization, now, demand.toleranceMinutes)
}

const unsignedHeader = (header: string) => `'${header}' must be a 'SignedHeader' in the AWS Authorization.`
const wrongScope = (name: string) => `Credential should be scoped to correct service: '${name}'. `

/** Host and all x-amz-* headers must be signed (IAM user guide, "Create a signed AWS API request"). */
function headerLeftOut({ headers }: SignedRequest, { signedHeaders }: Authorization): string | undefined {
  const needed = Object.keys(headers).filter((name) => name === 'host' || name.startsWith('x-amz-'))
  return needed.find((name) => !signedHeaders.includes(name))
}

function isEqual(expected: string, given: string): boolean {
  const [one, other] = [Buffer.from(expected), Buffer.from(given)]
  return one.length === other.length && timingSafeEqual(one, other)
}

function checkTime(
  { time, expiresAfter }: Authorization,
  now: number,
  toleranceMinutes: number,
): CallerFault | undefined {
  const signedAt = Date.parse(time.replace(/^(....)(..)(..)T(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z'))
  const tolerance = toleranceMinutes * 60_000
  const oldest =
    now - (expiresAfter === undefined ? tolerance : Math.min(expiresAfter, LONGEST_PRESIGNED) * 1000)
  const margin = `(${compact(now)} ${signedAt < oldest ? '-' : '+'} ${toleranceMinutes} min.)`
  if (!(signedAt >= oldest))
    return clockSkewFault(`Signature expired: ${time} is now earlier than ${compact(oldest)} ${margin}`)
  if (signedAt > now + tolerance)
    return clockSkewFault(
      `Signature not yet current: ${time} is still later than ${compact(now + tolerance)} ${margin}`,
    )
  return undefined
}

const clockSkewFault = (detail: string): CallerFault => ({ kind: 'skewed', detail })

const compact = (milliseconds: number) => new Date(milliseconds).toISOString().replace(/[-:]|\.\d+/g, '')
