import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DescribeSessionsCommand } from '@aws-sdk/client-ssm'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { environmentOf, type LocalCloud, startLocalCloud } from '../../local-cloud/client.ts'
import { ensureTools } from '../../local-cloud/src/host/tools/ensure-tools.ts'
import { tagKeys } from '../../src/decisions/state/tags.ts'
import { cutPower, untagInstances } from '../../src/platform/aws/instance-power.ts'
import { story } from '../story.ts'
import { dist, FAST } from './cloud.ts'
import { type Job, startJob } from './job.ts'
import { livingIn } from './process-tree.ts'
import { ec2, machines, ssm } from './run-command.ts'

const { kubectl } = ensureTools(() => undefined)
const cluster = { 'cluster-name': 'demo' }

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-access-'))

/** The policy for users, to test that it is sufficient for sessions, and permission to list them for this test. */
function deployPolicy(): string {
  const policy = JSON.parse(readFileSync('policies/deploy.json', 'utf8')) as { Statement: object[] }
  policy.Statement.push({ Effect: 'Allow', Action: 'ssm:DescribeSessions', Resource: '*' })
  const file = join(directory, 'policy.json')
  writeFileSync(file, JSON.stringify(policy))
  return file
}

let cloud: LocalCloud
let job: Job
let lostServer = ''
beforeAll(async () => {
  const flags = ['--control-plane', 'light', ...FAST, '--iam-policy', deployPolicy()]
  cloud = await startLocalCloud(join(dist, 'local-cloud/index.js'), flags)
  job = startJob(environmentOf(cloud.ready))
})
afterAll(async () => {
  await job.end()
  await cloud.stop()
  rmSync(directory, { recursive: true, force: true })
})

const client = () => ({ endpoint: cloud.ready.endpoint, env: environmentOf(cloud.ready) })

async function openSessions(): Promise<string[]> {
  const { Sessions = [] } = await ssm(client()).send(new DescribeSessionsCommand({ State: 'Active' }))
  return Sessions.map(({ Target = '' }) => Target)
}

const step = story('jobs reach a cluster of three servers until it loses its quorum', 540_000)

step('the next step reaches the cluster with KUBECONFIG, also after the server behind it died', async () => {
  const urls = { 'channel-url': cloud.ready.channelUrl, 'artifact-url': cloud.ready.artifactUrl }
  const up = await job.uses('cluster', {
    ...cluster,
    ...urls,
    ttl: '4h',
    servers: '3',
    agents: '0',
    wireguard: 'false',
    hubble: 'false',
    checks: 'etcd',
  })
  expect([up.exitCode, up.log]).toEqual([0, expect.stringContaining('KUBECONFIG connects the next steps')])
  expect(readFileSync(job.env['KUBECONFIG'] ?? '', 'utf8')).toMatch(/server: https:\/\/127\.0\.0\.1:\d+/)
  expect(await job.run(kubectl, 'get', 'nodes')).toMatch(/demo-server-1 +Ready/)
  expect(await job.run(kubectl, 'logs', '-n', 'kube-system', 'etcd-demo-server-1')).not.toBe('')

  const [behind = ''] = await openSessions()
  const { PATH = '' } = process.env
  const watch = spawn(kubectl, ['get', 'nodes', '-w'], { env: { ...job.env, PATH, HOME: job.directory } })
  await once(watch.stdout, 'data')
  await cutPower(ec2(client()), behind)
  lostServer = behind
  // Requests to the dead server fail until that is noticed, as behind any load balancer. The next one works.
  const getNodes = () => job.run(kubectl, 'get', 'nodes')
  expect(await getNodes().catch(getNodes)).toMatch(/demo-server-1/)
  watch.kill()
})

step('another job reaches it by the cluster’s name, and nothing is left when the jobs end', async () => {
  const other = startJob(environmentOf(cloud.ready))
  const { exitCode, log } = await other.uses('kubeconfig', cluster)
  expect([exitCode, log]).toEqual([0, expect.stringContaining('KUBECONFIG connects the next steps')])
  expect(await other.run(kubectl, 'config', 'current-context')).toBe('demo\n')
  expect(await other.run(kubectl, 'get', 'nodes')).toMatch(/demo-server-1/)
  for (const one of [other, job]) {
    const { directory } = one
    expect(await one.end()).toContain('the session to the cluster’s API is closed')
    expect(livingIn(directory)).toEqual([])
  }
  expect(await openSessions()).toEqual([])
})

step('with a second server lost, verify-ha fails the job on the quorum', async () => {
  const [second = ''] = Object.values(await machines(client())).filter((id) => id !== lostServer)
  await cutPower(ec2(client()), second)
  // With this tag, verify-ha would start them again.
  await untagInstances(ec2(client()), [lostServer, second], tagKeys.drill)
  const other = startJob(environmentOf(cloud.ready))
  const { exitCode, log } = await other.uses('verify-ha', { ...cluster, checks: 'etcd', 'settle-time': '0s' })
  expect([exitCode, log]).toEqual([1, expect.stringContaining('✗ etcd: quorum lost')])
  await other.end()
})

test('a missing cluster is an error with a hint', async () => {
  const other = startJob(environmentOf(cloud.ready))
  const { exitCode, log } = await other.uses('kubeconfig', { 'cluster-name': 'missing' })
  expect([exitCode, log]).toEqual([1, expect.stringContaining('missing has no kubeconfig in eu-west-1')])
  await other.end()
})
