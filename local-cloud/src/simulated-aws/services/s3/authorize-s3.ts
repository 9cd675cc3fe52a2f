import type { Authorization } from '../../wire/authorization.ts'
import type { Bucket, Encryption } from '../../world/bucket.ts'
import { decide } from '../../world/policy.ts'
import { authorizeAction } from '../authorize.ts'
import { requestedTags } from './buckets.ts'
import { defaultEncryption, requestedEncryption, type S3Request, s3Fault } from './operation.ts'

// What S3 asks of KMS in the caller's name (S3 user guide, "Using server-side encryption with AWS KMS keys", "Multipart upload API and permissions").
const KMS_ACTIONS: Readonly<Record<string, readonly string[]>> = {
  PutObject: ['kms:GenerateDataKey'],
  CreateMultipartUpload: ['kms:GenerateDataKey'],
  UploadPart: ['kms:Decrypt'],
  GetObject: ['kms:Decrypt'],
}

/** Checks the caller's policies, the bucket's policy and the use of its KMS key. @throws AwsFault AccessDenied */
export function authorizeS3(
  request: S3Request,
  caller: Authorization,
  operation: string,
  action: string,
): void {
  if (operation === 'CreateBucket') authorizeCreation(request, caller)
  else if (request.name) authorizeUse(request, caller, operation, action)
  else authorizeAction(request.world, caller, `s3:${action}`, '*')
}

function authorizeUse(request: S3Request, caller: Authorization, operation: string, action: string): void {
  const { world, name, key, query, headers } = request
  const bucket = world.buckets.get(name)
  // Anybody learns that a bucket does not exist.
  if (!bucket) return
  if ((headers['x-amz-expected-bucket-owner'] ?? world.account) !== world.account)
    throw s3Fault('AccessDenied', 403, 'Access Denied')
  // The requests of an upload have the encryption of its first one.
  const requested =
    bucket.uploads.get(query.get('uploadId') ?? '')?.encryption ?? requestedEncryption(request)
  const arn = `arn:aws:s3:::${name}`
  const keys = { 's3:resourceaccount': [world.account], ...encryptionKeys(requested) }
  const question = { action: `s3:${action}`, resource: key ? `${arn}/${key}` : arn, keys }
  authorizeAction(world, caller, question.action, question.resource, keys)
  assertNotDenied(bucket, question)
  const object = bucket.objects.get(key)
  // That a key does not exist, only those learn who may list the bucket.
  if (action === 'GetObject' && !object) authorizeAction(world, caller, 's3:ListBucket', arn, keys)
  const encryption = action === 'GetObject' ? object?.encryption : (requested ?? defaultEncryption(bucket))
  if (encryption?.keyId) authorizeKey(request, caller, encryption.keyId, KMS_ACTIONS[operation] ?? [])
}

const encryptionKeys = (requested: Encryption | undefined) => ({
  ...(requested && { 's3:x-amz-server-side-encryption': [requested.algorithm] }),
  ...(requested?.keyId && { 's3:x-amz-server-side-encryption-aws-kms-key-id': [requested.keyId] }),
})

function assertNotDenied({ policy }: Bucket, question: Parameters<typeof decide>[1]): void {
  const keys = { ...question.keys, 'aws:securetransport': ['true'] }
  if (policy && decide([policy], { ...question, keys }) === 'denied')
    throw s3Fault(
      'AccessDenied',
      403,
      `User is not authorized to perform: ${question.action} on resource: "${question.resource}" with an explicit deny in a resource-based policy`,
    )
}

/** Every key has the default key policy, which leaves the decision to IAM. */
function authorizeKey(
  { world }: S3Request,
  caller: Authorization,
  keyId: string,
  actions: readonly string[],
) {
  const arn = keyId.startsWith('arn:') ? keyId : `arn:aws:kms:${caller.region}:${world.account}:key/${keyId}`
  for (const action of actions)
    authorizeAction(world, caller, action, arn, { 'kms:viaservice': [`s3.${caller.region}.amazonaws.com`] })
}

/** Tags need s3:TagResource too (S3 API reference, "CreateBucketConfiguration"). */
function authorizeCreation(request: S3Request, caller: Authorization): void {
  const { world, name } = request
  const tags = Object.entries(requestedTags(request))
  const keys = {
    's3:resourceaccount': [world.account],
    'aws:tagkeys': tags.map(([key]) => key),
    ...Object.fromEntries(tags.map(([key, value]) => [`aws:requesttag/${key.toLowerCase()}`, [value]])),
  }
  for (const action of ['s3:CreateBucket', ...(tags.length ? ['s3:TagResource'] : [])])
    authorizeAction(world, caller, action, `arn:aws:s3:::${name}`, keys)
}
