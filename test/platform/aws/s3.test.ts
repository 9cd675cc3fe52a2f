import { randomBytes } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { expect, jest, test } from '@jest/globals'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { bucketName } from '../../../src/decisions/state/bucket-name.ts'
import { uploadObject } from '../../../src/features/container-images/upload-object.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { ensureClusterBucket } from '../../../src/platform/aws/cluster-bucket.ts'
import { getObject, headObject, listObjects, presignGet } from '../../../src/platform/aws/s3.ts'
import { createBucket, DEMANDS_KMS, KMS_KEY, userClient } from '../../features/backups/test-bucket.ts'
import { BUCKET, chunksOf, openS3, sha256, TAGS } from './open-s3.ts'

const MIB = 1 << 20

test('the bucket is created once, with its tags, also by two runs at once', async () => {
  const { world, context } = await openS3()
  expect(world.buckets.get(BUCKET)?.tags).toMatchObject(TAGS)
  const tags = { 'rke2-action:cluster': 'pr-1' }
  const [one, other] = await Promise.all([1, 2].map(() => ensureClusterBucket(context, 'pr-1', tags)))
  expect([one, other]).toEqual(
    Array(2).fill({ folder: expect.objectContaining({ bucket: bucketName('pr-1', world) }) }),
  )
  expect(world.buckets.size).toBe(2)
  expect(bucketName('a'.repeat(27), { account: world.account, region: 'ap-southeast-1' })).toHaveLength(63)
})

test('a role without rights is refused, and so is a bucket of that name without the tag', async () => {
  const { world, context, allowOnly } = await openS3()
  Object.assign(world.buckets.get(BUCKET) ?? {}, { tags: {} })
  expect(await ensureClusterBucket(context, 'shop', TAGS)).toEqual({
    refused: expect.stringMatching(/lacks the tag/),
  })
  allowOnly('s3:CreateBucket')
  expect(await ensureClusterBucket(context, 'pr-1', TAGS)).toMatchObject({
    refused: expect.stringMatching(/s3:TagResource/),
  })
  expect(world.buckets.size).toBe(1)
})

test('an upload survives errors and lost responses, and reads only five parts ahead', async () => {
  const { context, file, inject, directory } = await openS3()
  inject('error-after', 'UploadPart')
  inject('lose-answer', 'CompleteMultipartUpload')
  const content = Buffer.alloc(57 * MIB, randomBytes(1009))
  let [read, sent, ahead] = [0, 0, 0]
  async function* source() {
    for await (const chunk of chunksOf(content)) {
      ahead = Math.max(ahead, read - sent)
      read += chunk.length
      yield chunk
    }
  }
  await uploadObject(context, file, source(), { onProgress: (bytes) => (sent = bytes) })
  expect(sent).toBe(content.length)
  expect(ahead).toBeLessThan(40 * MIB)
  expect(sha256(await getObject(context, file, buffer))).toBe(sha256(content))
  expect(readdirSync(directory)).toHaveLength(8)
})

test('an upload whose source fails leaves neither an object nor parts', async () => {
  const { world, context, file, directory } = await openS3()
  async function* source() {
    yield Buffer.alloc(9 * MIB)
    throw new Error('docker save failed')
  }
  await expect(uploadObject(context, file, source())).rejects.toThrow('docker save failed')
  expect(await headObject(context, file)).toBeUndefined()
  expect([world.buckets.get(BUCKET)?.uploads.size, readdirSync(directory)]).toEqual([0, []])
})

test('a refused upload leaves its source intact, and reports the refusal even if it can’t be aborted', async () => {
  const { world, context, file, allowOnly } = await openS3()
  allowOnly('s3:PutObject')
  world.faults.inject({ name: 'refuse:UploadPart/NeverSeenBefore', message: 'no', count: 100 })
  const [warning, onSourceError] = [jest.fn(), jest.fn()]
  async function* source() {
    try {
      yield* chunksOf(Buffer.alloc(57 * MIB))
    } catch (error) {
      onSourceError(error)
    }
  }
  const upload = uploadObject({ ...context, log: { ...context.log, warning } }, file, source())
  await expect(upload).rejects.toFailWith('s3-request-failed', 'NeverSeenBefore')
  expect(warning).toHaveBeenCalledWith(expect.stringContaining('s3:AbortMultipartUpload'))
  expect(onSourceError).not.toHaveBeenCalled()
})

test('a bucket in another region is found once, and its presigned URL has no checksum parameter', async () => {
  const { world, context, account } = await openS3()
  await (await createBucket(account, 'acme', 'us-west-2')).put('a/b', 'x')
  const file = { bucket: 'acme', key: 'a/b' }
  expect((await listObjects(context, file)).files).toMatchObject([{ key: 'a/b', bytes: 1 }])
  expect(await headObject(context, file)).toEqual({ bytes: 1 })
  expect(world.calls.get('s3:HeadObject')).toBe(1)
  const url = await presignGet(context, file, 60)
  expect(url).toMatch(/^https:\/\/s3\.us-west-2\.amazonaws\.com\/acme\/a\/b\?/)
  expect(url).not.toMatch(/checksum/i)
})

test('an upload names the default key of a bucket that demands it', async () => {
  const { world, context, file, allowOnly } = await openS3()
  const encryption = { algorithm: 'aws:kms', keyId: KMS_KEY }
  Object.assign(world.buckets.get(BUCKET) ?? {}, { encryption, policy: policySchema.parse(DEMANDS_KMS) })
  const upload = () => uploadObject(context, file, chunksOf(Buffer.alloc(0)))
  await upload()
  expect(await headObject(context, file)).toEqual({ bytes: 0 })
  allowOnly('s3:*')
  await expect(upload()).rejects.toThrow('kms:GenerateDataKey')
  allowOnly('s3:PutObject', 'kms:*')
  await expect(upload()).rejects.toFailWith('s3-request-failed', 'explicit deny in a resource-based policy')
})

test('with AWS_USE_FIPS_ENDPOINT the bucket is part of a FIPS host name', async () => {
  const { context } = await openS3()
  process.env['AWS_USE_FIPS_ENDPOINT'] = 'true'
  const url = await presignGet(
    { ...context, aws: awsClients('us-east-2') },
    { bucket: 'acme', key: 'a/b' },
    60,
  )
  expect(url).toMatch(/^https:\/\/acme\.s3-fips\.us-east-2\.amazonaws\.com\/a\/b\?/)
})

test('S3 serves a range, and refuses a small part before the last, another owner, and to delete a bucket with objects', async () => {
  const { context, file, account } = await openS3()
  const s3 = userClient(account)
  const object = { Bucket: file.bucket, Key: file.key }
  const { UploadId } = await s3.createMultipartUpload(object)
  const Parts = []
  for (const PartNumber of [1, 2])
    Parts.push({ PartNumber, ...(await s3.uploadPart({ ...object, UploadId, PartNumber, Body: 'x' })) })
  const complete = s3.completeMultipartUpload({ ...object, UploadId, MultipartUpload: { Parts } })
  await expect(complete).rejects.toMatchObject({ name: 'EntityTooSmall' })
  await expect(headObject(context, { ...file, owner: '999999999999' })).rejects.toThrow('AccessDenied')
  await s3.putObject({ ...object, Body: 'abcd' })
  const { Body } = await s3.getObject({ ...object, Range: 'bytes=1-2' })
  expect(await Body.transformToString()).toBe('bc')
  await expect(s3.deleteBucket(object)).rejects.toMatchObject({ name: 'BucketNotEmpty' })
})
