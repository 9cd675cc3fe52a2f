import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { expect, test } from '@jest/globals'
import { uploadObject } from '../../../src/features/container-images/upload-object.ts'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import {
  deleteClusterBucket,
  ensureClusterBucket,
  listBuckets,
  locateBucket,
} from '../../../src/platform/aws/cluster-bucket.ts'
import { awsCode } from '../../../src/platform/aws/errors.ts'
import { retry } from '../../../src/platform/aws/retry.ts'
import { getObject, headObject } from '../../../src/platform/aws/s3.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { userClient } from '../../features/backups/test-bucket.ts'
import { startMoto } from './moto-server.ts'

test('a cluster’s bucket is created, filled and deleted in moto too', async () => {
  const { endpoint, close } = await startMoto()
  try {
    const credentials = { accessKeyId: 'testing', secretAccessKey: 'testing' }
    useAccount({ endpoint, credentials })
    const s3 = userClient({ endpoint, ...credentials })
    const { signal } = new AbortController()
    const context = { aws: awsClients('eu-west-1'), clock: systemClock, log: silentLog, signal }
    // Moto ignores the tags in CreateBucket.
    const Tagging = { TagSet: [{ Key: 'rke2-action:cluster', Value: 'shop' }] }
    const { bucket: Bucket } = await locateBucket(context, 'shop')
    const tag = () => s3.putBucketTagging({ Bucket, Tagging })
    const [created] = await Promise.all([
      ensureClusterBucket(context, 'shop', { 'rke2-action:cluster': 'shop' }),
      retry(
        { ...context, what: 'the bucket', withinSeconds: 60, next: '' },
        (error) => awsCode(error) === 'NoSuchBucket',
        tag,
      ),
    ])
    if ('refused' in created) throw new Error(created.refused)
    const file = { ...created.folder, key: `${created.folder.key}/a b.tar` }
    const content = randomBytes(9 << 20)
    expect(await headObject(context, file)).toBeUndefined()
    await uploadObject(context, file, Readable.from([content]))
    expect(await headObject(context, file)).toEqual({ bytes: content.length })
    expect(content.equals(await getObject(context, file, buffer))).toBe(true)
    await s3.createMultipartUpload({ Bucket, Key: file.key })
    expect(await listBuckets(context)).toEqual([{ cluster: 'shop', createdAt: expect.any(Number) }])
    expect(await deleteClusterBucket(context, 'shop')).toBe(true)
    expect(await listBuckets(context)).toEqual([])
  } finally {
    useAccount({})
    await close()
  }
})
