import { readdirSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { pullRequestWorkflow } from '../../src/cluster/setup/instructions.ts'
import { ONE } from '../operations/running.ts'
import { MAIN, PULL_REQUEST, SHOP } from '../security/stack.ts'
import { withStack } from '../security/with-stack.ts'
import { lineOf } from '../sequences/command-line.ts'
import { pullRequest } from './pull-request.ts'
import { writeWorkflow } from './repositories.ts'
import { type Stubbed, startStubbed } from './stubbed.ts'

// act runs each workflow with recorders for our actions. Then the real actions repeat the recorded calls in the local cloud, on recorded
// machines, each with the role that its job had assumed. real-aws.test.ts has real actions under act.

const account = { account: '123456789012', partition: 'aws' }
const arnOf = (role: string) => `arn:aws:iam::${account.account}:role/${role}`
const vars = {
  RKE2_ROLE: arnOf(MAIN),
  RKE2_PR_ROLE: arnOf(PULL_REQUEST),
  AWS_REGION: 'eu-west-1',
  RKE2_BACKUPS: 's3://acme/shop',
}
const PRINTED = pullRequestWorkflow({ ...SHOP, file: '', account, region: vars.AWS_REGION }).text

let stubbed: Stubbed
let played: Awaited<ReturnType<typeof withStack>>

beforeAll(async () => {
  stubbed = await startStubbed([])
  writeWorkflow(stubbed.caller, 'test-pull-request', PRINTED)
  played = await withStack()
  played.actAs(MAIN)
  await played.ok(`up shop ${ONE} --rke2-version v1.34 --backup-to s3://acme`)
  await played.ok('backup shop')
})
afterAll(() => stubbed.close())

const HAND = 'workflow_dispatch'
const shop = (more = {}) => ({ 'cluster-name': 'shop', 'dry-run': 'false', ...more })
const OWN = { ttl: '1d', agents: '1' }

/** Workflow, event, inputs, and the actions that call AWS. In this order, because some need what an earlier one has left. */
const RUNS: [string, string, Record<string, string>, string][] = [
  ['test-pull-request', 'pull_request', {}, 'cluster'],
  ['pr-status-check', 'pull_request', {}, 'cluster teardown'],
  ['create-ephemeral-cluster', HAND, { 'cluster-name': 'by-hand', servers: '1', agents: '0' }, 'cluster'],
  ['deploy-application', HAND, {}, 'cluster teardown'],
  ['saved-cluster', 'schedule', {}, 'cluster save'],
  ['saved-cluster', 'pull_request', {}, 'cluster'],
  ['nightly-restore', 'schedule', {}, 'cluster teardown'],
  ['scale-cluster', HAND, shop({ agents: '2' }), 'scale'],
  ['upgrade-cluster', HAND, shop({ 'rke2-version': 'v1.35' }), 'upgrade'],
  ['recover-cluster', HAND, shop({ confirm: 'shop' }), 'recover'],
  ['create-datacenter-cluster', HAND, { 'cluster-name': 'berlin', ...OWN }, 'invite-machines'],
  ['create-edge-cluster', HAND, { 'cluster-name': 'edge', ...OWN }, 'invite-machines'],
  ['create-edge-cluster', HAND, { 'cluster-name': 'edge', task: 'delete', ...OWN }, 'teardown'],
  ['scheduled-teardown', 'schedule', {}, 'sweep'],
]

// The steps after these would download charts, or wait for own machines, which test/security/runs.test.ts has.
const STOPS_AT = {
  'deploy-application': ['cluster'],
  'create-datacenter-cluster': ['invite-machines'],
  'create-edge-cluster': ['invite-machines'],
}
// They belong to the runner of act, or start another process.
const LEFT_OUT = /^(run|job-status|wait-for|.*-path)$/

test('every workflow has a run', () => {
  const files = readdirSync('workflows').filter((name) => name.endsWith('.yml'))
  expect(new Set(RUNS.map(([workflow]) => `${workflow}.yml`))).toEqual(new Set(files))
})

test.each(RUNS)('%s on %s', async (workflow, event, inputs, expected) => {
  const isPull = event === 'pull_request'
  const payload = isPull ? pullRequest({ repository: 'octo/caller' }) : {}
  const { calls } = await stubbed.run({ workflow, event, inputs, payload, vars }, STOPS_AT[workflow])
  const onAws = calls.filter(({ role }) => role)
  expect(new Set(onAws.map(({ role }) => role))).toEqual(new Set([arnOf(isPull ? PULL_REQUEST : MAIN)]))
  const replayed = onAws.filter(({ action }) => expected.split(' ').includes(action))
  expect(replayed.map(({ action }) => action).join(' ')).toBe(expected)
  played.actAs(isPull ? PULL_REQUEST : MAIN)
  if (workflow === 'scheduled-teardown') await played.wait('2d')
  for (const { action, inputs: given } of replayed) {
    const options = Object.fromEntries(Object.entries(given).filter(([name]) => !LEFT_OUT.test(name)))
    if (options['allowed-cidrs'] === 'runner') options['allowed-cidrs'] = '203.0.113.7/32'
    // Here there is no pull request from which a cluster could take its name.
    const cluster = workflow === 'test-pull-request' ? 'pr-42-x7k2m9q4bd' : undefined
    await played.ok(lineOf({ isAction: true, command: action, cluster, options, program: undefined }))
  }
  if (workflow === 'scheduled-teardown') expect(played.names()).toEqual([])
})

test('with its comments as steps, the workflow of setup is test-pull-request.yml for AWS', () => {
  const ours = readFileSync('workflows/test-pull-request.yml', 'utf8')
  const forAws = ours.replace(/^( +)#aws /gm, '$1').replace(/^ +cloud: local\n/m, '')
  expect(parse(pullRequestWorkflow({ ...SHOP, file: '' }).text.replace(/^( +)# /gm, '$1'))).toEqual(
    parse(forAws),
  )
})
