import { expect, test } from '@jest/globals'
import { fetchBucketTags } from '../../src/platform/aws/cluster-bucket.ts'
import { fakeCluster } from './fake-cluster.ts'
import { endVirtualTime } from './skip-waits.ts'

test('a request that the end of a test cuts off is not retried in real time', async () => {
  const { context } = await fakeCluster()
  const virtual = setTimeout
  const timers = []
  const sleep = () => new Promise(() => timers.push(setTimeout))
  void fetchBucketTags({ ...context, clock: { now: Date.now, sleep } }, { bucket: 'late', key: '' })
  await endVirtualTime()
  expect(timers).toEqual([virtual])
})
