import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Stubbed, startStubbed } from './stubbed.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

test.each([
  ['push', 'clusters/staging.yaml'],
  ['schedule', ''],
])('on %s, up runs with the config %j', async (event, config) => {
  const { calls, exitCode } = await stubbed.run({ workflow: 'cluster-in-git', event })
  expect(calls).toMatchObject([
    { inputs: { 'cluster-name': 'staging', 'on-busy': 'wait' }, credentials: true },
  ])
  expect([calls[0]?.inputs?.['config'] ?? '', exitCode]).toEqual([config, 0])
})
