import { createHash, randomUUID } from 'node:crypto'
import { encodeRfc3986 } from '../../wire/scalar-text.ts'
import { AwsFault } from '../../wire/service.ts'
import { element, escapeXml } from '../../wire/write-xml.ts'

interface StoredObject {
  readonly body: Buffer
  readonly etag: string
  readonly modified: Date
}

export interface Bucket {
  readonly region: string
  readonly objects: Map<string, StoredObject>
  /** The parts of unfinished uploads, by upload id and number. */
  readonly uploads: Map<string, Map<number, Buffer>>
}

export interface S3Request {
  readonly buckets: Map<string, Bucket>
  readonly name: string
  readonly key: string
  readonly query: URLSearchParams
  readonly range: string | undefined
  readonly body: Buffer
  readonly now: Date
}

export interface S3Reply {
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string | Buffer
}

interface S3Operation {
  /** Method, level and subresource. */
  readonly route: string
  /** The IAM action, without `s3:`. */
  readonly action: string
  readonly parameters?: readonly string[]
  handle(request: S3Request): S3Reply
}

/** Codes, statuses and messages: S3 API reference, "Error responses". */
export const s3Fault = (code: string, status: number, message: string) =>
  new AwsFault(code, message, { status })

export const xmlFields = (fields: Readonly<Record<string, string | number | boolean>>): string =>
  Object.entries(fields)
    .map(([tag, value]) => element(tag, escapeXml(String(value))))
    .join('')

const result = (tag: string, inner: string): S3Reply => ({
  body: `<${tag} xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${inner}</${tag}>`,
})

const etagOf = (body: Buffer) => `"${createHash('md5').update(body).digest('hex')}"`

function bucketOf({ buckets, name }: S3Request): Bucket {
  const bucket = buckets.get(name)
  if (!bucket) throw s3Fault('NoSuchBucket', 404, 'The specified bucket does not exist')
  return bucket
}

function createBucket({ buckets, name, body }: S3Request): S3Reply {
  if (!/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(name))
    throw s3Fault('InvalidBucketName', 400, 'The specified bucket is not valid.')
  if (buckets.has(name))
    throw s3Fault(
      'BucketAlreadyOwnedByYou',
      409,
      'Your previous request to create the named bucket succeeded and you already own it.',
    )
  const region = /<LocationConstraint>([\w-]+)</.exec(body.toString())?.[1] ?? 'us-east-1'
  buckets.set(name, { region, objects: new Map(), uploads: new Map() })
  return {}
}

function deleteBucket(request: S3Request): S3Reply {
  if (bucketOf(request).objects.size)
    throw s3Fault('BucketNotEmpty', 409, 'The bucket you tried to delete is not empty')
  request.buckets.delete(request.name)
  return { status: 204 }
}

function listObjects(request: S3Request): S3Reply {
  const { query } = request
  const { objects } = bucketOf(request)
  const [prefix, delimiter] = [query.get('prefix') ?? '', query.get('delimiter')]
  const after = Buffer.from(query.get('continuation-token') ?? '', 'base64').toString()
  const encode = query.has('encoding-type') ? encodeRfc3986 : String
  const folderOf = (key: string) => (delimiter ? key.slice(0, key.indexOf(delimiter, prefix.length) + 1) : '')
  const entries = [...objects.keys()]
    .filter((key) => key.startsWith(prefix))
    .map((key) => folderOf(key) || key)
  const rest = [...new Set(entries)]
    .sort((one, other) => (one < other ? -1 : 1))
    .filter((entry) => entry > after)
  const page = rest.slice(0, Math.min(Number(query.get('max-keys') ?? 1000), 1000))
  const items = page.map((entry) => {
    const object = objects.get(entry)
    if (!object || folderOf(entry)) return element('CommonPrefixes', xmlFields({ Prefix: encode(entry) }))
    const { modified, etag, body } = object
    return element(
      'Contents',
      xmlFields({ Key: encode(entry), LastModified: modified.toISOString(), ETag: etag, Size: body.length }),
    )
  })
  const IsTruncated = rest.length > page.length
  const head = xmlFields({
    Name: request.name,
    KeyCount: page.length,
    IsTruncated,
    ...(query.has('encoding-type') && { EncodingType: 'url' }),
    ...(IsTruncated && { NextContinuationToken: Buffer.from(page.at(-1) ?? '').toString('base64') }),
  })
  return result('ListBucketResult', head + items.join(''))
}

