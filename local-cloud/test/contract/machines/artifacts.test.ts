import { type ChildProcess, execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { EC2Client, GetConsoleOutputCommand } from '@aws-sdk/client-ec2'
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import type { Ready } from '../../../client.ts'
import { planHostResources } from '../../../src/host/launcher/host-resources.ts'
import { childOf } from '../../../src/machines/processes.ts'
import { CILIUM_NAMES, elfHead, packRelease } from '../../host/releases/pack-release.ts'
import { eventually } from '../eventually.ts'
import { lockHostResources } from './lock-host-resources.ts'
import { bundleCloud, clientOf, launchMachine, startCloud, stopClouds } from './started-cloud.ts'
import { bundlePrograms } from './test-hypervisor.ts'

const VERSION = 'v1.35.4+rke2r1'
const base = mkdtempSync('/tmp/artifacts-test-')
const programs = join(base, 'programs')
const mirror = join(base, 'mirror')
const states = mkdtempSync('/tmp/artifacts-state-')
const [arch, machine] = process.arch === 'arm64' ? (['arm64', 183] as const) : (['amd64', 62] as const)

lockHostResources()
let before: string[]

/** Not RKE2, and never started: it only needs to be an ELF binary for this architecture to count as real. */
beforeAll(async () => {
  before = sysctls()
  packRelease(join(mirror, VERSION), { program: elfHead(machine), arch })
  await bundleCloud(programs)
  await bundlePrograms(programs, { rke2: 'local-cloud/src/simulated-rke2/main.ts' })
})
afterEach(stopClouds)
afterAll(() => {
  for (const directory of [base, states]) rmSync(directory, { recursive: true, force: true })
})

const start = () => startCloud(programs, '--state', states, '--artifacts', mirror, '--servers', '1')
const sysctls = () =>
  ['vm/overcommit_memory', 'kernel/panic', 'kernel/panic_on_oops', 'fs/inotify/max_user_instances'].map(
    (name) => readFileSync(`/proc/sys/${name}`, 'utf8').trim(),
  )

/** Control groups of the launchers of this test. */
const groupsOf = (pid: number) =>
  planHostResources(`rke2-local-cloud-${pid}-${startTimeOf(pid)}`).cgroups.map(({ directory }) => directory)

const kill = async (launcher: ChildProcess, signal: NodeJS.Signals) => {
  launcher.kill(signal)
  await once(launcher, 'exit')
}
const isBack = () => sysctls().join() === before.join() && !existsSync('/run/rke2-local-cloud')

/** Boots a machine with a user data script and returns its output up to a line with `last`. */
async function bootWith(ready: Ready, last: string, script: string): Promise<{ id: string; output: string }> {
  const id = await launchMachine(ready, `#!/bin/bash\ncd /root\n${script}`)
  const client = new EC2Client(clientOf(ready))
  let output = ''
  await eventually(async () => {
    const { Output = '' } = await client.send(new GetConsoleOutputCommand({ InstanceId: id, Latest: true }))
    output = Buffer.from(Output, 'base64').toString()
    return output.includes(last) || output
  })
  return { id, output }
}
const urlOf = (ready: Ready) => `${ready.artifactUrl}/${encodeURIComponent(VERSION)}`

test('the same URLs serve the user’s release, and machines can run containers', async () => {
  const { launcher, ready } = await start()
  expect(ready.parts).toBe(`RKE2 ${VERSION} and its Cilium are real, from ${mirror}`)
  const channel = await fetch(`${ready.channelUrl}/stable`, { redirect: 'manual' })
  expect(channel.headers.get('location')).toMatch(/v1\.35\.4%2Brke2r1$/)
  const url = urlOf(ready)
  const { id, output } = await bootWith(
    ready,
    'other',
    `for file in rke2.linux-${arch}.tar.gz sha256sum-${arch}.txt; do curl -sfO ${url}/$file; done
sha256sum --check --ignore-missing sha256sum-${arch}.txt
curl -s -o /dev/null -w 'other %{http_code}\\n' ${url.replace('1.35.4', '1.35.7')}/sha256sum-${arch}.txt
`,
  )
  expect(output).toContain(`rke2.linux-${arch}.tar.gz: OK\nother 404`)
  const groups = groupsOf(launcher.pid ?? 0)
  expect(groups.filter((directory) => !existsSync(join(directory, id)))).toEqual([])
  await kill(launcher, 'SIGTERM')
  await eventually(isBack)
  expect(groups.filter((directory) => existsSync(directory))).toEqual([])
})

test('a release without Cilium’s images is served with ours, under the listed names and with correct checksums', async () => {
  const named = join(base, 'named')
  packRelease(join(named, VERSION), { program: elfHead(machine), arch, names: CILIUM_NAMES })
  const { launcher, ready } = await startCloud(
    programs,
    '--state',
    states,
    '--artifacts',
    named,
    '--servers',
    '1',
  )
  expect(ready.parts).toContain(`RKE2 ${VERSION} is real, its Cilium is simulated`)
  try {
    // Like the node scripts.
    const { output } = await bootWith(
      ready,
      'end',
      `for file in rke2.linux-${arch}.tar.gz rke2-images-{core,cilium}.linux-${arch}.tar.zst sha256sum-${arch}.txt; do curl -sfO ${urlOf(ready)}/$file; done
sha256sum --check --ignore-missing --strict sha256sum-${arch}.txt
tar --zstd -xOf rke2-images-cilium.linux-${arch}.tar.zst manifest.json | grep -o 'docker.io[^"]*'
echo end
`,
    )
    const sound = [
      'rke2.linux-ARCH.tar.gz',
      'rke2-images-core.linux-ARCH.tar.zst',
      'rke2-images-cilium.linux-ARCH.tar.zst',
    ]
    const lines = [...sound.map((file) => `${file.replace('ARCH', arch)}: OK`), ...CILIUM_NAMES, 'end']
    expect(output).toContain(lines.join('\n'))
    expect(readdirSync(join(named, VERSION))).not.toContain(`rke2-images-cilium.linux-${arch}.tar.zst`)
  } finally {
    await kill(launcher, 'SIGTERM')
  }
})

test('after kill -9 of the launcher the host is restored all the same', async () => {
  const { launcher, ready } = await start()
  await launchMachine(ready)
  const groups = groupsOf(launcher.pid ?? 0)
  await kill(launcher, 'SIGKILL')
  await eventually(isBack)
  expect(groups.filter((directory) => existsSync(directory))).toEqual([])
})

test('after kill -9 of the helper too, clean restores the host', async () => {
  const { launcher } = await start()
  const groups = groupsOf(launcher.pid ?? 0)
  expect(isBack()).toBe(false)
  // Stopped first, so that it can't clean up after its helper.
  launcher.kill('SIGSTOP')
  const helper = childOf(launcher.pid ?? 0)
  if (helper) process.kill(helper, 'SIGKILL')
  await kill(launcher, 'SIGKILL')
  expect(helper).toBeDefined()
  // The start of another test's cloud may do the same before it.
  execFileSync(process.execPath, [join(programs, 'index.js'), 'clean', '--state', states])
  await eventually(isBack)
  expect(groups.filter((directory) => existsSync(directory))).toEqual([])
})

const startError = (...flags: string[]) => {
  try {
    execFileSync(process.execPath, [join(programs, 'index.js'), 'start', '--state', states, ...flags], {
      stdio: 'pipe',
    })
    return 'it started'
  } catch (error) {
    return String((error as { stderr: Buffer }).stderr)
  }
}

test('too little memory is reported before anything starts', () => {
  expect(startError('--artifacts', mirror, '--servers', '9999')).toMatch(
    /9999 servers and 0 agents of a real RKE2 need [\d.]+ GiB of memory, and [\d.]+ GiB are free[\s\S]*fewer nodes/,
  )
})

test('a damaged mirror is reported before anything starts', () => {
  const damaged = join(base, 'damaged')
  packRelease(join(damaged, VERSION), { program: elfHead(machine), arch })
  rmSync(join(damaged, VERSION, `rke2-images-cilium.linux-${arch}.tar.zst`))
  expect(startError('--artifacts', damaged)).toContain(`rke2-images-cilium.linux-${arch}.tar.zst is missing`)
})
