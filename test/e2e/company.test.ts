import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as IAM from '@aws-sdk/client-iam'
import { AssumeRoleCommand, STSClient } from '@aws-sdk/client-sts'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { BOUNDARY, COMPANY_RULES, createBoundary, PATH, TAGS } from '../security/company.ts'
import { createRole, deployStack, MAIN } from '../security/stack.ts'
import { type Cloud, dist, FAST, startCloud } from './cloud.ts'
import { createCompanyNetwork } from './company-network.ts'
import { startJob } from './job.ts'
import { onNode, sender, settingsOf } from './run-command.ts'
import { RELEASES } from './squid.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-company-'))
const PLACE = { account: '123456789012', region: 'eu-west-1' }
let cloud: Cloud

beforeAll(async () => {
  writeFileSync(join(directory, 'rules.json'), JSON.stringify(COMPANY_RULES))
  cloud = await startCloud('light', [...FAST, '--org-policy', join(directory, 'rules.json')])
})
afterAll(async () => {
  await cloud?.stop()
  rmSync(directory, { recursive: true })
})

const iam = (operation, input) => sender(new IAM.IAMClient(settingsOf(cloud)), IAM)(operation, input)
const resources = async () => (await fetch(`${cloud.endpoint}/_local-cloud/resources`)).json()

/** Deploys what `setup` writes, with the parameters and tags of the command that it prints. @returns the main role's credentials */
async function setUp(): Promise<Record<string, string>> {
  const options = ['--permissions-boundary', BOUNDARY, '--iam-path', PATH, '--tags', 'cost-center=4711']
  const printed = execFileSync(
    process.execPath,
    [join(dist, 'cli/index.js'), 'setup', 'acme/shop', ...options],
    {
      cwd: directory,
      env: { ...cloud.env, AWS_EC2_METADATA_DISABLED: 'true' },
      encoding: 'utf8',
      stdio: 'pipe',
    },
  )
  const pairsAfter = (flag) =>
    [
      ...printed
        .split(flag)[1]
        .split('\n')[0]
        .matchAll(/'([\w-]+)=(.*?)'/g),
    ].map((found) => found.slice(1))
  const template = readFileSync(join(directory, /--template-file (\S+)/.exec(printed)[1]), 'utf8')
  const tags = pairsAfter('--tags').map(([Key, Value]) => ({ Key, Value }))
  await deployStack(iam, PLACE, Object.fromEntries(pairsAfter('--parameter-overrides')), template, tags)
  const RoleArn = new RegExp(`role-to-assume: (\\S+${MAIN})\n`).exec(printed)[1]
  const sts = new STSClient(settingsOf(cloud))
  const { Credentials } = await sts.send(new AssumeRoleCommand({ RoleArn, RoleSessionName: 'job' }))
  return {
    AWS_ACCESS_KEY_ID: Credentials.AccessKeyId,
    AWS_SECRET_ACCESS_KEY: Credentials.SecretAccessKey,
    AWS_SESSION_TOKEN: Credentials.SessionToken,
  }
}

async function createProxyProfile(): Promise<string> {
  const common = { Path: PATH, Tags: TAGS }
  const Statement = { Effect: 'Allow', Action: 'sts:AssumeRole', Principal: { Service: 'ec2.amazonaws.com' } }
  const policy = { Statement: { Effect: 'Allow', Action: ['ssm:*', 'ec2messages:*'], Resource: '*' } }
  const AssumeRolePolicyDocument = JSON.stringify({ Statement })
  await createRole(iam, 'proxy', [policy], {
    ...common,
    PermissionsBoundary: BOUNDARY,
    AssumeRolePolicyDocument,
  })
  await iam('CreateInstanceProfile', { ...common, InstanceProfileName: 'proxy' })
  await iam('AddRoleToInstanceProfile', { InstanceProfileName: 'proxy', RoleName: 'proxy' })
  // EC2 knows a new profile only after some simulated seconds.
  await sleep(1000)
  return 'proxy'
}

test('the roles of setup run the actions in a company’s account, behind a proxy that inspects TLS, and leave nothing', async () => {
  await createBoundary(iam)
  const credentials = await setUp()
  const network = await createCompanyNetwork(cloud, await createProxyProfile(), TAGS)
  const before = await resources()
  // The runner can't reach the mirror, and must not look for it.
  const job = startJob({
    ...cloud.env,
    ...credentials,
    HTTPS_PROXY: 'http://127.0.0.1:9',
    NO_PROXY: '127.0.0.1',
  })
  const uses = async (action, inputs = {}) => {
    const { exitCode, log } = await job.uses(action, { 'cluster-name': 'shop', ...inputs })
    expect(exitCode === 0 ? 0 : log).toBe(0)
    return log
  }
  await uses('provision-nodes', {
    ...{
      servers: '1',
      agents: '1',
      ttl: '4h',
      'subnet-ids': network.subnets,
      ...cloud.urls,
      'artifact-url': RELEASES,
    },
    ...{ 'node-proxy': network.proxy, 'node-ca': network.ca },
  })
  await uses('bootstrap-first-server', { wireguard: 'false' })
  for (const action of ['join-servers', 'join-agents', 'install-cilium']) await uses(action)
  expect(await uses('verify-ha')).toContain('✓ balancer')

  expect(await network.requests()).toMatch(new RegExp(`GET ${RELEASES}/v.*/rke2.linux`))
  const environment =
    'tr "\\0" "\\n" </proc/$(systemctl show --value -p MainPID rke2-server)/environ | grep _PROXY'
  expect(await onNode(cloud, 'shop-server-1', environment)).toMatch(/^NO_PROXY=.*10\.60\.2\.0\/24.*elb/m)

  expect(await uses('teardown')).toContain('AWS account 123456789012 in eu-west-1')
  await job.end()
  expect(await resources()).toEqual(before)
}, 600_000)
