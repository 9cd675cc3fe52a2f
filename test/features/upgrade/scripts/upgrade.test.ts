import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import {
  backUpSettings,
  downloadRke2,
  rollBackSettings,
  upgradeRke2,
} from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'

const VERSION = 'v1.36.6+rke2r1'
const arch = process.arch === 'arm64' ? 'arm64' : 'amd64'
const [TARBALL, CORE, CILIUM] = [
  `rke2.linux-${arch}.tar.gz`,
  `rke2-images-core.linux-${arch}.tar.zst`,
  `rke2-images-cilium.linux-${arch}.tar.zst`,
] as const
const IMAGES = '/var/lib/rancher/rke2/agent/images'

const mirror = join(createMachine().home, 'mirror')
const release = { version: VERSION, artifactsUrl: `file://${mirror}` }

beforeAll(() => {
  mkdirSync(join(mirror, 'bundle/bin'), { recursive: true })
  writeFileSync(join(mirror, 'bundle/bin/rke2'), '#!/bin/sh\n', { mode: 0o755 })
  execFileSync('tar', ['-czf', join(mirror, TARBALL), '-C', join(mirror, 'bundle'), '.'])
  for (const image of [CORE, CILIUM]) writeFileSync(join(mirror, image), image)
  const sums = [TARBALL, CORE, CILIUM].map((file) => {
    const sum = createHash('sha256').update(readFileSync(join(mirror, file)))
    return `${sum.digest('hex')}  ${file}\n`
  })
  writeFileSync(join(mirror, `sha256sum-${arch}.txt`), sums.join(''))
})

test('a download changes nothing that runs, and lets RKE2 import the new images', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL, ctr: 'exit 1' })
  machine.enter([
    'sh',
    '-c',
    'mkdir -p /var/lib/rke2-action/artifacts/v1.34.1+rke2r1 && printf v1.35.4+rke2r1 >/var/lib/rke2-action/installed',
  ])
  expect(machine.run(downloadRke2(release)).answer).toEqual({ version: VERSION })
  expect(machine.has(`${IMAGES}/2-${VERSION}-${CILIUM}`)).toBe(true)
  expect(machine.has('/usr/local/bin/rke2')).toBe(false)
  expect(machine.has('/var/lib/rke2-action/artifacts/v1.34.1+rke2r1')).toBe(false)
  expect(machine.calls()).toBe('systemctl daemon-reload\n')
})

test('resuming an upgrade keeps the previous release on the node that failed, for a rollback', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL, ctr: 'exit 1' })
  const previous = '/var/lib/rke2-action/artifacts/v1.35.4+rke2r1'
  machine.enter(['sh', '-c', `mkdir -p ${previous} && printf ${VERSION} >/var/lib/rke2-action/installed`])
  expect(machine.run(downloadRke2(release)).answer).toEqual({ version: VERSION })
  expect(machine.has(previous)).toBe(true)
})

test('a full disk is named before anything restarts', () => {
  const curl = 'echo "curl: (23) Failure writing output to destination: No space left on device" >&2; exit 23'
  const { run, calls } = createMachine({ systemctl: FAKE_SYSTEMCTL, curl })
  const { code, stdout } = run(downloadRke2(release))
  expect(code).not.toBe(0)
  expect(stdout).toContain('No space left on device')
  expect(calls()).toBe('')
})

test('the configuration gets new values, and keeps what else is there', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  machine.writeState('state', 'active\n')
  const before =
    'node-name: a\nkubelet-arg:\n  - max-pods=50\n  - v=4\ndebug: true # by hand\nkubelet-arg+:\n  - provider-id=x\n'
  machine.enter([
    'sh',
    '-c',
    'mkdir -p /etc/rancher/rke2; printf %s "$1" >/etc/rancher/rke2/config.yaml',
    'sh',
    before,
  ])
  const config = 'kubelet-arg:\n  - max-pods=100\n'
  expect(
    machine.run(upgradeRke2('rke2-server', { ...release, order: '1', keys: ['kubelet-arg'], config })).code,
  ).toBe(0)
  expect(machine.read('/etc/rancher/rke2/config.yaml')).toBe(
    `${config}node-name: a\ndebug: true # by hand\nkubelet-arg+:\n  - provider-id=x\n`,
  )
})

test('RKE2 restarts once with the new programs, also if the script is delivered twice', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  machine.writeState('state', 'active\n')
  const script = upgradeRke2('rke2-agent', { ...release, order: '1' })
  expect(machine.run(script).code).toBe(0)
  expect(machine.run(script).code).toBe(0)
  expect(machine.has('/usr/local/bin/rke2')).toBe(true)
  expect(machine.calls().match(/systemctl restart --no-block rke2-agent/g)).toHaveLength(1)
  machine.writeState('state', 'active\n')
  machine.run(upgradeRke2('rke2-agent', { ...release, order: '2' }))
  expect(machine.calls().match(/systemctl restart --no-block rke2-agent/g)).toHaveLength(2)
})

test('the former settings are put back, and RKE2 restarts once with them', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  const [config, policy] = ['/etc/rancher/rke2/config.yaml', '/etc/rancher/rke2/audit policy.yaml']
  mkdirSync(machine.disk('/etc/rancher/rke2'), { recursive: true })
  for (const file of [config, policy]) writeFileSync(machine.disk(file), 'former\n', { mode: 0o600 })
  expect(machine.run(backUpSettings([policy, '/etc/rancher/rke2/new.yaml'])).code).toBe(0)
  for (const file of [config, policy]) writeFileSync(machine.disk(file), 'broken\n')
  for (const _ of [1, 2]) expect(machine.run(rollBackSettings('rke2-server')).code).toBe(0)
  expect([machine.read(config), machine.read(policy)]).toEqual(['former\n', 'former\n'])
  expect(machine.calls().match(/systemctl restart/g)).toHaveLength(1)
})
