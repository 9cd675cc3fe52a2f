import { createHash } from 'node:crypto'
import { encodeRfc3986 } from '../../wire/scalar-text.ts'
import { element } from '../../wire/write-xml.ts'
import type { Encryption, StoredObject } from '../../world/bucket.ts'
import { deleteContent, sizeOf } from './content.ts'
import {
  bucketOf,
  defaultEncryption,
  requestedEncryption,
  type S3Operation,
  type S3Reply,
  type S3Request,
  s3Fault,
  xmlFields,
  xmlReply,
} from './operation.ts'

/** An MD5 only for bodies in memory, which saves a second pass over large ones. On AWS it is none with KMS. */
export const etagOf = ({ body, sha256 }: S3Request): string =>
  `"${Buffer.isBuffer(body) ? createHash('md5').update(body).digest('hex') : sha256.slice(0, 32)}"`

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
      xmlFields({ Key: encode(entry), LastModified: modified.toISOString(), ETag: etag, Size: sizeOf(body) }),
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
  return xmlReply('ListBucketResult', head + items.join(''))
}

export function storeObject(
  request: S3Request,
  { body, etag }: Pick<StoredObject, 'body' | 'etag'>,
  requested: Encryption | undefined,
): void {
  const bucket = bucketOf(request)
  const encryption = requested ?? defaultEncryption(bucket)
  deleteContent(bucket.objects.get(request.key)?.body)
  bucket.objects.set(request.key, { body, etag, encryption, modified: new Date(request.world.clock.now()) })
}

function putObject(request: S3Request): S3Reply {
  const etag = etagOf(request)
  storeObject(request, { body: request.body, etag }, requestedEncryption(request))
  return { headers: { etag } }
}

function getObject(request: S3Request): S3Reply {
  const object = bucketOf(request).objects.get(request.key)
  if (!object) throw s3Fault('NoSuchKey', 404, 'The specified key does not exist.')
  const { body: content, etag, modified, encryption } = object
  const size = sizeOf(content)
  const headers = {
    etag,
    'last-modified': modified.toUTCString(),
    'content-type': 'binary/octet-stream',
    'x-amz-server-side-encryption': encryption?.algorithm ?? 'AES256',
  }
  const range = parseRange(String(request.headers['range']), size)
  if (!range) return { headers, slice: { content, start: 0, end: size } }
  return {
    status: 206,
    headers: { ...headers, 'content-range': `bytes ${range.start}-${range.end - 1}/${size}` },
    slice: { content, ...range },
  }
}

/** RFC 9110, "Byte ranges". A malformed range is ignored. */
function parseRange(header: string, size: number) {
  const [, first, last] = /^bytes=(\d*)-(\d*)$/.exec(header) ?? []
  if (!(first || last) || (last && Number(last) < Number(first))) return undefined
  const start = first ? Number(first) : Math.max(size - Number(last), 0)
  if (start >= size) throw s3Fault('InvalidRange', 416, 'The requested range is not satisfiable')
  return { start, end: first && last ? Math.min(Number(last) + 1, size) : size }
}

function deleteObject(request: S3Request): S3Reply {
  const { objects } = bucketOf(request)
  deleteContent(objects.get(request.key)?.body)
  objects.delete(request.key)
  return { status: 204 }
}

export const objectOperations: Readonly<Record<string, S3Operation>> = {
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
}
