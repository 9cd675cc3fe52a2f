import { createHash, randomUUID } from 'node:crypto'
import { element } from '../../wire/write-xml.ts'
import type { Upload } from '../../world/bucket.ts'
import { deleteContent } from './content.ts'
import { etagOf, storeObject } from './objects.ts'
import {
  bucketOf,
  elementsOf,
  requestedEncryption,
  type S3Operation,
  type S3Reply,
  type S3Request,
  s3Fault,
  textOf,
  xmlFields,
  xmlReply,
} from './operation.ts'

// S3 user guide, "Multipart upload limits".
const MIN_PART_BYTES = 5 << 20
const MAX_PARTS = 10_000

function createUpload(request: S3Request): S3Reply {
  const { key } = request
  const UploadId = randomUUID()
  bucketOf(request).uploads.set(UploadId, { key, encryption: requestedEncryption(request), parts: new Map() })
  return xmlReply('InitiateMultipartUploadResult', xmlFields({ Key: key, UploadId }))
}

function uploadOf(request: S3Request): Upload {
  const upload = bucketOf(request).uploads.get(request.query.get('uploadId') ?? '')
  if (upload?.key !== request.key) throw s3Fault('NoSuchUpload', 404, 'The specified upload does not exist.')
  return upload
}

function uploadPart(request: S3Request): S3Reply {
  const { parts } = uploadOf(request)
  const number = Number(request.query.get('partNumber'))
  if (!Number.isInteger(number) || number < 1 || number > MAX_PARTS)
    throw s3Fault('InvalidArgument', 400, 'Part number must be an integer between 1 and 10000, inclusive')
  const etag = etagOf(request)
  deleteContent(parts.get(number)?.body)
  parts.set(number, { body: request.body, etag })
  return { headers: { etag } }
}

function completeUpload(request: S3Request): S3Reply {
  const { parts, encryption } = uploadOf(request)
  const listed = elementsOf(request.body, 'Part').map((xml) => {
    const number = Number(textOf(xml, 'PartNumber'))
    const part = parts.get(number)
    if (!part || part.etag.slice(1, -1) !== textOf(xml, 'ETag')?.replaceAll('"', ''))
      throw s3Fault('InvalidPart', 400, 'One or more of the specified parts could not be found.')
    return { number, ...part }
  })
  if (!listed.length) throw s3Fault('MalformedXML', 400, 'The XML you provided was not well-formed')
  if (listed.some(({ number }, at) => number <= (listed[at - 1]?.number ?? 0)))
    throw s3Fault('InvalidPartOrder', 400, 'The list of parts was not in ascending order.')
  if (listed.slice(0, -1).some(({ body }) => body.length < MIN_PART_BYTES))
    throw s3Fault('EntityTooSmall', 400, 'Your proposed upload is smaller than the minimum allowed size')
  const digests = Buffer.from(listed.map(({ etag }) => etag.slice(1, -1)).join(''), 'hex')
  const etag = `"${createHash('md5').update(digests).digest('hex')}-${listed.length}"`
  storeObject(request, { body: listed.map(({ body }) => body), etag }, encryption)
  for (const { number } of listed) parts.delete(number)
  deleteUpload(request)
  return xmlReply('CompleteMultipartUploadResult', xmlFields({ Key: request.key, ETag: etag }))
}

function deleteUpload(request: S3Request): S3Reply {
  for (const { body } of uploadOf(request).parts.values()) deleteContent(body)
  bucketOf(request).uploads.delete(request.query.get('uploadId') ?? '')
  return { status: 204 }
}

function listUploads(request: S3Request): S3Reply {
  const items = [...bucketOf(request).uploads]
    .filter(([, { key }]) => key.startsWith(request.query.get('prefix') ?? ''))
    .map(([UploadId, { key }]) => element('Upload', xmlFields({ Key: key, UploadId })))
  return xmlReply('ListMultipartUploadsResult', xmlFields({ IsTruncated: false }) + items.join(''))
}

export const uploadOperations: Readonly<Record<string, S3Operation>> = {
  CreateMultipartUpload: { route: 'POST object uploads', action: 'PutObject', handle: createUpload },
  UploadPart: {
    route: 'PUT object uploadId',
    action: 'PutObject',
    parameters: ['partNumber'],
    handle: uploadPart,
  },
  CompleteMultipartUpload: { route: 'POST object uploadId', action: 'PutObject', handle: completeUpload },
  AbortMultipartUpload: {
    route: 'DELETE object uploadId',
    action: 'AbortMultipartUpload',
    handle: deleteUpload,
  },
  ListMultipartUploads: {
    route: 'GET bucket uploads',
    action: 'ListBucketMultipartUploads',
    parameters: ['prefix'],
    handle: listUploads,
  },
}
