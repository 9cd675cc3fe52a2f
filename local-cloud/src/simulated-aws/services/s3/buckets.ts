import { element } from '../../wire/write-xml.ts'
import type { Bucket } from '../../world/bucket.ts'
import { policySchema } from '../../world/policy.ts'
import { deleteContent } from './content.ts'
import {
  bucketOf,
  defaultEncryption,
  elementsOf,
  notImplemented,
  type S3Operation,
  type S3Reply,
  type S3Request,
  s3Fault,
  textOf,
  xmlFields,
  xmlReply,
} from './operation.ts'

export const requestedTags = ({ body }: S3Request): Record<string, string> =>
  Object.fromEntries(elementsOf(body, 'Tag').map((tag) => [textOf(tag, 'Key'), textOf(tag, 'Value') ?? '']))

function createBucket(request: S3Request): S3Reply {
  const { world, name, body } = request
  const constraint = textOf(body, 'LocationConstraint')
  if (constraint === 'us-east-1')
    throw s3Fault('InvalidLocationConstraint', 400, 'The specified location-constraint is not valid')
  const region = constraint ?? 'us-east-1'
  validateName(request, region)
  if (world.buckets.has(name))
    throw s3Fault(
      'BucketAlreadyOwnedByYou',
      409,
      'Your previous request to create the named bucket succeeded and you already own it.',
    )
  const { faults, clock, speed } = world
  world.buckets.set(name, {
    ...{ region, createdAt: clock.now(), objects: new Map(), uploads: new Map() },
    tags: faults.triggers('bucket-without-tags') ? {} : requestedTags(request),
    ...(faults.triggers('bucket-late') && { missingUntil: clock.now() + 30_000 / speed }),
  })
  return {}
}

/** S3 user guide, "General purpose bucket naming rules" and "Namespaces for general purpose buckets". */
function validateName({ world, name, headers }: S3Request, region: string): void {
  if (!/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(name))
    throw s3Fault('InvalidBucketName', 400, 'The specified bucket is not valid.')
  const suffix = `-${world.account}-${region}-an`
  if (headers['x-amz-bucket-namespace'] === 'account-regional') {
    if (!name.endsWith(suffix))
      throw s3Fault('InvalidBucketNamespace', 400, `The bucket name does not end with ${suffix}.`)
  } else if (/-\d{12}-[a-z0-9-]+-an$/.test(name))
    throw s3Fault('MissingNamespaceHeader', 400, 'The request lacks the header x-amz-bucket-namespace.')
}

/** Unfinished uploads block the deletion of directory buckets only (S3 API reference, "DeleteBucket"). */
function deleteBucket(request: S3Request): S3Reply {
  const { objects, uploads } = bucketOf(request)
  if (objects.size) throw s3Fault('BucketNotEmpty', 409, 'The bucket you tried to delete is not empty')
  for (const { parts } of uploads.values()) for (const { body } of parts.values()) deleteContent(body)
  request.world.buckets.delete(request.name)
  return { status: 204 }
}

function listBuckets({ world, query }: S3Request): S3Reply {
  const items = [...world.buckets]
    .filter(([name]) => name.startsWith(query.get('prefix') ?? ''))
    .filter(([, { region }]) => region === (query.get('bucket-region') ?? region))
    .map(([Name, { region, createdAt = 0 }]) =>
      element(
        'Bucket',
        xmlFields({ Name, BucketRegion: region, CreationDate: new Date(createdAt).toISOString() }),
      ),
    )
  return xmlReply(
    'ListAllMyBucketsResult',
    element('Buckets', items.sort((a, b) => a.localeCompare(b)).join('')),
  )
}

function getTags(request: S3Request): S3Reply {
  const tags = Object.entries(bucketOf(request).tags ?? {})
  if (!tags.length) throw s3Fault('NoSuchTagSet', 404, 'The TagSet does not exist')
  const items = tags.map(([Key, Value]) => element('Tag', xmlFields({ Key, Value })))
  return xmlReply('Tagging', element('TagSet', items.join('')))
}

function update(request: S3Request, change: Partial<Bucket>): S3Reply {
  request.world.buckets.set(request.name, { ...bucketOf(request), ...change })
  return {}
}

function getEncryption(request: S3Request): S3Reply {
  const { algorithm, keyId } = defaultEncryption(bucketOf(request))
  const fields = xmlFields({ SSEAlgorithm: algorithm, ...(keyId && { KMSMasterKeyID: keyId }) })
  const rule = element('Rule', element('ApplyServerSideEncryptionByDefault', fields))
  return xmlReply('ServerSideEncryptionConfiguration', rule)
}

function putEncryption(request: S3Request): S3Reply {
  const algorithm = textOf(request.body, 'SSEAlgorithm')
  if (!algorithm) throw s3Fault('MalformedXML', 400, 'The XML you provided was not well-formed')
  return update(request, { encryption: { algorithm, keyId: textOf(request.body, 'KMSMasterKeyID') } })
}

function putPolicy(request: S3Request): S3Reply {
  const { data: policy, error } = policySchema.safeParse(String(request.body))
  if (!policy) throw s3Fault('MalformedPolicy', 400, error.issues.map(({ message }) => message).join('; '))
  if (policy.Statement.some(({ Effect, Principal }) => Effect !== 'Deny' || Principal !== '*'))
    throw notImplemented('bucket policies other than Deny for the principal "*"')
  return { ...update(request, { policy }), status: 204 }
}

export const bucketOperations: Readonly<Record<string, S3Operation>> = {
  ListBuckets: {
    route: 'GET account',
    action: 'ListAllMyBuckets',
    parameters: ['prefix', 'bucket-region'],
    handle: listBuckets,
  },
  CreateBucket: { route: 'PUT bucket', action: 'CreateBucket', handle: createBucket },
  DeleteBucket: { route: 'DELETE bucket', action: 'DeleteBucket', handle: deleteBucket },
  GetBucketTagging: { route: 'GET bucket tagging', action: 'GetBucketTagging', handle: getTags },
  GetBucketEncryption: {
    route: 'GET bucket encryption',
    action: 'GetEncryptionConfiguration',
    handle: getEncryption,
  },
  PutBucketEncryption: {
    route: 'PUT bucket encryption',
    action: 'PutEncryptionConfiguration',
    handle: putEncryption,
  },
  PutBucketPolicy: { route: 'PUT bucket policy', action: 'PutBucketPolicy', handle: putPolicy },
}
