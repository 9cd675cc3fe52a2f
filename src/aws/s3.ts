import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import { SignatureV4 } from '@smithy/signature-v4'
import type { StoredFile } from '../cluster/backup/backup-record.ts'
import { awsDomain } from '../cluster/values/partitions.ts'
import { type S3Location, s3Url } from '../cluster/values/s3-url.ts'
import { UserError } from '../kit/errors.ts'
import { thisStep } from '../kit/next-step.ts'
import type { Wait } from '../kit/wait-for.ts'
import { type AwsClients, awsClients } from './clients.ts'
import { isRetryable } from './errors.ts'
import { errorHint } from './explain-error.ts'
import { retry } from './retry.ts'

// A run only lists and downloads. These two requests use the SDK's signer and connections, without its large client for S3.

type S3Context = { readonly aws: AwsClients } & Pick<Wait<unknown>, 'clock' | 'log' | 'signal'>
type Query = Record<string, string>

/** The files and folders whose keys begin with `key`, down to the next slash. @throws UserError if S3 refuses */
export async function listObjects(
  context: S3Context,
  { bucket, key: prefix }: S3Location,
): Promise<{ files: StoredFile[]; folders: string[] }> {
  let pages = ''
  let next: string | undefined
  do {
    const query = { 'list-type': '2', delimiter: '/', prefix, ...(next && { 'continuation-token': next }) }
    const page = await getObject(context, { bucket, key: '' }, text, query)
    pages += page
    next = elements(page, 'NextContinuationToken')[0]
  } while (next)
  return {
    files: elements(pages, 'Contents').map((item) => ({
      key: elements(item, 'Key').join(),
      modifiedAt: Date.parse(elements(item, 'LastModified').join()),
    })),
    folders: elements(pages, 'CommonPrefixes').flatMap((item) => elements(item, 'Prefix')),
  }
}

/** Passes an object to `consume`, and again if the connection breaks. @throws UserError if S3 refuses */
export function getObject<T>(
  context: S3Context,
  location: S3Location,
  consume: (body: IncomingMessage) => Promise<T>,
  query: Query = {},
): Promise<T> {
  const wait = {
    ...context,
    what: s3Url(location),
    withinSeconds: 120,
    next: `Check the connection to S3, and run ${thisStep()} again.`,
  }
  return retry(wait, isRetryable, async () => {
    let response = await send(context, context.aws.region, location, query)
    const region = response.headers['x-amz-bucket-region']
    if (typeof region === 'string' && region !== context.aws.region) {
      response.resume()
      response = await send(context, region, location, query)
    }
    if (response.statusCode === 200) return consume(response)
    throw refusal(location, response.statusCode, await text(response))
  })
}

async function send(
  { aws, signal }: S3Context,
  region: string,
  { bucket, key }: S3Location,
  query: Query,
): Promise<IncomingMessage> {
  const { credentials, sha256 } = aws.ssm.config
  const { requestHandler } = awsClients(region).ssm.config
  const { AWS_ENDPOINT_URL_S3: own, AWS_ENDPOINT_URL: common } = process.env
  const { protocol, hostname, host, port } = new URL(
    own || common || `https://s3.${region}.${awsDomain(region)}`,
  )
  const path = `/${bucket}/${key.split('/').map(encodeURIComponent).join('/')}`
  const signer = new SignatureV4({ service: 's3', region, credentials, sha256, uriEscapePath: false })
  const request = await signer.sign({
    method: 'GET',
    protocol,
    hostname,
    ...(port && { port: Number(port) }),
    path,
    query,
    headers: { host },
  })
  const { response } = await requestHandler.handle(request as never, signal && { abortSignal: signal })
  return response.body
}

const elements = (xml: string, tag: string): string[] =>
  [...xml.matchAll(new RegExp(`<${tag}>(.*?)</${tag}>`, 'gs'))].map(([, inner = '']) => inner)

const HINTS: Readonly<Record<string, string>> = {
  NoSuchBucket: 'Check the name of the bucket. To create one: aws s3 mb s3://NAME',
  AccessDenied:
    'Add policies/backup.json, with the name of the bucket, to the role of this job. The policies of the bucket and of its KMS key must allow it too.',
  InvalidObjectState:
    'A lifecycle rule has archived it. Bring it back with aws s3api restore-object, or choose a newer one.',
}

function refusal(location: S3Location, httpStatusCode: number | undefined, body: string): UserError {
  const [name = `HTTP ${httpStatusCode}`] = elements(body, 'Code')
  const cause = Object.assign(new Error(elements(body, 'Message').join()), {
    name,
    $metadata: { httpStatusCode },
  })
  const hint = HINTS[name] ?? errorHint(cause) ?? `Check that this works: aws s3 ls ${s3Url(location)}`
  return new UserError(`${s3Url(location)}: ${name}: ${cause.message}`, { hint, cause })
}
