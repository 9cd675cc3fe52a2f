import { expect, test } from '@jest/globals'
import { running } from '../../operations/running.ts'

const SAVE = 'save shop --as golden'

test('a save that was killed while it deleted the cluster is finished, without a second save', async () => {
  const { ok, run, world } = await running()
  const { calls } = await run(`${SAVE} --then delete`, { signal: 'SIGKILL', at: /TerminateInstances/ })
  expect(calls).not.toContain('StartInstances')
  const images = [...world.images.keys()]
  const { outputs } = await ok(`${SAVE} --then delete --json`)
  expect([new Set(JSON.parse(outputs['image-ids'])), world.roles.size]).toEqual([new Set(images), 0])
})

test('a cancelled save starts the cluster again, and deletes only its own images', async () => {
  const { ok, run, machines, world } = await running()
  await ok(SAVE)
  const images = [...world.images.keys()]
  await run(`uses ${SAVE}`, { signal: 'SIGINT', at: /CreateImage/ })
  expect([machines().map(({ isReady }) => isReady), [...world.images.keys()]]).toEqual([[true, true], images])
})

test('a pod that does not come back fails the run, but keeps the save and blocks no later command', async () => {
  const { ok, run, account, world } = await running()
  account.amend('await-resumed', () => ({ missing: 'shop/web' }))
  const { exitCode, text } = await run(`${SAVE} --timeout 1m`)
  expect([exitCode, text, world.images.size]).toEqual([1, expect.stringContaining('shop/web'), 2])
  await ok('scale shop --agents 1')
})
