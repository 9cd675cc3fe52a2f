import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import { buildArtifacts } from '../../../../local-cloud/src/simulated-rke2/artifacts.ts'
import { importArchives } from '../../../../local-cloud/src/simulated-rke2/kubelet/images.ts'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { installRke2 } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

const VERSION = 'v1.35.4+rke2r1'
const architecture = process.arch === 'arm64' ? 'arm64' : 'amd64'
const FILES = [
  `rke2.linux-${architecture}.tar.gz`,
  `rke2-images-core.linux-${architecture}.tar.zst`,
  `rke2-images-cilium.linux-${architecture}.tar.zst`,
]

const source = createMachine().home
const mirror = join(source, 'mirror')

/** A mirror with RKE2's layout, which the real curl reads through file://. */
beforeAll(() => {
  mkdirSync(join(source, 'bundle/bin'), { recursive: true })
  mkdirSync(join(source, 'bundle/lib/systemd/system'), { recursive: true })
  mkdirSync(mirror)
  writeFileSync(join(source, 'bundle/bin/rke2'), '#!/bin/sh\n', { mode: 0o755 })
  writeFileSync(join(source, 'bundle/lib/systemd/system/rke2-server.service'), '[Service]\n')
  const [tarball = '', ...images] = FILES
  execFileSync('tar', ['-czf', join(mirror, tarball), '-C', join(source, 'bundle'), '.'])
  for (const image of images) writeFileSync(join(mirror, image), `images of ${image}`)
  writeSums()
})

function writeSums(over: Record<string, string> = {}) {
  const line = (file: string) =>
    `${
      over[file] ??
      createHash('sha256')
        .update(readFileSync(join(mirror, file)))
        .digest('hex')
    }  ${file}`
  writeFileSync(join(mirror, `sha256sum-${architecture}.txt`), `${FILES.map(line).join('\n')}\n`)
}

const script = (artifactsUrl = `file://${mirror}`) => installRke2({ version: VERSION, artifactsUrl })

test('files are downloaded, verified and unpacked, and RKE2 is not started', () => {
  const { run, has, read, calls } = createMachine({ systemctl: FAKE_SYSTEMCTL })
  expect(run(script()).answer).toEqual({ version: VERSION, fresh: true })
  expect(has('/usr/local/bin/rke2')).toBe(true)
  expect(has('/usr/local/lib/systemd/system/rke2-server.service')).toBe(true)
  expect(read(`/var/lib/rancher/rke2/agent/images/1-${VERSION}-${FILES[1]}`)).toContain('images of')
  expect(calls()).toContain('systemctl daemon-reload\n')
  expect(calls()).not.toContain('start')
})

test('the images that the kubelet needs first are imported first', async () => {
  const { run, disk } = createMachine({ systemctl: FAKE_SYSTEMCTL })
  // A release of the local cloud, whose image archives list their images.
  const release = join(source, 'release')
  const program = join(source, 'program.js')
  writeFileSync(program, '')
  const charts = 'local-cloud/src/simulated-rke2/helm/charts'
  await buildArtifacts({ version: VERSION, directory: release, program, charts, arch: architecture })
  expect(run(script(`file://${release}`)).code).toBe(0)
  const { all, late } = importArchives(disk('/var/lib/rancher/rke2/agent/images'))
  expect([...all].join()).toMatch(/hardened-etcd.*mirrored-pause.*mirrored-cilium/)
  expect([...late].join()).not.toMatch(/hardened-etcd|pause/)
})

test('a second run changes nothing', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  machine.run(script())
  expect(machine.run(script('http://127.0.0.1:1')).answer).toEqual({ version: VERSION, fresh: false })
  expect(machine.calls().match(/daemon-reload/g)).toHaveLength(1)
})

