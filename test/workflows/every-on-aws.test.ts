import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { SSM } from '@aws-sdk/client-ssm'
import { afterEach, expect, jest, test } from '@jest/globals'
import { joinOwnMachines, startTailnet } from '../../src/features/local/own-machines.ts'
import { pullRequestWorkflow } from '../../src/features/setup/instructions.ts'
import { createBucket } from '../features/backups/test-bucket.ts'
import { type GithubApi, startGithubApi } from '../github-api/github-api.ts'
import { SHOP } from '../security/stack.ts'
import { type Account, startAccount } from './account.ts'
import type { WorkflowRun } from './act.ts'
import { pullRequest } from './pull-request.ts'
import { asInputs } from './real.ts'
import { writeWorkflow } from './repositories.ts'
import { PLAN_ROLE, ROLES } from './roles.ts'

// The files of workflows/ as they are, with the real actions and the roles of `setup`, in the local cloud. real-aws.test.ts has
// create-ephemeral-cluster and scheduled-teardown, and every-on-runner.test.ts has test-pull-request.

jest.setTimeout(600_000)

let account: Account
let api: GithubApi

async function start(flags: readonly string[] = []): Promise<void> {
  api = await startGithubApi({ tokens: { 'token-that-writes': 'write' } })
  account = await startAccount(flags)
}
afterEach(() => Promise.all([account.close(), api.close()]))

/**
 * Runs a workflow, by hand unless `event` says otherwise. It must pass, and assume only the role that belongs to its event.
 * `more` has inputs for its actions that the workflow doesn't offer.
 */
async function pass(
  workflow: string,
  options: Partial<WorkflowRun> & { more?: Record<string, string> } = {},
) {
  const { channelUrl, artifactUrl } = account.ready
  const run = await account.run({
    workflow,
    event: 'workflow_dispatch',
    token: 'token-that-writes',
    ...options,
    env: {
      GITHUB_API_URL: api.url,
      ...asInputs({ 'channel-url': channelUrl, 'artifact-url': artifactUrl, ...options.more }),
      ...options.env,
    },
  })
  if (run.exitCode) throw new Error(run.log)
  const role = options.event === 'pull_request' ? ROLES.RKE2_PR_ROLE : ROLES.RKE2_ROLE
  expect(new Set(run.log.match(/(?<=assumed )arn:\S+/g))).toEqual(new Set([role]))
  return run
}

const PULL = { event: 'pull_request', payload: pullRequest({ repository: 'octo/caller' }) }
const ONE_SERVER = { servers: '1', agents: '0' }
const PASSED = '::set-output:: verdict=pass'

const createShop = (inputs: Record<string, string> = {}) =>
  pass('create-ephemeral-cluster', {
    inputs: {
      'cluster-name': 'shop',
      ...ONE_SERVER,
      config: 'balancer: none',
      ...inputs,
    },
    more: { profile: 'quick' },
  })

/** What the account has besides the stack. */
async function leftovers(): Promise<string[]> {
  const resources = await (await fetch(`${account.ready.endpoint}/_local-cloud/resources`)).json()
  return resources.filter(({ tags }) => tags?.['rke2-action:cluster']).map(({ id }) => id)
}

test('pr-status-check creates, verifies and deletes a cluster, and reports the status', async () => {
  await start()
  await pass('pr-status-check', PULL)
  expect(api.statuses.at(-1)).toMatchObject({
    state: 'success',
    description: 'aws cluster, verdict pass (simulated RKE2)',
  })
  expect(await leftovers()).toEqual([])
})

test('the workflow that setup prints passes, and deletes its cluster', async () => {
  await start()
  writeWorkflow(account.caller, 'printed', pullRequestWorkflow({ ...SHOP, file: '' }).text)
  const { log } = await pass('printed', { ...PULL, more: ONE_SERVER })
  expect(log).toContain(PASSED)
  expect(await leftovers()).toEqual([])
})

test('saved-cluster saves at night, and tests a pull request on a copy', async () => {
  await start()
  await pass('saved-cluster', { event: 'schedule' })
  expect(await account.machines()).toEqual([])
  const save = await leftovers()
  const { jobs } = await pass('saved-cluster', PULL)
  expect(jobs).toEqual({ 'saved-cluster/lane': 'success', 'saved-cluster/test': 'success' })
  expect([await account.machines(), await leftovers()]).toEqual([[], save])
})

test('cluster-in-git creates the cluster of its file, plans and applies a change, and keeps it in the nightly run', async () => {
  await start()
  const write = (settings: string) => {
    mkdirSync(join(account.caller, 'clusters'), { recursive: true })
    writeFileSync(join(account.caller, 'clusters/staging.yaml'), `servers: 1\nprotect: true\n${settings}\n`)
  }
  const more = { profile: 'quick' }
  const merge = () => pass('cluster-in-git', { event: 'push', payload: { ref: 'refs/heads/main' }, more })
  const plan = () =>
    account.run({
      ...PULL,
      workflow: 'cluster-in-git',
      vars: { RKE2_PLAN_ROLE: PLAN_ROLE.arn },
      env: { STAND_IN_ENVIRONMENT: PLAN_ROLE.environment },
    })
  write('agents: 1')
  await merge()
  write('agents: 2\ncluster-cidr: 10.50.0.0/16')
  const refused = await plan()
  expect([refused.exitCode, refused.log]).toEqual([1, expect.stringContaining('can’t get this change')])
  write('agents: 2')
  const planned = await plan()
  expect([planned.exitCode, planned.log]).toEqual([0, expect.stringContaining('staging-agent-2')])
  expect(await account.machines()).toEqual(['staging-agent-1', 'staging-server-1'])
  await merge()
  await pass('cluster-in-git', { event: 'schedule', more })
  expect(await account.machines()).toEqual(['staging-agent-1', 'staging-agent-2', 'staging-server-1'])
})

