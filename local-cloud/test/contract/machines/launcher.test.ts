import { type ChildProcess, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CreateSecurityGroupCommand, DescribeVpcsCommand, EC2Client } from '@aws-sdk/client-ec2'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { eventually } from '../eventually.ts'
import { bundleCloud, clientOf, launchMachine, startCloud, stopClouds } from './started-cloud.ts'

const base = mkdtempSync('/tmp/launcher-test-')
const programs = join(base, 'programs')
const states = mkdtempSync('/tmp/launcher-state-')

beforeAll(() => bundleCloud(programs))
afterEach(async () => {
  await stopClouds()
  await waitUntilDeleted()
})
afterAll(() => {
  for (const directory of [base, states]) rmSync(directory, { recursive: true, force: true })
})

/** Processes, mounts and directories of this test's clouds. */
function traces() {
  const isOurs = (pid: string) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(states)
    } catch {
      return false
    }
  }
  return {
    processes: readdirSync('/proc').filter((name) => Number(name) > 0 && isOurs(name)),
    mounts: readFileSync('/proc/mounts', 'utf8').includes(states),
    files: readdirSync(states),
  }
}
const NOTHING = { processes: [], mounts: false, files: [] }

const waitUntilDeleted = () =>
  eventually(() => {
    const left = traces()
    return left.processes.length + left.files.length === 0 || JSON.stringify(left)
  })

const endings: [string, (launcher: ChildProcess) => void][] = [
  ['SIGINT', (launcher) => launcher.kill('SIGINT')],
  ['SIGTERM', (launcher) => launcher.kill('SIGTERM')],
  ['the end of its standard input', (launcher) => launcher.stdin?.end()],
  ['kill -9 of the launcher', (launcher) => launcher.kill('SIGKILL')],
]
test.each(endings)('%s leaves nothing behind', async (_, end) => {
  const { launcher, ready } = await startCloud(programs, '--state', states, '--stop-with-stdin')
  await launchMachine(ready)
  expect(traces().processes.length).toBeGreaterThan(2)
  end(launcher)
  await once(launcher, 'exit')
  await waitUntilDeleted()
  expect(traces()).toEqual(NOTHING)
})

test('kill -9 of all processes at once leaves files, which the next start removes', async () => {
  await startCloud(programs, '--state', states)
  // Stopped first, so that none can clean up after the others.
  for (const signal of ['-STOP', '-KILL']) spawnSync('kill', [signal, ...traces().processes])
  await eventually(() => traces().processes.length === 0)
  expect(traces().files).toHaveLength(1)
  const { launcher } = await startCloud(programs, '--state', states)
  expect(traces().files).toHaveLength(1)
  launcher.kill('SIGTERM')
  await once(launcher, 'exit')
  await waitUntilDeleted()
  expect(traces()).toEqual(NOTHING)
})

test('it serves release channels, machines, calls and faults next to AWS’s APIs', async () => {
  const { launcher, ready } = await startCloud(programs, '--state', states)
  const channel = await fetch(`${ready.channelUrl}/v1.35`, { redirect: 'manual' })
  expect([channel.status, channel.headers.get('location')]).toEqual([
    302,
    expect.stringMatching(/v1\.35\.\d+%2Brke2r1$/),
  ])
  expect((await fetch(`${ready.channelUrl}/v1.2`, { redirect: 'manual' })).status).toBe(404)
  const own = async (path: string, body?: object) =>
    (
      await fetch(
        `${ready.endpoint}/_local-cloud/${path}`,
        body && { method: 'POST', body: JSON.stringify(body) },
      )
    ).json()
  expect(await own('machines')).toEqual([])
  expect(await own('balancers')).toEqual([])
  expect(await own('faults', { name: 'throttle:RunInstances', count: 2 })).toEqual([
    { name: 'throttle:RunInstances', count: 2 },
  ])
  expect(await own('faults', { name: 'flood' })).toMatchObject({
    error: expect.stringContaining('unknown fault flood'),
  })
  expect(await own('nothing')).toEqual({ error: 'no such route: GET /_local-cloud/nothing' })
  expect(existsSync(join(states, readdirSync(states)[0] ?? '', 'api.sock'))).toBe(true)
  launcher.kill('SIGTERM')
  await once(launcher, 'exit')
})

test('faults can be injected at the start, by flags and by a file', async () => {
  const file = join(base, 'faults.yaml')
  writeFileSync(file, 'faults: [never-registers]\n')
  const flags = [
    '--fault',
    'error-before:DescribeVpcs',
    '--fault',
    'throttle:RunInstances=3@7',
    '--faults',
    file,
  ]
  const { launcher, ready } = await startCloud(programs, '--state', states, ...flags)
  const ec2 = new EC2Client({ ...clientOf(ready), maxAttempts: 1 })
  await expect(ec2.send(new DescribeVpcsCommand({}))).rejects.toMatchObject({ name: 'InternalError' })
  await ec2.send(new DescribeVpcsCommand({}))
  const faults = `${ready.endpoint}/_local-cloud/faults`
  expect(await (await fetch(faults)).json()).toEqual([
    { name: 'never-registers', count: 1 },
    { name: 'throttle:RunInstances', count: 3, seed: 7 },
  ])
  expect(await (await fetch(faults, { method: 'DELETE' })).json()).toEqual([])
  const { GroupId } = await ec2.send(new CreateSecurityGroupCommand({ GroupName: 'g', Description: 'g' }))
  expect(await (await fetch(`${ready.endpoint}/_local-cloud/resources`)).json()).toEqual([
    { kind: 'security-group', id: GroupId, managed: false, tags: {} },
  ])
  launcher.kill('SIGTERM')
  await once(launcher, 'exit')
})

test('invalid faults are reported before anything starts, all at once', () => {
  const flags = ['--fault', 'flood', '--fault', 'throttle:Frobnicate', '--fault-seed', 'x']
  const { status, stderr } = spawnSync(
    process.execPath,
    [join(programs, 'index.js'), 'start', '--state', states, ...flags],
    { encoding: 'utf8' },
  )
  expect(status).toBe(1)
  expect(stderr).toMatch(
    /unknown fault flood[\s\S]*does not implement the operation Frobnicate[\s\S]*--fault-seed: /,
  )
  expect(traces()).toEqual(NOTHING)
})
