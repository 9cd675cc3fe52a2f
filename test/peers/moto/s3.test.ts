import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { expect, test } from '@jest/globals'
import { useAccount } from '../../../src/platform/aws/account.ts'
import { awsClients } from '../../../src/platform/aws/clients.ts'
import {
  deleteClusterBucket,
  ensureClusterBucket,
  listBuckets,
  locateBucket,
} from '../../../src/platform/aws/cluster-bucket.ts'
import { awsCode } from '../../../src/platform/aws/errors.ts'
import { retryOutage } from '../../../src/platform/aws/retry.ts'
import { getObject, headObject } from '../../../src/platform/aws/s3.ts'
import { callS3 } from '../../../src/platform/aws/s3-request.ts'
import { uploadObject } from '../../../src/platform/aws/s3-upload.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { startMoto } from './moto-server.ts'

test('our client for S3 creates, fills and deletes a cluster’s bucket in moto too', async () => {
  const { endpoint, close } = await startMoto()
  try {
    useAccount({ endpoint, credentials: { accessKeyId: 'testing', secretAccessKey: 'testing' } })
    const { signal } = new AbortController()
    const context = { aws: awsClients('eu-west-1'), clock: systemClock, log: silentLog, signal }
    // Moto ignores the tags in CreateBucket.
    const body =
      '<Tagging><TagSet><Tag><Key>rke2-action:cluster</Key><Value>shop</Value></Tag></TagSet></Tagging>'
    const bucket = await locateBucket(context, 'shop')
    const tag = () => callS3(context, bucket, { method: 'PUT', query: { tagging: '' }, body }, buffer)
    const [created] = await Promise.all([
      ensureClusterBucket(context, 'shop', { 'rke2-action:cluster': 'shop' }),
      retryOutage(context, 'the bucket', tag, (error) => awsCode(error) === 'NoSuchBucket'),
    ])
    if ('refused' in created) throw new Error(created.refused)
    const file = { ...created.folder, key: `${created.folder.key}/a b.tar` }
    const content = randomBytes(9 << 20)
    expect(await headObject(context, file)).toBeUndefined()
    await uploadObject(context, file, Readable.from([content]))
    expect(await headObject(context, file)).toEqual({ bytes: content.length })
    expect(content.equals(await getObject(context, file, buffer))).toBe(true)
    await callS3(context, file, { method: 'POST', query: { uploads: '' }, body: '' }, buffer)
    expect(await listBuckets(context, 5)).toEqual([{ cluster: 'shop', createdAt: expect.any(Number) }])
    expect(await deleteClusterBucket(context, 'shop')).toBe(true)
    expect(await listBuckets(context, 5)).toEqual([])
  } finally {
    useAccount({})
    await close()
  }
})
