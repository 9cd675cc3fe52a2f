import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { SIX } from './six-steps.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

const TYPED = {
  'cluster-name': 'by-hand',
  task: 'create',
  cloud: 'aws',
  servers: '5',
  agents: '2',
  'rke2-version': 'v1.35',
  ttl: '90m',
  config: 'hubble: false',
  drills: 'lose-one-server',
  teardown: 'on-failure',
}
const CONFIG_JOB = { 'create-ephemeral-cluster/config': 'success' }
let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
})
afterAll(() => stubbed.close())

const configFile = () => join(stubbed.caller, '.github/cluster.yaml')
afterEach(() => rmSync(configFile(), { force: true }))

const create = (typed: Partial<typeof TYPED>, ...fail: string[]) =>
  stubbed.run(
    { workflow: 'create-ephemeral-cluster', event: 'workflow_dispatch', inputs: { ...TYPED, ...typed } },
    fail,
  )

test('passes all inputs to the six actions, with credentials and on Node 24', async () => {
  const { calls, jobs, exitCode, annotations } = await create({})
  const { cloud: _, teardown: __, task: ___, drills, ...requested } = TYPED
  expect(calls).toMatchObject([
    {
      action: 'provision-nodes',
      // The cleanup job deletes the cluster, so a teardown in config must not.
      inputs: { ...requested, 'aws-region': 'eu-west-1', teardown: 'never' },
      credentials: true,
      node: expect.stringMatching(/^v24\./),
    },
    ...SIX.slice(1, 5).map((action) => ({ action })),
    { action: 'verify-ha', inputs: { drills } },
  ])
  expect({ jobs, exitCode }).toEqual({ jobs: { ...CONFIG_JOB, 'up/cluster-up/up': 'success' }, exitCode: 0 })
  expect(annotations).toContainEqual(expect.stringMatching(/^notice: uploaded ha-report-by-hand-\d+: /))
})

test.each([
  [{ servers: 'default', agents: '', ttl: '' }, {}],
  [
    { servers: '1', agents: '0', ttl: '', drills: 'none' },
    { servers: '1', agents: '0' },
  ],
])('of the fields %j the action gets %j, and keeps the rest as it is', async (typed, expected) => {
  const { calls } = await create(typed)
  const { servers = '', agents = '', ttl = '' } = calls[0]?.inputs ?? {}
  const given = Object.entries({ servers, agents, ttl }).filter(([, value]) => value.trim())
  expect(Object.fromEntries(given)).toEqual(expected)
})

test.each([
  ['# ttl: 30d\nprotect: false', '4h'],
  ['hubble: false\nttl: 30d', ''],
  ['protect: true', ''],
])('with only a name and the config file %j, the action gets the ttl "%s"', async (settings, ttl) => {
  writeFileSync(configFile(), settings)
  const inputs = { 'cluster-name': 'by-hand' }
  const { calls, exitCode } = await stubbed.run({
    workflow: 'create-ephemeral-cluster',
    event: 'workflow_dispatch',
    inputs,
  })
  expect(exitCode).toBe(0)
  expect(calls[0]?.inputs['ttl'] ?? '').toBe(ttl)
})

test('without a ttl, provision-nodes gets the one that check-inputs gives to teardown: always', async () => {
  const { calls } = await stubbed.run({
    workflow: 'create-ephemeral-cluster',
    event: 'workflow_dispatch',
    inputs: { ...TYPED, teardown: 'always', ttl: '' },
    outputs: { 'check-inputs': { ttl: '4h' } },
  })
  expect(calls[0]?.inputs['ttl']).toBe('4h')
})

test.each([
  ['on-failure', ['provision-nodes', 'diagnose', 'teardown']],
  ['always', ['provision-nodes', 'diagnose', 'teardown']],
  ['never', ['provision-nodes', 'diagnose']],
])('a cluster that fails to come up, with teardown %s', async (teardown, expected) => {
  const { actions, calls, exitCode } = await create({ teardown }, 'provision-nodes')
  expect({ actions, exitCode }).toEqual({ actions: expected, exitCode: 1 })
  // By name only, and with its own credentials.
  expect(calls.at(-1)).toMatchObject({
    inputs: { 'cluster-name': 'by-hand', 'aws-region': 'eu-west-1' },
    credentials: true,
  })
})

test('a successful cluster is deleted at once if requested', async () => {
  const { actions, jobs } = await create({ teardown: 'always' })
  expect(actions).toEqual([...SIX, 'teardown'])
  expect(jobs).toEqual({ ...CONFIG_JOB, 'up/cluster-up/up': 'success', 'up/cluster-up/teardown': 'success' })
})

test('the cleanup keeps a cluster with this name that another run created', async () => {
  const { calls } = await create({}, 'provision-nodes')
  expect(calls.at(-1)).toMatchObject({ action: 'teardown', inputs: { 'only-own': 'true' } })
})

test('teardown runs even if the diagnosis fails', async () => {
  const { actions, exitCode } = await create({}, 'provision-nodes', 'diagnose')
  expect({ actions, exitCode }).toEqual({ actions: ['provision-nodes', 'diagnose', 'teardown'], exitCode: 1 })
})

test('a teardown that fails fails the run', async () => {
  const { jobs, exitCode } = await create({ teardown: 'always' }, 'teardown')
  expect({ teardown: jobs['up/cluster-up/teardown'], exitCode }).toEqual({ teardown: 'failure', exitCode: 1 })
})

test('cloud: local is three real servers with the repository’s config, without credentials', async () => {
  writeFileSync(configFile(), 'hubble: false')
  const { calls, actions, jobs, annotations } = await create({
    cloud: 'local',
    servers: 'default',
    config: '',
  })
  expect(actions).toEqual(SIX)
  expect(calls[0].inputs).toMatchObject({ cloud: 'local', servers: '3', config: '.github/cluster.yaml' })
  expect(calls.some((call) => call.credentials)).toBe(false)
  expect(annotations).toContainEqual(expect.stringMatching(/^warning: ttl has no effect/))
  expect(jobs).toEqual({ ...CONFIG_JOB, 'local/cluster-local/local': 'success' })
})

test.each([
  ['aws', [{ action: 'teardown', inputs: { 'cluster-name': 'by-hand' }, credentials: true }], 0],
  ['local', [], 1],
])('the task delete on %s creates nothing, and deletes only on AWS', async (cloud, calls, exitCode) => {
  expect(await create({ task: 'delete', cloud })).toMatchObject({ calls, exitCode })
})
