import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import type { WorkflowRun } from './act.ts'
import { pullRequest } from './pull-request.ts'
import { writeWorkflow } from './repositories.ts'
import { inlinedCheck, SIX } from './six-steps.ts'
import { type Stubbed, startStubbed, VARS } from './stubbed.ts'
import { textOf } from './workflow-files.ts'

const ON_AWS = [...SIX, 'teardown']
const LOCALLY = SIX
let stubbed: Stubbed

beforeAll(async () => {
  stubbed = await startStubbed(['report-status', 'check-inputs', 'run-command'])
})
afterAll(() => stubbed.close())

const check = (from: Parameters<typeof pullRequest>[0], options: Partial<WorkflowRun> = {}) =>
  stubbed.run({
    workflow: 'pr-status-check',
    event: 'pull_request',
    token: 'token-that-writes',
    payload: pullRequest(from),
    ...options,
  })

const reported = () => stubbed.api.statuses.map(({ sha, context, state }) => [sha, context, state])

test.each([
  ['a branch of this repository', { repository: 'octo/caller' }, VARS, ON_AWS],
  ['a repository without a role', { repository: 'octo/caller' }, {}, LOCALLY],
  [
    'a repository with only the main role',
    { repository: 'octo/caller' },
    { ...VARS, RKE2_PR_ROLE: '' },
    LOCALLY,
  ],
  ['a fork', { repository: 'stranger/caller' }, VARS, LOCALLY],
  ['Dependabot', { repository: 'octo/caller', login: 'dependabot[bot]' }, VARS, LOCALLY],
])('%s', async (_, from, vars, expected) => {
  const { actions, calls, exitCode } = await check(from, { vars })
  expect({ actions, exitCode }).toEqual({ actions: expected, exitCode: 0 })
  expect(new Set(calls.map(({ inputs }) => inputs['cluster-name']))).toEqual(
    new Set([expected === ON_AWS ? 'pr-42-1296269' : 'pr-42']),
  )
  // The repository has no config file.
  expect(calls[0].inputs).not.toHaveProperty('config')
  expect(calls[0].inputs).toMatchObject({ servers: '3', ...(expected === LOCALLY && { cloud: 'local' }) })
  expect(calls.some((call) => call.credentials)).toBe(expected === ON_AWS)
  const { sha } = pullRequest(from).pull_request.head
  expect(reported()).toEqual([
    [sha, 'rke2-action/ha', 'pending'],
    [sha, 'rke2-action/ha', 'success'],
  ])
  expect(stubbed.api.statuses[1]).toMatchObject({
    description: expect.stringMatching(/verdict pass$/),
    target_url: expect.stringMatching(/\/artifacts\/ha-report-pr-42-[\d-]+\.html$/),
  })
})

test('a merge queue, which waits for this check too, uses the local cloud', async () => {
  const sha = 'ec26c3e57ca3a959ca5aad62de7213c562f8c821'
  const { actions, jobs } = await check(
    { repository: 'octo/caller' },
    { event: 'merge_group', payload: { action: 'checks_requested', merge_group: { head_sha: sha } } },
  )
  expect({ actions, ha: jobs['pr-status-check/ha'] }).toEqual({ actions: LOCALLY, ha: 'success' })
  expect(reported().map((status) => status[2])).toEqual(['pending', 'success'])
})

test('with a fork’s token it explains why there is no status, and the job still succeeds', async () => {
  const { jobs, annotations } = await check({ repository: 'stranger/caller' }, { token: 'token-that-reads' })
  expect(jobs['pr-status-check/ha']).toBe('success')
  expect(annotations).toContainEqual(expect.stringMatching(/^notice: rke2-action\/ha is success, but/))
  expect(reported()).toEqual([])
})

