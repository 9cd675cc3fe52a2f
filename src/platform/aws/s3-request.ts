import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import { SignatureV4 } from '@smithy/signature-v4'
import { awsDomain } from '../../decisions/values/partitions.ts'
import { type S3Location, s3Url } from '../../decisions/values/s3-url.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import type { Wait } from '../../runtime/wait-for.ts'
import { currentAccount, withRenewal } from './account.ts'
import { type AwsClients, awsClients } from './clients.ts'
import { awsCode, isRetryable } from './errors.ts'
import { errorHint } from './explain-error.ts'
import { retry } from './retry.ts'

// Requests use the SDK's signer and connections, without its large client for S3.

export type S3Context = { readonly aws: AwsClients } & Pick<Wait<unknown>, 'clock' | 'log' | 'signal'>

export interface S3Request {
  readonly method?: 'GET' | 'HEAD' | 'PUT' | 'POST' | 'DELETE'
  readonly query?: Readonly<Record<string, string>>
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Buffer | string
  /** How long to retry; default 120. */
  readonly retrySeconds?: number
}

/** A run's connection to S3, and what it has learned about buckets. */
interface S3Connection {
  readonly handler: AwsClients['ssm']['config']['requestHandler']
  /** The region of each bucket. */
  readonly regions: Map<string, string>
  /** By bucket: until when S3 may deny that it exists, in milliseconds since the epoch. */
  readonly newUntil: Map<string, number>
}

const connections = new WeakMap<AwsClients, S3Connection>()

function connectionOf(aws: AwsClients): S3Connection {
  const connection = connections.get(aws) ?? {
    handler: awsClients(aws.region).ssm.config.requestHandler,
    regions: new Map(),
    newUntil: new Map(),
  }
  connections.set(aws, connection)
  return connection
}

const regionOf = (aws: AwsClients, bucket: string) => connectionOf(aws).regions.get(bucket) ?? aws.region

// NoSuchBucket can follow a call that has found a new bucket (gchq/sleeper, issue 512; aws-ia/taskcat, issue 421).
const NEW_BUCKET_MS = 60_000

/** Lets `callS3` retry NoSuchBucket for a minute. */
export function markBucketNew({ aws, clock }: S3Context, bucket: string): void {
  connectionOf(aws).newUntil.set(bucket, clock.now() + NEW_BUCKET_MS)
}

/**
 * Sends a request and passes the response to `consume`. Repeats both after throttling, a server error or a lost connection.
 * @throws UserError with S3's code as `awsCode`
 */
export function callS3<T>(
  context: S3Context,
  location: S3Location,
  request: S3Request,
  consume: (response: IncomingMessage) => Promise<T>,
): Promise<T> {
  const { aws } = context
  const next = `Check the connection to S3, and run ${thisStep()} again.`
  let cause: unknown
  const wait = {
    ...context,
    what: s3Url(location),
    withinSeconds: request.retrySeconds ?? 120,
    next,
    timeoutError: () =>
      new UserError(`S3 keeps failing: ${messageOf(cause)}`, { code: 's3-unavailable', hint: next, cause }),
  }
  const shouldRetry = (error: unknown) => {
    cause = error
    if (awsCode(error) === 'NoSuchBucket')
      return context.clock.now() < (connectionOf(aws).newUntil.get(location.bucket) ?? 0)
    return isRetryable(error) || awsCode(error) === 'OperationAborted'
  }
  const attempt = async () => {
    const tried = regionOf(aws, location.bucket)
    let response = await send(context, tried, location, request)
    const region = response.headers['x-amz-bucket-region']
    if (typeof region === 'string' && region !== tried && /^[a-z0-9-]+$/.test(region)) {
      response.resume()
      connectionOf(aws).regions.set(location.bucket, region)
      response = await send(context, region, location, request)
    }
    const { statusCode = 0 } = response
    if (statusCode >= 200 && statusCode < 300) return consume(response)
    throw toS3Error(location, statusCode, await text(response), describeRequest(request))
  }
  return retry(wait, shouldRetry, () => withRenewal(attempt))
}

/** S3's requests don't name their operation: `POST ?uploads`. */
const describeRequest = ({ method = 'GET', query = {} }: S3Request): string =>
  [method, ...Object.keys(query).slice(0, 1)].join(' ?')

// A part of an upload takes this long with 1 Mbit/s. A connection without progress ends sooner.
const UPLOAD_TIMEOUT_MS = 300_000

