import { randomBytes } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { expect, test } from '@jest/globals'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { bucketName } from '../../../src/decisions/state/bucket-name.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import { ensureClusterBucket } from '../../../src/platform/aws/cluster-bucket.ts'
import { getObject, headObject, presignGet } from '../../../src/platform/aws/s3.ts'
import { callS3 } from '../../../src/platform/aws/s3-request.ts'
import { uploadObject } from '../../../src/platform/aws/s3-upload.ts'
import { DEMANDS_KMS, KMS_KEY } from '../../features/backups/test-bucket.ts'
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

test('an upload survives errors and lost responses, and reads only four parts ahead', async () => {
  const { context, file, inject, directory } = await openS3()
  inject('error-after', 'UploadPart')
  inject('lose-answer', 'CompleteMultipartUpload')
  const content = Buffer.alloc(49 * MIB, randomBytes(1009))
  let [read, sent, ahead] = [0, 0, 0]
  async function* source() {
    for await (const chunk of chunksOf(content)) {
      ahead = Math.max(ahead, read - sent)
      read += chunk.length
      yield chunk
    }
  }
  await uploadObject(context, file, source(), { onProgress: (bytes) => (sent = bytes) })
  expect([sent, ahead <= 32 * MIB, ahead > 24 * MIB]).toEqual([content.length, true, true])
  expect(sha256(await getObject(context, file, buffer))).toBe(sha256(content))
  const range = { headers: { range: `bytes=${8 * MIB - 2}-${8 * MIB + 1}` } }
  expect(await callS3(context, file, range, buffer)).toEqual(content.subarray(8 * MIB - 2, 8 * MIB + 2))
  expect(readdirSync(directory)).toHaveLength(7)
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

test('an upload names the default key of a bucket that demands it', async () => {
  const { world, context, file, allowOnly } = await openS3()
  const encryption = { algorithm: 'aws:kms', keyId: KMS_KEY }
  Object.assign(world.buckets.get(BUCKET) ?? {}, { encryption, policy: policySchema.parse(DEMANDS_KMS) })
  const upload = () => uploadObject(context, file, chunksOf(Buffer.alloc(0)))
  expect(await upload()).toBe(0)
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

test('S3 refuses a small part before the last, another owner, and to delete a bucket with objects', async () => {
  const { context, file } = await openS3()
  const started = await callS3(context, file, { method: 'POST', query: { uploads: '' } }, buffer)
  const uploadId = /<UploadId>(.*?)</.exec(String(started))?.[1] ?? ''
  let body = ''
  for (const partNumber of ['1', '2']) {
    const part = { method: 'PUT', query: { uploadId, partNumber }, body: 'x' } as const
    const etag = await callS3(context, file, part, async (response) => response.resume().headers.etag)
    body += `<Part><PartNumber>${partNumber}</PartNumber><ETag>${etag}</ETag></Part>`
  }
  const complete = callS3(context, file, { method: 'POST', query: { uploadId }, body }, buffer)
  await expect(complete).rejects.toThrow('EntityTooSmall')
  await expect(headObject(context, { ...file, owner: '999999999999' })).rejects.toThrow('AccessDenied')
  await callS3(context, file, { method: 'PUT', body: 'x' }, buffer)
  await expect(callS3(context, { ...file, key: '' }, { method: 'DELETE' }, buffer)).rejects.toThrow(
    'BucketNotEmpty',
  )
})
