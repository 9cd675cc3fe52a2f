import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { inputRows } from '../../../bin/build/action-yml.ts'
import { selectCluster } from '../../../src/entry/actions/job-cluster.ts'
import { asStep } from '../../../src/entry/actions/run-step.ts'
import { allActions } from '../../../src/entry/all-actions.ts'
import { commands } from '../../../src/entry/cli/commands.ts'
import { writeJobCloud } from '../../../src/platform/github/job-cloud.ts'
import { newClusterName } from '../../../src/platform/github/new-cluster-name.ts'
import { useLocalAdvice } from '../../../src/runtime/advice.ts'
import { processMark } from '../../../src/runtime/process-mark.ts'
import { readRequest } from '../../../src/settings/read-request.ts'
import { stepIo } from '../../operations/step-io.ts'

const root = mkdtempSync(join(tmpdir(), 'run-step-'))
afterAll(() => useLocalAdvice(false))
afterAll(() => rmSync(root, { recursive: true }))

/** A job whose steps only note their inputs and environment. */
function job(variables: NodeJS.ProcessEnv = {}) {
  const temp = mkdtempSync(join(root, 'job-'))
  const env = {
    GITHUB_RUN_ID: '7',
    GITHUB_JOB: 'test',
    RUNNER_TEMP: temp,
    AWS_REGION: 'eu-west-1',
    ...variables,
  }
  async function step(id: string, inputs: Record<string, string> = {}, more = {}) {
    const own = Object.entries(inputs).map(([name, value]) => [`INPUT_${name.toUpperCase()}`, value])
    const stepEnv = { ...env, ...more, ...Object.fromEntries(own) }
    const action = { ...allActions.find((one) => one.id === id), run: async (parsed) => parsed }
    const { io, lines } = stepIo({})
    const parsed = await asStep(action, stepEnv).run({}, io)
    const spec = () => readRequest(parsed.given).spec
    return { name: parsed['cluster-name'], inputs: parsed, spec, lines }
  }
  return { env, step }
}

const needName = allActions
  .filter(({ inputs, withoutName }) => 'cluster-name' in inputs.shape && !withoutName)
  .map(({ id }) => id)

test.each(['.', 'provision-nodes'])(
  '%s without a name creates a cluster that goes with the job',
  async (id) => {
    const { step } = job()
    const [first, second] = [await step(id), await step(id)]
    expect(first.spec()).toMatchObject({ clusterName: first.name, teardown: 'always' })
    expect(second.name).not.toBe(first.name)
  },
)

test.each([
  [{ teardown: 'never' }, 'never'],
  [{ config: 'teardown: never' }, 'never'],
  [{ teardown: 'on-failure' }, 'on-failure'],
  [{ 'cluster-name': 'prod' }, 'never'],
])('with %j teardown is %s', async (inputs, teardown) => {
  expect((await job().step('.', inputs)).spec().teardown).toBe(teardown)
})

test('an empty name does not select the cluster in config, as it may be a typo in an expression', async () => {
  const step = job().step('.', { config: 'cluster-name: prod', teardown: 'always' })
  await expect(step).rejects.toFailWith('cluster-name-in-config')
})

test.each([
  [{ GITHUB_EVENT_NAME: 'pull_request', GITHUB_REF: 'refs/pull/1234567/merge' }, /^pr-1234567-\w{10}$/],
  [{ GITHUB_EVENT_NAME: 'pull_request_target', GITHUB_REF: 'refs/heads/main' }, /^pr-\w{10}$/],
  [{ GITHUB_EVENT_NAME: 'push', GITHUB_RUN_NUMBER: '12' }, /^ci-12-\w{10}$/],
])('the name for %j is %s, and leaves room for any exposed port', async (env, pattern) => {
  expect(newClusterName(env)).toMatch(pattern)
  expect((await job(env).step('.', { expose: '30080', 'expose-cidrs': '10.0.0.0/8' })).name).toMatch(pattern)
})

test('later steps find the cluster and its region, also after the job has switched regions', async () => {
  const { step } = job()
  const { name } = await step('.')
  const { inputs } = await step('teardown', {}, { AWS_REGION: 'us-east-1' })
  expect(inputs).toMatchObject({ 'cluster-name': name, 'aws-region': 'eu-west-1' })
})

test('an empty name only reads a cluster that has a name', async () => {
  const { step } = job()
  await step('.', { 'cluster-name': 'prod' })
  expect(needName).toEqual(expect.arrayContaining(['teardown', 'scale', 'kubeconfig']))
  for (const id of needName) await expect(step(id)).rejects.toFailWith('cluster-name-missing', 'prod')
  expect((await step('node-logs')).name).toBe('prod')
  expect((await step('.')).name).not.toBe('prod')
})