async function send(
  { aws, signal }: S3Context,
  region: string,
  location: S3Location,
  { method = 'GET', query = {}, headers, body }: S3Request,
): Promise<IncomingMessage> {
  const { AWS_ENDPOINT_URL_S3: own, AWS_ENDPOINT_URL: common } = process.env
  const url = await urlOf(aws, region, location, currentAccount().endpoint || own || common)
  const request = await signerOf(aws, region).sign({
    ...partsOf(url),
    method,
    query,
    body,
    headers: {
      ...headers,
      host: url.host,
      ...(location.owner && { 'x-amz-expected-bucket-owner': location.owner }),
      ...(body !== undefined && { 'content-length': String(Buffer.byteLength(body)) }),
    },
  })
  const options = {
    ...(signal && { abortSignal: signal }),
    ...(body && { requestTimeout: UPLOAD_TIMEOUT_MS }),
  }
  const { response } = await connectionOf(aws).handler.handle(request as never, options)
  return response.body
}

/** A URL that reads the object with the caller's rights, for `seconds` or until the credentials expire. The host is AWS's public one. */
export async function presign(aws: AwsClients, location: S3Location, seconds: number): Promise<string> {
  const region = regionOf(aws, location.bucket)
  const url = await urlOf(aws, region, location)
  const hash = new Set(['x-amz-content-sha256'])
  const { query = {} } = await signerOf(aws, region).presign(
    {
      ...partsOf(url),
      method: 'GET',
      headers: { host: url.host, 'x-amz-content-sha256': 'UNSIGNED-PAYLOAD' },
    },
    { expiresIn: seconds, unhoistableHeaders: hash, unsignableHeaders: hash },
  )
  const pairs = Object.entries(query).map(([name, value]) => `${name}=${escapeUri(String(value))}`)
  return `${url.href}?${pairs.join('&')}`
}

function signerOf({ ssm }: AwsClients, region: string): SignatureV4 {
  const { credentials, sha256 } = ssm.config
  return new SignatureV4({ service: 's3', region, credentials, sha256, uriEscapePath: false })
}

const escapeUri = (value: string) =>
  encodeURIComponent(value).replace(/[!'()*]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`)

/** FIPS endpoints need the bucket in the host name (aws.amazon.com/compliance/fips), where a dot does not fit their certificate. */
async function urlOf(aws: AwsClients, region: string, { bucket, key }: S3Location, endpoint?: string) {
  const path = key.split('/').map(escapeUri).join('/')
  const isFips = !endpoint && (await aws.ssm.config.useFipsEndpoint())
  const host = `${isFips ? 's3-fips' : 's3'}.${region}.${awsDomain(region)}`
  if (isFips && /^[^.]+$/.test(bucket)) return new URL(`https://${bucket}.${host}/${path}`)
  return new URL(bucket ? `/${bucket}/${path}` : '/', endpoint || `https://${host}`)
}

const partsOf = ({ protocol, hostname, port, pathname }: URL) => ({
  protocol,
  hostname,
  ...(port && { port: Number(port) }),
  path: pathname,
})

/** The inner XML of each element with this tag. */
export const elements = (xml: string, tag: string): string[] =>
  [...xml.matchAll(new RegExp(`<${tag}>(.*?)</${tag}>`, 'gs'))].map(([, inner = '']) => inner)

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/** The text of the first element with this tag; empty if there is none. */
export const textOf = (xml: string, tag: string): string =>
  (elements(xml, tag)[0] ?? '').replace(/&(?:#(\d+)|(\w+));/g, (all, code, name) =>
    code ? String.fromCharCode(Number(code)) : (ENTITIES[name] ?? all),
  )

export const toXml = (fields: Readonly<Record<string, string | number>>): string =>
  Object.entries(fields)
    .map(
      ([tag, value]) =>
        `<${tag}>${String(value).replace(/[&<>]/g, (one) => `&#${one.charCodeAt(0)};`)}</${tag}>`,
    )
    .join('')

const HINTS: Readonly<Record<string, string>> = {
  NoSuchBucket: 'Check the name of the bucket. To create one: aws s3 mb s3://NAME',
  AccessDenied:
    'Add policies/backup.json, with the bucket’s name, to this run’s role. The bucket policy and the KMS key policy must also allow access.',
  InvalidObjectState:
    'A lifecycle rule archived the object. Restore it with aws s3api restore-object, or choose a newer one.',
}

// The response to HEAD has no body.
const CODES: Readonly<Record<number, string>> = { 403: 'AccessDenied', 404: 'NotFound' }

export function toS3Error(
  location: S3Location,
  httpStatusCode: number,
  body: string,
  operation?: string,
): UserError {
  const name = textOf(body, 'Code') || CODES[httpStatusCode] || `HTTP ${httpStatusCode}`
  const cause = Object.assign(new Error(textOf(body, 'Message')), {
    name,
    operation,
    $metadata: { httpStatusCode, requestId: textOf(body, 'RequestId') || undefined },
  })
  // Only the cluster's own bucket has a known owner, and it has nothing to do with backups.
  const known = location.owner ? undefined : HINTS[name]
  const hint = known ?? errorHint(cause) ?? `Check that this works: aws s3 ls ${s3Url(location)}`
  return new UserError(`${s3Url(location)}: ${name}: ${cause.message}`, {
    code: 's3-request-failed',
    hint,
    cause,
  })
}
