import { Readable } from 'node:stream'
import { expect, jest, test } from '@jest/globals'
import { evictPod } from '../../../src/simulated-rke2/engine/http/evict-pod.ts'

test('an Eviction without deleteOptions deletes its pod', async () => {
  const body = Readable.from([Buffer.from('{"kind":"Eviction"}')])
  const objects = { get: async () => ({ metadata: {}, status: {} }), delete: jest.fn() }
  const response = { writeHead: () => response, end() {} }
  await evictPod({
    api: { objects },
    info: { namespace: 'default', name: 'shop' },
    query: new URLSearchParams(),
    request: Object.assign(body, { headers: { 'content-type': 'application/json' } }),
    response,
  })
  expect(objects.delete.mock.calls).toMatchObject([[{ name: 'shop' }, {}]])
})
