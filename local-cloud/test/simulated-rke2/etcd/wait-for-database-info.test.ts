import { expect, jest, test } from '@jest/globals'
import { waitForDatabaseInfo } from '../../../src/simulated-rke2/etcd/wait-for-database-info.ts'

const member = { name: 'n1-993d8281', clientURLs: ['https://10.77.0.11:2379'] }

test('requests to a first server without etcd are retried', async () => {
  const answers = [
    () => Promise.reject(new Error('connect ECONNREFUSED 127.0.0.1:2379')),
    () => Promise.reject(new Error('starting')),
    () => Promise.resolve({ members: [member] }),
  ]
  const get = () => answers.shift()?.() ?? Promise.reject(new Error('asked too often'))
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await waitForDatabaseInfo({ get }, 1)).toEqual({ members: [member] })
  expect(write.mock.calls.join()).toContain('ECONNREFUSED')
  expect(answers).toEqual([])
})

test('an invalid response is an error and not retried', async () => {
  await expect(waitForDatabaseInfo({ get: () => Promise.resolve({}) }, 1)).rejects.toThrow('members')
})