function putObject(request: S3Request): S3Reply {
  const { key, body, now } = request
  const etag = etagOf(body)
  bucketOf(request).objects.set(key, { body, etag, modified: now })
  return { headers: { etag } }
}

function getObject(request: S3Request): S3Reply {
  const object = bucketOf(request).objects.get(request.key)
  if (!object) throw s3Fault('NoSuchKey', 404, 'The specified key does not exist.')
  const { body, etag, modified } = object
  const headers = { etag, 'last-modified': modified.toUTCString(), 'content-type': 'binary/octet-stream' }
  const [, first, last] = /^bytes=(\d+)-(\d*)$/.exec(request.range ?? '') ?? []
  if (!first) return { headers, body }
  const end = Math.min(last ? Number(last) + 1 : body.length, body.length)
  const range = `bytes ${first}-${end - 1}/${body.length}`
  return {
    status: 206,
    headers: { ...headers, 'content-range': range },
    body: body.subarray(Number(first), end),
  }
}

function deleteObject(request: S3Request): S3Reply {
  bucketOf(request).objects.delete(request.key)
  return { status: 204 }
}

function createUpload(request: S3Request): S3Reply {
  const UploadId = randomUUID()
  bucketOf(request).uploads.set(UploadId, new Map())
  return result('InitiateMultipartUploadResult', xmlFields({ Key: request.key, UploadId }))
}

function partsOf(request: S3Request): Map<number, Buffer> {
  const parts = bucketOf(request).uploads.get(request.query.get('uploadId') ?? '')
  if (!parts) throw s3Fault('NoSuchUpload', 404, 'The specified upload does not exist.')
  return parts
}

function uploadPart(request: S3Request): S3Reply {
  partsOf(request).set(Number(request.query.get('partNumber')), request.body)
  return { headers: { etag: etagOf(request.body) } }
}

function completeUpload(request: S3Request): S3Reply {
  const parts = [...request.body.toString().matchAll(/<PartNumber>(\d+)</g)].map(([, number]) => {
    const part = partsOf(request).get(Number(number))
    if (!part) throw s3Fault('InvalidPart', 400, 'One or more of the specified parts could not be found.')
    return part
  })
  putObject({ ...request, body: Buffer.concat(parts) })
  bucketOf(request).uploads.delete(request.query.get('uploadId') ?? '')
  return result('CompleteMultipartUploadResult', xmlFields({ Key: request.key }))
}

export const s3Operations: Readonly<Record<string, S3Operation>> = {
  CreateBucket: { route: 'PUT bucket', action: 'CreateBucket', handle: createBucket },
  DeleteBucket: { route: 'DELETE bucket', action: 'DeleteBucket', handle: deleteBucket },
  ListObjectsV2: {
    route: 'GET bucket list-type',
    action: 'ListBucket',
    parameters: ['prefix', 'delimiter', 'continuation-token', 'max-keys', 'encoding-type'],
    handle: listObjects,
  },
  PutObject: { route: 'PUT object', action: 'PutObject', handle: putObject },
  GetObject: { route: 'GET object', action: 'GetObject', handle: getObject },
  HeadObject: { route: 'HEAD object', action: 'GetObject', handle: getObject },
  DeleteObject: { route: 'DELETE object', action: 'DeleteObject', handle: deleteObject },
  CreateMultipartUpload: { route: 'POST object uploads', action: 'PutObject', handle: createUpload },
  UploadPart: {
    route: 'PUT object uploadId',
    action: 'PutObject',
    parameters: ['partNumber'],
    handle: uploadPart,
  },
  CompleteMultipartUpload: { route: 'POST object uploadId', action: 'PutObject', handle: completeUpload },
}
