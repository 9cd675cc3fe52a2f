import { expect, test } from '@jest/globals'
import { readPending } from '../../../src/actions/verify-ha/verify-cluster.ts'

test('settings that can’t be read are a caveat', async () => {
  const context = {
    aws: { ssm: { send: () => Promise.reject(new Error('the parameter is damaged')) } },
    spec: { clusterName: 'shop' },
    signal: new AbortController().signal,
    log: { warning: () => undefined },
  }
  expect(await readPending(context)).toEqual({ pendingSettings: ['unknown'] })
})
