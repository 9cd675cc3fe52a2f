import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Stubbed, startStubbed } from './stubbed.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

test.each([
  [{}, 'true'],
  [{ confirm: 'mine' }, 'false'],
])('with %j, dry-run is %s', async (more, dryRun) => {
  const inputs = { 'cluster-name': 'mine', ...more }
  const { calls } = await stubbed.run({ workflow: 'recover-cluster', event: 'workflow_dispatch', inputs })
  expect(calls).toMatchObject([
    { action: 'recover', inputs: { ...inputs, 'dry-run': dryRun }, credentials: true },
  ])
})