test.each([
  ['local', {}],
  ['aws', VARS],
])('a command that fails makes the check red, and the status says so: %s', async (cloud, vars) => {
  writeWorkflow(stubbed.caller, 'inlined', inlinedCheck(cloud).replace('RUN: ""', 'RUN: false | cat; true'))
  const { jobs, actions } = await check({ repository: 'octo/caller' }, { workflow: 'inlined', vars })
  expect(jobs['pr-status-check/ha']).toBe('failure')
  expect(actions).toEqual([...SIX, 'kubeconfig', 'diagnose', ...(cloud === 'aws' ? ['teardown'] : [])])
  expect(stubbed.api.statuses[1]).toMatchObject({
    state: 'failure',
    description: 'run: the cluster passed, but your command failed',
  })
})

// GitHub drops a job's output in which it finds a secret, and act doesn't.
test('the command reaches both jobs as it is written, without an output', () => {
  const text = textOf('workflows/pr-status-check.yml').replace("&run ''", '&run make password="$PW"')
  const { local, aws } = parse(text).jobs
  expect([local.with.run, aws.with.run]).toEqual(Array(2).fill('make password="$PW"'))
})

test.each([
  ['octocat', 'the secret has 6 characters'],
  ['dependabot[bot]', 'the secret has 0 characters'],
])('for a pull request of %s, whoever started the run, %s', async (login, said) => {
  const command = `&run echo "the secret has \${#TOKEN} characters"`
  writeWorkflow(
    stubbed.caller,
    'secret',
    textOf('workflows/pr-status-check.yml').replace(/&run ''.*/, () => command),
  )
  const options = { workflow: 'secret', vars: {}, secrets: { RKE2_RUN_ENV: 'TOKEN=s3cr3t' } }
  expect((await check({ repository: 'octo/caller', login }, options)).log).toContain(said)
})

const OWN = { repository: 'octo/caller' }
const lastStatus = () => stubbed.api.statuses.at(-1)?.description

/** Runs a copy that can show a red status. */
async function checkInlined(cloud, { run = '""', config = '', ...options }) {
  const file = join(stubbed.caller, '.github/cluster.yaml')
  if (config) writeFileSync(file, config)
  writeWorkflow(stubbed.caller, 'inlined', inlinedCheck(cloud).replace('RUN: ""', `RUN: ${run}`))
  const vars = cloud === 'aws' ? VARS : {}
  return check(OWN, { workflow: 'inlined', vars, ...options }).finally(() => rmSync(file, { force: true }))
}

test('the main role does not trust a pull request, and nothing is deleted then', async () => {
  const { actions, log } = await checkInlined('aws', { vars: { ...VARS, RKE2_PR_ROLE: VARS.RKE2_ROLE } })
  expect(log).toContain('does not trust repo:octo/caller:pull_request')
  expect([actions, lastStatus()]).toEqual([[], 'the AWS role could not be assumed'])
})

test('a pull request can’t protect its cluster', async () => {
  const { actions } = await checkInlined('aws', { config: 'protect: true' })
  expect([actions, lastStatus()]).toEqual([[], expect.stringContaining('protect: would keep the cluster')])
})

test('the annotation escapes a percent sign, which would read as a line break', async () => {
  const outputs = { diagnose: { cause: 'GET /a%0Ab failed' } }
  const { log } = await checkInlined('local', { run: 'exit 1', outputs })
  expect(log).toContain('::error::run: GET /a%250Ab failed')
})

test('the status of a failed command has the cause, for which the logs of logs-of are read', async () => {
  const outputs = { diagnose: { cause: 'Service shop leads to port 81' } }
  const { calls } = await checkInlined('local', { run: 'exit 1', config: 'logs-of: shop', outputs })
  expect([calls.at(-1).inputs['logs-of'], lastStatus()]).toEqual([
    'shop',
    'run: Service shop leads to port 81',
  ])
})

test('neither a failed upload nor the failure of an earlier attempt shows in a green check', async () => {
  const outputs = { 'join-agents': { failure: 'stale' } }
  const { exitCode, log } = await check(OWN, { outputs, env: { STAND_IN_QUOTA_FULL: 'true' } })
  expect(log).toContain('quota has been hit')
  expect([exitCode, lastStatus()]).toEqual([0, 'aws cluster, verdict pass'])
})
