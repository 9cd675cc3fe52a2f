import { createHash } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import type { CallerFault } from '../../wire/authentication-errors.ts'
import { type Authorization, readAuthorization } from '../../wire/authorization.ts'
import { AwsFault, LostAnswer } from '../../wire/service.ts'
import { verifyCaller } from '../../wire/verify-caller.ts'
import { element } from '../../wire/write-xml.ts'
import type { World } from '../../world/world.ts'
import { authorityOf } from '../authority.ts'
import { authorizeAction } from '../authorize.ts'
import { type Bucket, type S3Reply, type S3Request, s3Fault, s3Operations, xmlFields } from './buckets.ts'

type Serve = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Answers requests that are signed for S3, with the bucket in the path, and leaves all others to `next`. */
export function serveS3(world: World, next: Serve): Serve {
  const buckets = new Map<string, Bucket>()
  return async (incoming, response) => {
    const [path = '', search] = (incoming.url ?? '').split(/\?(.*)/s)
    const query = new URLSearchParams(search)
    const caller = readAuthorization(incoming.headers, query)
    if (typeof caller !== 'object' || caller.signingName !== 's3') return next(incoming, response)
    // An upload that ends early stores nothing.
    const body = await buffer(incoming).catch(() => undefined)
    if (!body) return void response.destroy()
    const [name = '', key = ''] = decodeURIComponent(path.slice(1)).split(/\/(.*)/s)
    const now = new Date(world.clock.now())
    const request = { buckets, name, key, query, body, range: incoming.headers.range, now }
    try {
      authenticate(world, incoming, request)
      send(response, perform(world, incoming, request, caller))
    } catch (error) {
      sendError(response, error, buckets.get(name)?.region)
    }
  }
}

function sendError(response: ServerResponse, error: unknown, region: string | undefined): void {
  if (error instanceof LostAnswer) return void response.destroy()
  if (!(error instanceof AwsFault)) throw error
  send(response, {
    status: error.status ?? 400,
    headers: region ? { 'x-amz-bucket-region': region } : {},
    body: element('Error', xmlFields({ Code: error.code, Message: error.message })),
  })
}

function send(response: ServerResponse, { status = 200, headers, body = '' }: S3Reply): void {
  const length = Buffer.byteLength(body)
  response
    .writeHead(status, { 'content-type': 'application/xml', 'content-length': length, ...headers })
    .end(body)
}

const CALLER_FAULTS: Readonly<Record<CallerFault['kind'], Parameters<typeof s3Fault>>> = {
  unsigned: ['AccessDenied', 403, 'Access Denied'],
  incomplete: ['AuthorizationHeaderMalformed', 400, 'The authorization header is malformed.'],
  'unknown-key': [
    'InvalidAccessKeyId',
    403,
    'The AWS Access Key Id you provided does not exist in our records.',
  ],
  'expired-token': ['ExpiredToken', 400, 'The provided token has expired.'],
  'wrong-signature': [
    'SignatureDoesNotMatch',
    403,
    'The request signature we calculated does not match the signature you provided.',
  ],
  skewed: [
    'RequestTimeTooSkewed',
    403,
    'The difference between the request time and the current time is too large.',
  ],
}

function authenticate(
  world: World,
  { method = '', url = '', headers }: IncomingMessage,
  { query, body }: S3Request,
): void {
  const hash = headers['x-amz-content-sha256']
  if (!hash)
    throw s3Fault('InvalidRequest', 400, 'Missing required header for this request: x-amz-content-sha256')
  if (hash.includes('STREAMING') || headers['x-amz-copy-source'])
    throw notImplemented('chunked uploads and copies')
  const demand = { authority: authorityOf(world), signingName: 's3', toleranceMinutes: 15 }
  const fault = verifyCaller({ method, url, headers, body }, query, demand)
  if (fault) throw s3Fault(...CALLER_FAULTS[fault.kind])
  if (hash !== 'UNSIGNED-PAYLOAD' && hash !== createHash('sha256').update(body).digest('hex'))
    throw s3Fault(
      'XAmzContentSHA256Mismatch',
      400,
      "The provided 'x-amz-content-sha256' header does not match what was computed.",
    )
}

const notImplemented = (what: string) =>
  s3Fault('NotImplemented', 501, `the local cloud does not support ${what} in S3`)

function route({ method, url }: IncomingMessage, { key, query }: S3Request) {
  const found = Object.entries(s3Operations).find(([, { route, parameters = [] }]) => {
    const others = [...query.keys()].filter((name) => name !== 'x-id' && !parameters.includes(name))
    return route === [method, key ? 'object' : 'bucket', ...others].join(' ')
  })
  if (!found) throw notImplemented(`${method} ${url}`)
  return found
}

function perform(
  world: World,
  incoming: IncomingMessage,
  request: S3Request,
  caller: Authorization,
): S3Reply {
  const [operation, { action, handle }] = route(incoming, request)
  const { name, key, buckets } = request
  const bucket = buckets.get(name)
  world.calls.set(`s3:${operation}`, (world.calls.get(`s3:${operation}`) ?? 0) + 1)
  if (bucket && bucket.region !== caller.region)
    throw s3Fault(
      'PermanentRedirect',
      301,
      'The bucket you are attempting to access must be addressed using the specified endpoint.',
    )
  const arn = `arn:aws:s3:::${name}`
  // Anybody learns that a bucket does not exist. That a key does not exist, only those who may list the bucket.
  if (bucket || action === 'CreateBucket')
    authorizeAction(world, caller, `s3:${action}`, key ? `${arn}/${key}` : arn)
  if (action === 'GetObject' && bucket?.objects.has(key) === false)
    authorizeAction(world, caller, 's3:ListBucket', arn)
  return withFaults(world, operation, caller, () => handle(request))
}

function withFaults(
  { faults, keys }: World,
  operation: string,
  caller: Authorization,
  work: () => S3Reply,
): S3Reply {
  const possible = ['throttle', 'error-before', 'error-after', 'lose-answer'] as const
  const fault = faults.nextCallFault(operation, { possible, byMachine: keys.has(caller.accessKeyId) })
  const internal = () => s3Fault('InternalError', 500, 'We encountered an internal error. Please try again.')
  if (fault === 'throttle') throw s3Fault('SlowDown', 503, 'Please reduce your request rate.')
  if (fault === 'error-before') throw internal()
  const refusal = faults.nextRefusal(operation, { isDryRun: false })
  if (refusal) throw s3Fault(refusal.code, 403, refusal.message)
  const reply = work()
  if (fault === 'error-after') throw internal()
  if (fault === 'lose-answer') throw new LostAnswer()
  return reply
}