test('scale-cluster adds an agent', async () => {
  await start()
  await createShop()
  await pass('scale-cluster', { inputs: { 'cluster-name': 'shop', agents: '1', 'dry-run': 'false' } })
  expect(await account.machines()).toEqual(['shop-agent-1', 'shop-server-1'])
})

test('upgrade-cluster upgrades, and runs the user’s tests', async () => {
  await start()
  await createShop({ 'rke2-version': 'v1.35.4+rke2r1' })
  const inputs = { 'cluster-name': 'shop', 'rke2-version': 'v1.35.10+rke2r1', 'dry-run': 'false' }
  const { log, annotations } = await pass('upgrade-cluster', { inputs })
  expect(log).toContain('::set-output:: rke2-version=v1.35.10+rke2r1')
  expect(log).toMatch(/NAME +STATUS +ROLES/)
  expect(annotations).toContainEqual(expect.stringContaining('uploaded upgrade-report-shop'))
})

test('recover-cluster brings back a cluster that has lost two of three servers', async () => {
  await start()
  await createShop({ servers: '3', config: '' })
  const Filters = [{ Name: 'tag:Name', Values: ['shop-server-1', 'shop-server-2'] }]
  const { Reservations = [] } = await account.ec2.describeInstances({ Filters })
  const InstanceIds = Reservations.flatMap(({ Instances = [] }) =>
    Instances.map((one) => one.InstanceId ?? ''),
  )
  await account.ec2.terminateInstances({ InstanceIds })
  const preview = () => pass('recover-cluster', { inputs: { 'cluster-name': 'shop' } })
  // etcd needs some seconds to notice.
  while (!(await preview()).log.includes('the data of shop-server-3')) await sleep(1000)
  expect(await account.machines()).toEqual(['shop-server-3'])
  await pass('recover-cluster', { inputs: { 'cluster-name': 'shop', confirm: 'shop' } })
  expect(await account.machines()).toEqual(['shop-server-1', 'shop-server-2', 'shop-server-3'])
})

test('nightly-restore restores the newest backup, and deletes that cluster', async () => {
  await start()
  const { endpoint, region, credentials } = account.administrator
  await createBucket({ endpoint, ...credentials }, 'rke2-backups-acme', region)
  await createShop({ config: '{ balancer: none, backup-to: "s3://rke2-backups-acme", backup-every: 6h }' })
  const before = await leftovers()
  const { log } = await pass('nightly-restore', {
    event: 'schedule',
    vars: { RKE2_BACKUPS: 's3://rke2-backups-acme/shop' },
    more: ONE_SERVER,
  })
  expect(log).toContain('nothing is missing')
  expect(api.statuses).toMatchObject([{ context: 'rke2-action/restore', state: 'success' }])
  expect(await leftovers()).toEqual(before)
})

test.each([
  ['create-datacenter-cluster', 'datacenter', 2],
  ['create-edge-cluster', 'edge', 0],
])('%s invites machines, builds the cluster, and deletes it', async (workflow, topology, balancer) => {
  await start(['--topology', topology])
  const cloud = { endpoint: account.ready.endpoint, ssm: new SSM(account.administrator) }
  const tailnet = topology === 'edge' ? (await startTailnet(cloud)).settings : {}
  const address = balancer ? { 'balancer-address': '192.168.10.5' } : {}
  const inputs = { 'cluster-name': 'berlin', ...ONE_SERVER, ...address, ttl: '1d' }
  // The machines share this host's memory and disk.
  const more = { 'small-machines': 'warn', ...tailnet }
  const join = async () => {
    const Names = ['server', ...(balancer ? ['balancer'] : [])].map(
      (role) => `/rke2-action/berlin/join-${role}`,
    )
    while ((await cloud.ssm.getParameters({ Names })).InvalidParameters?.length) await sleep(1000)
    await joinOwnMachines(cloud, 'berlin', { server: 1, agent: 0, balancer })
  }
  const [{ log }] = await Promise.all([pass(workflow, { inputs, more }), join()])
  expect(log).toContain(PASSED)
  const deleted = await pass(workflow, { inputs: { ...inputs, task: 'delete' } })
  expect(deleted.log).toContain('berlin-server-1 is clean')
  expect(await leftovers()).toEqual([])
})

// Its charts and images come from quay.io and ghcr.io, which no test may reach. So its own steps only ask the API whether it is ready.
test('deploy-application creates and deletes its cluster; the application is not installed', async () => {
  await start()
  const BASH_ENV = join(account.caller, 'programs.sh')
  const programs = ['helm', 'kubectl', 'curl'].map(
    (name) => `${name}() { command kubectl get --raw /readyz >&2; }\n`,
  )
  writeFileSync(BASH_ENV, programs.join(''))
  const checkIp = createServer((_, response) => response.end('203.0.113.7\n')).listen(0, '127.0.0.1')
  await once(checkIp, 'listening')
  const url = `http://127.0.0.1:${(checkIp.address() as AddressInfo).port}`
  const options = { env: { BASH_ENV }, more: { ...ONE_SERVER, 'address-url': url } }
  const { log } = await pass('deploy-application', options).finally(() => checkIp.close())
  expect(log).toContain(PASSED)
  expect(await leftovers()).toEqual([])
})
