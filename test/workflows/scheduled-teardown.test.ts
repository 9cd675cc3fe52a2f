import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals'
import { refuseActions, type Stubbed, startStubbed, VARS } from './stubbed.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())
beforeEach(() => {
  stubbed.api.issues.length = 0
})

const sweep = (fail: string[], options = {}) =>
  stubbed.run(
    { workflow: 'scheduled-teardown', event: 'schedule', token: 'token-that-writes', ...options },
    fail,
  )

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

test('sweeps that fail share one issue, which only a real sweep that passes closes', async () => {
  const { issues } = stubbed.api
  await sweep([])
  expect(issues).toEqual([])
  await sweep(['sweep'])
  await sweep([], { vars: { AWS_REGION: 'eu-west-1' } })
  await sweep([], { event: 'workflow_dispatch', inputs: { 'dry-run': 'true' } })
  expect(issues).toMatchObject([
    {
      state: 'open',
      title: expect.stringContaining('eu-west-1'),
      body: expect.stringContaining('/actions/runs/1) failed'),
    },
  ])
  await sweep([], { vars: { ...VARS, AWS_REGION: 'us-east-2' } })
  expect(issues).toMatchObject([{ state: 'open' }])
  expect((await sweep([])).exitCode).toBe(0)
  expect(issues).toMatchObject([{ state: 'closed' }])
})

test('a sweep whose actions can’t be downloaded opens the issue, unless it is a dry run', async () => {
  refuseActions(stubbed, 'scheduled-teardown')
  await sweep([], { workflow: 'refused', event: 'workflow_dispatch', inputs: { 'dry-run': 'true' } })
  expect(stubbed.api.issues).toEqual([])
  await sweep([], { workflow: 'refused' })
  expect(stubbed.api.issues).toMatchObject([{ state: 'open' }])
})

test('a sweep that passes starts no second job, and closes the issues of sweeps without a region', async () => {
  const { issues } = stubbed.api
  await sweep(['sweep'], { vars: {} })
  await sweep(['sweep'], { vars: {} })
  expect(issues).toMatchObject([{ state: 'open' }])
  const { jobs } = await sweep([])
  expect(issues).toMatchObject([{ state: 'closed' }])
  expect(Object.values(jobs).filter((result) => result !== 'skipped')).toEqual(['success'])
})

test('without access to issues, a sweep that passes is green, with a warning', async () => {
  const { exitCode, annotations } = await stubbed.run({ workflow: 'scheduled-teardown', event: 'schedule' })
  expect([exitCode, annotations]).toEqual([0, [expect.stringMatching(/^warning: The issue/)]])
})