test('with several clusters the name is required, and they are listed', async () => {
  const { step } = job()
  const { name } = await step('.')
  await step('.', { 'cluster-name': 'prod' })
  for (const id of [...needName, 'node-logs'])
    await expect(step(id)).rejects.toFailWith('cluster-name-missing', `${name}, prod`)
})

test('a plan, and a step with invalid inputs, add no cluster to the job', async () => {
  const { step } = job()
  await step('plan')
  await expect(step('.', { servers: '4' })).rejects.toThrow('servers')
  await expect(step('teardown')).rejects.toFailWith('inputs-invalid', 'cluster-name:')
})

test('machines selected by id are not the cluster of the job', async () => {
  const { step } = job()
  await step('.')
  expect((await step('verify-ha', { 'instance-ids': 'i-0123456789abcdef0' })).name).toBeUndefined()
})

test('outside of a job, and in the next job of the runner, the name is required', async () => {
  await expect(job({ GITHUB_RUN_ID: '' }).step('.')).rejects.toFailWith('inputs-invalid', 'cluster-name:')
  const { step } = job()
  await step('.')
  await expect(step('teardown', {}, { GITHUB_RUN_ID: '8' })).rejects.toFailWith(
    'inputs-invalid',
    'cluster-name:',
  )
})

test('commands find the cluster too, except up', async () => {
  const { step, env } = job()
  const { name } = await step('.')
  const nameFor = (command: string) =>
    selectCluster(
      commands.find((one) => one.name === command),
      {},
      env,
    ).values['cluster-name']
  expect(['down', 'logs', 'up', 'sweep'].map(nameFor)).toEqual([name, name, undefined, undefined])
})

test('the root action requires no input', () => {
  expect(inputRows(allActions[0].inputs).filter(({ required }) => required)).toEqual([])
})

test.each(['upgrade', 'verify-ha', 'recover'])(
  '%s defaults to the profile local on the local cloud',
  async (id) => {
    const { env, step } = job()
    const profileOf = async (inputs = {}) =>
      (await step(id, { 'cluster-name': 'g', ...inputs })).inputs.profile
    expect(await profileOf()).toBe('standard')
    writeJobCloud(env, {
      process: { pid: process.pid, mark: processMark(process.pid), log: '' },
      account: {},
    })
    expect(await profileOf()).toBe('local')
    expect(await profileOf({ profile: 'standard' })).toBe('standard')
  },
)

test.each(
  allActions
    .filter(({ inputs, withoutName }) => 'aws-region' in inputs.shape && withoutName !== 'create')
    .map(({ id }) => id),
)('%s with cloud: local doesn’t run without a local cloud, and neither with a misspelt cloud', async (id) => {
  const run = (cloud) => job().step(id, { 'cluster-name': 'prod', cloud })
  await expect(run('local')).rejects.toFailWith('local-cloud-missing')
  await expect(run('Local')).rejects.toFailWith('inputs-invalid', 'cloud: must be aws or local')
})

test('provision-nodes has the local defaults and refusals of the root action, and later steps may repeat the cloud', async () => {
  const { env, step } = job()
  writeJobCloud(env, { process: { pid: process.pid, mark: processMark(process.pid), log: '' }, account: {} })
  const cloud = 'local'
  await expect(step('provision-nodes', { cloud, 'volume-size': '50' })).rejects.toFailWith(
    'inputs-invalid',
    'volume-size',
  )
  const { name, spec } = await step('provision-nodes', { cloud })
  expect(spec()).toMatchObject({ servers: 1, agents: 0, wireguard: false })
  expect((await step('join-servers', { cloud })).name).toBe(name)
  await expect(step('teardown', { cloud: 'aws' })).rejects.toFailWith('two-clouds')
})

test('an input of another action gets a warning that names that action, and not the value', async () => {
  const { lines } = await job().step('provision-nodes', { manifests: 'secret', servers: '3', drills: ' ' })
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([
    expect.stringMatching(
      / manifests is ignored, because provision-nodes has no such input. It is an input of bootstrap-first-server, the root action$/,
    ),
  ])
})

test('so does one that diagnose was given', async () => {
  const outer = { RKE2_ACTION_OUTER_INPUTS: '{"cluster-name": "a", "cloud": "", "join": "serial"}' }
  const { lines } = await job().step('node-logs', { 'cluster-name': 'a' }, outer)
  expect(lines).toEqual([expect.stringMatching(/^warning .*join is ignored.* join-servers/)])
})
