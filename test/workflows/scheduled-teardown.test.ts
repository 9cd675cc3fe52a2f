import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { type Stubbed, startStubbed } from './stubbed.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

test.each([
  ['schedule', {}, 'false'],
  ['workflow_dispatch', { 'dry-run': 'true' }, 'true'],
  ['workflow_dispatch', { 'dry-run': 'false' }, 'false'],
])('%s with %j sweeps with dry-run %s', async (event, inputs, dryRun) => {
  const { calls, exitCode } = await stubbed.run({
    workflow: 'scheduled-teardown',
    event,
    inputs,
    payload: { schedule: '17 * * * *' },
  })
  expect(calls).toMatchObject([
    { action: 'sweep', inputs: { 'aws-region': 'eu-west-1', 'dry-run': dryRun }, credentials: true },
  ])
  expect(exitCode).toBe(0)
})

test('a sweep that fails fails the run', async () => {
  const { exitCode } = await stubbed.run({ workflow: 'scheduled-teardown', event: 'schedule' }, ['sweep'])
  expect(exitCode).toBe(1)
})

test('a missing role is an error', async () => {
  const { actions, log, exitCode } = await stubbed.run({
    workflow: 'scheduled-teardown',
    event: 'schedule',
    vars: { AWS_REGION: 'eu-west-1' },
  })
  expect({ actions, exitCode }).toEqual({ actions: [], exitCode: 1 })
  expect(log).toContain('Not authorized')
})
