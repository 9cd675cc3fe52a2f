import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { callOf } from './call-of.ts'
import { writeWorkflow } from './repositories.ts'
import { SIX } from './six-steps.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed()
  for (const name of ['cluster-verify', 'cluster-down'])
    writeWorkflow(stubbed.caller, `call-${name}`, callOf(name, 'mine'))
})
afterAll(() => stubbed.close())

const call = (name: string, ...fail: string[]) =>
  stubbed.run({ workflow: `call-${name}`, event: 'workflow_dispatch' }, fail)
const given = { inputs: { 'cluster-name': 'mine', 'aws-region': 'eu-west-1' }, credentials: true }

test('cluster-verify verifies the cluster and uploads the report', async () => {
  const { calls, exitCode, annotations } = await call('cluster-verify')
  expect(calls).toMatchObject([{ action: 'verify-ha', ...given }])
  expect(exitCode).toBe(0)
  expect(annotations).toContainEqual(expect.stringMatching(/^notice: uploaded ha-report-mine-\d+: /))
})

test('cluster-verify fails with the verdict, uploads the report and diagnoses', async () => {
  const { calls, exitCode, annotations } = await call('cluster-verify', 'verify-ha')
  expect(calls).toMatchObject([{ action: 'verify-ha' }, { action: 'diagnose', ...given }])
  expect(exitCode).toBe(1)
  expect(annotations).toContainEqual(expect.stringMatching(/^notice: uploaded ha-report-mine-\d+: /))
})

test('cluster-down deletes the cluster by its name', async () => {
  const { calls, exitCode } = await call('cluster-down')
  expect(calls).toMatchObject([{ action: 'teardown', ...given }])
  expect(exitCode).toBe(0)
})

test.each([
  ['', ['', '', '']],
  ['      servers: 5\n      agents: 0\n      ttl: 2h\n', ['5', '0', '2h']],
])('cluster-up hands over only what its caller sets: %j', async (more, expected) => {
  writeWorkflow(stubbed.caller, 'sized', `${callOf('cluster-up', 'mine')}${more}`)
  const { calls } = await stubbed.run({ workflow: 'sized', event: 'workflow_dispatch' })
  const { inputs = {} } = calls[0] ?? {}
  expect(['servers', 'agents', 'ttl'].map((name) => (inputs[name] ?? '').trim())).toEqual(expected)
})

test.each([
  ["''", 'true', 'config'],
  ['on-failure', 'true', 'never'],
  ['always', 'false', 'never'],
])(
  'after a failure, cluster-up with teardown: %s gives keep-existing: %s',
  async (teardown, keeps, ofStep) => {
    writeWorkflow(stubbed.caller, 'failing', `${callOf('cluster-up', 'mine')}      teardown: ${teardown}\n`)
    const { calls } = await stubbed.run({ workflow: 'failing', event: 'workflow_dispatch' }, [
      'provision-nodes',
    ])
    // Only a teardown that the caller passes overrides the one in config.
    expect(calls[0]?.inputs['teardown'] ?? '').toBe(ofStep)
    expect(calls.at(-1)).toMatchObject({ action: 'teardown', inputs: { 'keep-existing': keeps } })
  },
)

test.each(['check-inputs', 'provision-nodes'])('a call that %s refuses deletes nothing', async (action) => {
  writeWorkflow(stubbed.caller, 'refused', callOf('cluster-up', 'mine'))
  const options = { workflow: 'refused', event: 'workflow_dispatch', outputs: { 'provision-nodes': {} } }
  const { actions, exitCode } = await stubbed.run(options, [action])
  expect([actions.includes('teardown'), exitCode]).toEqual([false, 1])
})

const localCall = () => callOf('cluster-local', 'mine').replace(/ +(role-to-assume|aws-region):.*\n/g, '')

const callLocal = (more: string, ...fail: string[]) => {
  writeWorkflow(stubbed.caller, 'call-cluster-local', `${localCall()}      ${more}\n`)
  return call('cluster-local', ...fail)
}

test('cluster-local without a cloud runs a real RKE2', async () => {
  const { actions, calls } = await callLocal('')
  expect(actions).toEqual(SIX)
  expect(calls[0].inputs.cloud).toBe('local')
})

const KEY = `rke2-action-${process.arch.toUpperCase()}--`

test.each([
  ['an empty cache', {}, [`notice: cached ${KEY}v1.37.4+rke2r1`]],
  ['an older patch', { STAND_IN_CACHED: `${KEY}v1.37.3+rke2r1` }, [`notice: cached ${KEY}v1.37.4+rke2r1`]],
  ['the same release', { STAND_IN_CACHED: `${KEY}v1.37.4+rke2r1` }, []],
  ['a cache on the runner', { XDG_CACHE_HOME: '/var/cache/runner' }, []],
])('with %s, cluster-local saves only what is new', async (_, env, saved) => {
  writeWorkflow(stubbed.caller, 'cached', localCall())
  const { annotations, exitCode } = await stubbed.run({
    workflow: 'cached',
    event: 'workflow_dispatch',
    env: { XDG_CACHE_HOME: '', ...env },
    outputs: { 'provision-nodes': { 'rke2-version': 'v1.37.4+rke2r1' } },
  })
  const found = annotations.filter((line) => line.includes('cached'))
  expect([exitCode, found]).toEqual([0, saved])
})

test('cluster-local simulates on request', async () => {
  const { actions, calls } = await callLocal('cloud: simulated')
  expect(actions).toEqual(['local-cloud', ...SIX, 'teardown'])
  expect(['cloud', 'servers', 'agents'].map((name) => (calls[1].inputs[name] ?? '').trim())).toEqual([
    '',
    '',
    '',
  ])
})

test.each([
  ['provision-nodes', ['local-cloud', 'provision-nodes', 'diagnose', 'teardown']],
  ['local-cloud', ['local-cloud']],
])('a simulation in which %s fails runs %j', async (fail, expected) => {
  const { actions, exitCode } = await callLocal('cloud: simulated', fail)
  expect({ actions, exitCode }).toEqual({ actions: expected, exitCode: 1 })
})

// act has a runner with the label ubuntu-latest, and skips a job that no runner has the labels for.
test.each([
  ['', ['teardown']],
  ['["self-hosted", "ubuntu-latest"]', ['teardown']],
  ['gpu', []],
])('runs-on: %s', async (labels, expected) => {
  writeWorkflow(stubbed.caller, 'on-runner', `${callOf('cluster-down', 'mine')}      runs-on: '${labels}'\n`)
  const { actions } = await stubbed.run({ workflow: 'on-runner', event: 'workflow_dispatch' })
  expect(actions).toEqual(expected)
})

test('cluster-down fails when something is left', async () => {
  const { exitCode } = await call('cluster-down', 'teardown')
  expect(exitCode).toBe(1)
})
