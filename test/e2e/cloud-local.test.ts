import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { ensureTools } from '../../local-cloud/src/host/tools/ensure-tools.ts'
import { story } from '../story.ts'
import { dist } from './cloud.ts'
import { type Job, startJob } from './job.ts'
import { type LocalRunner, startLocalRunner } from './local-runner.ts'

// `cloud: local` with the simulated RKE2. cloud-local-real.test.ts has what takes containers.

const { kubectl } = ensureTools(() => undefined)
let runner: LocalRunner
let before: string
let job: Job
let inputs: Record<string, string>

beforeAll(async () => {
  runner = await startLocalRunner()
  before = await runner.state()
  inputs = { cloud: 'local', 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] ?? '' }
})
afterEach(async () => {
  await job.end()
  expect(await runner.callsToAws()).toBe(0)
  expect(await runner.state()).toBe(before)
})
afterAll(() => runner.stop())

const command = (...args: string[]) => job.run(process.execPath, join(dist, 'cli/index.js'), ...args)

const step = story('a job gets one server and uses it, and its own AWS account is left alone')
let up: Awaited<ReturnType<Job['uses']>>
let cluster: { name: string; servers: { address: string }[] }

step('the cluster has one server, and its ports are on loopback', async () => {
  job = startJob(runner.env, runner.enter)
  up = await job.uses('cluster', { ...inputs, expose: '80, 8443:443, 8000', checks: 'nodes' })
  expect(up).toMatchObject({ exitCode: 0, outputs: { verdict: 'pass' } })
  cluster = JSON.parse(up.outputs['cluster'] ?? '')
  expect(cluster).toMatchObject({
    servers: [{}],
    agents: [],
    host: '127.0.0.1',
    endpoint: expect.stringMatching(/^https:\/\/127\.0\.0\.1:\d+$/),
    // The mirror has port 8000.
    exposed: {
      80: '127.0.0.1:80',
      443: '127.0.0.1:8443',
      8000: expect.stringMatching(/^127\.0\.0\.1:\d{5}$/),
    },
  })
})

step('kubectl works, and only KUBECONFIG is exported', async () => {
  expect(job.env).toEqual({ ...runner.env, KUBECONFIG: up.outputs['kubeconfig-path'] })
  expect(await job.run(kubectl, 'get', 'nodes')).toMatch(/-server-1 +Ready/)
})

step('the log is short, names the ports, and says nothing of AWS', () => {
  expect(up.log).not.toMatch(/USD|session|AWS|EC2|t3\.|eu-west|s3:/)
  expect(up.log).toContain('localhost:8000 is in use')
  expect(up.log.split('\n').length).toBeLessThanOrEqual(25)
  expect(up.log).toMatch(/ is ready: .*port 80 at 127\.0\.0\.1:80,.*$/)
})

step('the runner listens only on loopback, and reaches the server', async () => {
  expect(await runner.run("ss -Hltn | grep -vc ' 127\\.' || true")).toBe('0')
  expect(await runner.run(`curl -sk --noproxy '*' https://${cluster.servers[0].address}:9345/ping`)).toBe(
    'pong',
  )
})

step('commands find the cluster, and pass on the job’s credentials', async () => {
  expect(await command('list')).toContain(cluster.name)
  expect(await command('kubeconfig', '--', 'printenv', 'AWS_ACCESS_KEY_ID')).toContain('AKIAOFTHEJOB')
})

step('a step for AWS is refused', async () => {
  expect((await job.uses('cluster', { cloud: 'aws' })).log).toContain('Use a separate job for each cloud')
})

step('an upgrade to a release that the mirror lacks is refused', async () => {
  expect((await job.uses('upgrade', { 'rke2-version': 'v1.35.99+rke2r1' })).log).toContain(
    `is not in the mirror at ${runner.mirror}`,
  )
})

step('an upgrade to the next release is planned', async () => {
  const next = runner.versions[1] ?? ''
  const upgrade = await job.uses('upgrade', { 'rke2-version': next, 'dry-run': 'true' })
  expect(upgrade).toMatchObject({ exitCode: 0, outputs: { steps: expect.stringContaining(next) } })
})

step('the post steps leave nothing', async () => {
  const posts = await job.post('success')
  expect(posts.map(({ exitCode }) => exitCode)).toEqual([0, 0, 0, 0])
  expect(posts.at(-1)?.log).toMatch(/The local cloud left no processes, .* or firewall rules on this runner/)
  expect(posts.at(-1)?.log).not.toMatch(/deleting|kernel log/)
})

test('the separate actions open an exposed port too, and install-cilium claims no verdict', async () => {
  job = startJob(runner.env, runner.enter)
  const provisioned = await job.uses('provision-nodes', { ...inputs, expose: '80' })
  expect(provisioned.log).not.toContain('::warning')
  await job.uses('bootstrap-first-server', {})
  const { log } = await job.uses('install-cilium', {})
  expect(log).toMatch(/ is up, but not verified yet: .*port 80 at 127\.0\.0\.1:80$/)
})

test('after the local cloud was killed, later steps fail instead of using AWS, and the post step explains', async () => {
  job = startJob({ ...runner.env, RUNNER_DEBUG: '1' }, runner.enter)
  const up = await job.uses('cluster', { ...inputs, 'cluster-name': 'shop' }, /provision-nodes/)
  expect(up.log).toContain('cancelled')
  const { cloud } = JSON.parse(readFileSync(join(job.directory, 'rke2-action/local-cloud.json'), 'utf8'))
  await runner.run(`kill -9 $(pgrep -P ${cloud.process.pid}) ${cloud.process.pid}`)

  const down = await job.uses('teardown', { 'cluster-name': 'shop' })
  expect(down).toMatchObject({
    exitCode: 1,
    log: expect.stringContaining('the local cloud of this job has ended'),
  })
  expect(down.log).not.toContain('secretAccessKey')
  await expect(command('down', 'shop')).rejects.toThrow('the local cloud of this job has ended')
  const post = (await job.post('failure')).at(-1)
  expect(post).toMatchObject({
    exitCode: 1,
    log: expect.stringMatching(/free disk.*cgroup controllers.*kernel log/s),
  })
})

test('inputs without a meaning there are refused together, and later steps still don’t use AWS', async () => {
  job = startJob(runner.env, runner.enter)
  const refused = {
    'vpc-id': 'vpc-0123456789',
    config: 'storage: ebs',
    teardown: 'never',
    drills: 'lose-one-server',
  }
  const up = await job.uses('cluster', { ...inputs, ...refused })
  for (const input of ['vpc-id', 'storage', 'teardown', 'drills']) expect(up.log).toContain(`  ${input}: `)
  expect((await job.uses('sweep', {})).log).toContain('the local cloud of this job did not start')
})

test('a chosen port that is in use is refused before the local cloud starts', async () => {
  job = startJob(runner.env, runner.enter)
  const { exitCode, log } = await job.uses('cluster', { ...inputs, expose: '8000:80' })
  expect([exitCode, log]).toEqual([1, expect.stringContaining('expose: localhost:8000 is in use')])
  expect(log).not.toContain('preparing RKE2')
})
