import { expect, jest, test } from '@jest/globals'
import { skipWaits } from '../../../../test/simulator/skip-waits.ts'
import { type Controller, runController } from '../../../src/simulated-rke2/engine/controllers/controller.ts'
import { builtin } from '../../../src/simulated-rke2/engine/store/resources.ts'

const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', resourceVersion: '2' } }

/** How many pods exist after two rounds of a controller that wants one, with a cache that catches up only when it is asked to. */
async function podsAfterTwoRounds({ stored = [], reached = async () => {} }) {
  skipWaits()
  let cached = []
  const objects = {
    cached: () => cached,
    settle: async () => {
      cached = [...stored]
    },
    create: async () => {
      stored.push(pod)
      return pod
    },
  }
  const term = new AbortController()
  let rounds = 0
  await new Promise<void>((resolve) => {
    const controller: Controller = {
      name: 'one-pod',
      watches: ['pods'],
      async reconcile(control) {
        if (!control.list('pods').length) await control.create(builtin('pods'), pod)
        if (++rounds === 2) resolve()
        return 0
      },
    }
    const cache = { subscribe: () => () => {}, reached }
    runController(controller, { cache, objects } as never, term.signal)
  })
  term.abort()
  return stored.length
}

test('a new leader doesn’t create again what the former one has created', async () => {
  expect(await podsAfterTwoRounds({ stored: [pod] })).toBe(1)
})

test('nothing is created twice while etcd’s watch is behind', async () => {
  const reached = () => Promise.reject(new Error('etcd’s watch is behind'))
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await podsAfterTwoRounds({ reached })).toBe(1)
  expect(write.mock.calls.join()).toContain('watch is behind')
})