test('a file with a wrong checksum is rejected, and downloaded again the next time', () => {
  writeSums({ [FILES[1] ?? '']: 'f'.repeat(64) })
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  const ran = machine.run(script())
  expect(ran.code).toBe(1)
  expect(ran.stdout).toMatch(new RegExp(`sha256 of ${FILES[1]} is [0-9a-f]{64}, and should be f{64}`))
  expect(machine.has('/usr/local/bin/rke2')).toBe(false)
  writeSums()
  expect(machine.run(script()).answer).toEqual({ version: VERSION, fresh: true })
})

test('a version that the mirror does not have is an error that names the file', () => {
  const ran = createMachine({ systemctl: FAKE_SYSTEMCTL }).run(script('file:///nowhere'))
  expect(ran.code).toBe(1)
  expect(ran.stdout).toContain(`cannot download file:///…/sha256sum-${architecture}.txt`)
})

const NETWORKD = '/etc/systemd/networkd.conf.d/90-rke2-action.conf'
// Each run has its own /etc, so the file is read during the run.
const SHOWING = `${FAKE_SYSTEMCTL}\n[ "$1" = restart ] && cat ${NETWORKD} >>"$FAKE/calls"; true`

test('systemd-networkd is configured to keep Cilium’s routes, if it is running', () => {
  const machine = createMachine({ systemctl: SHOWING })
  machine.writeState('state', 'active\n')
  machine.run(script())
  expect(machine.calls()).toContain(
    'systemctl restart systemd-networkd\n[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n',
  )
})

test('a timer that would add routes of its own is disabled, if it is enabled', () => {
  const enabled = `${FAKE_SYSTEMCTL}\n[ "$*" = 'is-enabled nm-cloud-setup.timer' ] && echo enabled; true`
  const machine = createMachine({ systemctl: enabled })
  expect(machine.run(script()).code).toBe(0)
  const disabled = 'systemctl disable --now nm-cloud-setup.timer nm-cloud-setup.service\n'
  expect(machine.calls()).toContain(disabled)
  machine.run(restoreMachine())
  expect(machine.calls()).toContain('systemctl enable --now nm-cloud-setup.timer\n')
  const without = createMachine({ systemctl: FAKE_SYSTEMCTL })
  without.run(script())
  expect(without.calls()).not.toContain(disabled)
})

test('a node whose address has changed is told both addresses, and no image is blamed', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  const prepare = `mkdir -p /var/lib/rancher/rke2/server/db/etcd/member /etc/rancher/rke2
echo 'node-ip: 192.168.10.11' >/etc/rancher/rke2/config.yaml`
  machine.enter(['sh', '-c', prepare])
  const { stdout } = machine.run(script())
  expect(stdout).toContain('data for the address 192.168.10.11, but this machine has 169.254.169.254')
  expect(findCause(stdout)?.change).toContain('keep its data')
})

test('an image that was created from a node is rejected', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  machine.enter(['mkdir', '-p', '/var/lib/rancher/rke2/server/db/etcd/member'])
  const ran = machine.run(script())
  expect(ran.code).toBe(1)
  expect(ran.stdout).toContain('config.yaml has no node-ip')
  expect(machine.has('/usr/local/bin/rke2')).toBe(false)
})

test('a machine keeps its own data', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  const lines = 'node-name: s1\nnode-ip: 169.254.169.254\n'
  machine.enter(['mkdir', '-p', '/var/lib/rancher/rke2/server/db/etcd/member', '/etc/rancher/rke2'])
  machine.enter(['bash', '-c', 'printf %s "$1" >/etc/rancher/rke2/config.yaml', 'bash', lines])
  expect(machine.run(script()).answer).toEqual({ version: VERSION, fresh: true })
})

test('a kernel without WireGuard is an error before the installation, if Cilium should encrypt', () => {
  const without = { systemctl: FAKE_SYSTEMCTL, modprobe: 'case "$*" in *wireguard) exit 1 ;; esac' }
  const options = { version: VERSION, artifactsUrl: `file://${mirror}` }
  const ran = createMachine(without).run(installRke2({ ...options, wireguard: true }))
  expect(ran.stdout).toMatch(/the kernel \S+ has no WireGuard/)
  expect(createMachine(without).run(installRke2(options)).code).toBe(0)
})
