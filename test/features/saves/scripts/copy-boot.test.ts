import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { copyBootScript } from '../../../../src/features/saves/launch-copy.ts'
import { pauseNode } from '../../../../src/features/saves/save-scripts.ts'
import { bootScript } from '../../../../src/platform/nodes/boot.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { ready } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'

const HOUR = 3_600_000
const OWN = '/var/lib/rke2-action'
const IMAGES = '/var/lib/rancher/rke2/agent/images'
const ARCHIVE = '1-rke2-images-core.linux-amd64.tar.zst'
const copy = (hours = 4) => copyBootScript({ keys: [], config: '', expiresAt: Date.now() + hours * HOUR })
const plain = (hours: number) =>
  bootScript(
    { artifactUrl: 'http://localhost', nodeProxy: '', nodeCa: '' },
    { version: 'v1.35.4+rke2r1', expiresAt: Date.now() + hours * HOUR },
  )

/** A machine with the disk of another one. Its `curl` only knows the id of this machine, and no time passes in `sleep`. */
function fromSavedDisk(fakes: Record<string, string> = {}) {
  const machine = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    curl: '[[ $* == */latest/* ]] && echo "$AWS_SSM_INSTANCE_ID"',
    snap: 'echo "snap $*" >>"$FAKE/calls"',
    sleep: '',
    'apt-get': '',
    ...fakes,
  })
  const write = (path: string, text = '') => {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), text, { mode: 0o755 })
  }
  write(`${OWN}/resume.sh`)
  write(`${OWN}/ready`, 'i-0original\n')
  write(`${OWN}/expires-at`, '1000\n')
  write(`${IMAGES}/${ARCHIVE}`)
  write('/etc/rancher/rke2/config.yaml', 'debug: true\n')
  /** Runs user data with its background jobs. @returns what it has added to apt's two services */
  const boot = (userData: string) => {
    const dropIns = '/etc/systemd/system/apt-daily{,-upgrade}.service.d/rke2-action.conf'
    const { status, stdout, stderr } = machine.enter([
      'bash',
      '-c',
      `${userData}\nwait\ncat ${dropIns} || true`,
    ])
    expect(status === 0 || stderr).toBe(true)
    return stdout
  }
  const restarts = () => machine.calls().split('snap restart').length - 1
  return { ...machine, write, boot, restarts, images: () => readdirSync(machine.disk(IMAGES)) }
}

test('a command that arrives before the user data counts: the agent is not restarted, and a moved expiry stays', () => {
  const { run, boot, restarts, write, read, disk } = fromSavedDisk()
  run(ready())
  write(`${OWN}/expires-at`, '2000\n')
  const later = statSync(disk(`${OWN}/ready`)).mtimeMs / 1000 + 1
  utimesSync(disk(`${OWN}/expires-at`), later, later)
  boot(copy())
  expect([restarts(), read(`${OWN}/expires-at`)]).toEqual([0, '2000\n'])
})

test('the expiry of the original never counts in a copy', () => {
  const { run, boot, has } = fromSavedDisk()
  run(ready())
  boot(copy())
  expect(has(`${OWN}/expires-at`)).toBe(false)
})

test('an agent that has only answered for the original is restarted', () => {
  const { boot, restarts, has } = fromSavedDisk()
  boot(copy())
  expect([restarts(), has(`${OWN}/expires-at`)]).toEqual([10, false])
})

/** Runs pause-node.sh, and puts back the empty resume.sh. `/run` is private, as the script keeps files there. */
function pause({ enter, write }: ReturnType<typeof fromSavedDisk>): void {
  write('/var/lib/rancher/rke2/bin/containerd', '#!/bin/sh\nexec /bin/sleep 20\n')
  const line = commandLine(pauseNode('shop/1', Date.now()))
  expect(enter(['sh', '-c', `mount -t tmpfs run /run && ${line}`]).stdout).toContain('"paused":true')
  write(`${OWN}/resume.sh`)
}

const containerd = (ctr: string) => ({ crictl: '', 'rke2-killall.sh': '', ctr })

test('a copy has a list of RKE2’s images in place of their archives, and the original keeps them', () => {
  const names =
    'docker.io/rancher/etcd:v1 docker.io/rancher/etcd@sha256:1 sha256:1 docker.io/rancher/rke2-runtime:v1'
  const machine = fromSavedDisk(containerd(`[[ $* == *pinned* ]] && printf '%s\\n' ${names}`))
  machine.write(`${IMAGES}/application.tar`)
  pause(machine)
  expect(machine.images()).toEqual([ARCHIVE, 'application.tar'])
  machine.boot(copy())
  expect(machine.images()).toEqual(['application.tar', 'rke2-images-imported.txt'])
  expect(machine.read(`${IMAGES}/rke2-images-imported.txt`)).toBe('docker.io/rancher/etcd:v1\n')
})

test('workloads are stopped and removed while Cilium and the control plane still run', () => {
  const crictl = `case "$*" in
  'pods -q') printf '%s\\n' cilium etcd shop ;;
  'pods -q --label k8s-app=cilium') echo cilium ;;
  'pods -q --label tier=control-plane') echo etcd ;;
  'ps -q --pod '*) echo "in-$4" ;;
  'ps -q') echo in-cilium ;;
  --timeout*) echo "crictl $2 \${*: -1}" >>"$FAKE/calls" ;;
esac`
  const machine = fromSavedDisk({ ...containerd(''), crictl })
  pause(machine)
  expect(machine.calls().match(/(?<=^crictl ).*/gm)).toEqual([
    'stop in-shop',
    'rmp shop',
    'stop in-cilium',
    'rmp -f',
  ])
})

test('if containerd does not list its images, the save goes on and a copy keeps the archives', () => {
  const machine = fromSavedDisk(containerd('echo docker.io/rancher/etcd:v1; exit 1'))
  machine.write(`${OWN}/pinned-images`, 'docker.io/rancher/etcd:of-an-earlier-save\n')
  pause(machine)
  machine.boot(copy())
  expect(machine.images()).toEqual([ARCHIVE])
})

/** Whether systemd would let both of apt's services run after so many hours. */
function updatesAfter(dropIns: string, hours: number): boolean {
  expect(dropIns.match(/^ConditionPathExists=!\/var\/lib\/rke2-action\/paused$/gm)).toHaveLength(2)
  const date = `date() { [ "$1" = +%s ] && echo ${Math.floor((Date.now() + hours * HOUR) / 1000)}; }`
  return [...dropIns.matchAll(/^ExecCondition=\/bin\/sh -c '(.*)'$/gm)].every(
    ([, test]) => spawnSync('sh', ['-c', `${date}; ${test.replace(/([$%])\1/g, '$1')}`]).status === 0,
  )
}

test.each([
  ['a copy', copy(24 * 30), false],
  ['a cluster for some hours', plain(4), false],
  ['a cluster for a month', plain(24 * 30), true],
])('apt’s daily updates in %s: always from the second day on', (_, userData, onFirstDay) => {
  const dropIns = fromSavedDisk().boot(userData)
  expect([updatesAfter(dropIns, 23), updatesAfter(dropIns, 25)]).toEqual([onFirstDay, true])
})

test('a copy loads etcd’s data first, and neither snapshots of etcd nor compressed layers', () => {
  const machine = fromSavedDisk({
    xargs: `tr '\\0' '\\n' | sed -n 's|^if=.*/||p' >"$FAKE/disk/var/log/loaded"`,
  })
  for (const path of [
    'agent/containerd/io.containerd.content.v1.content/blobs/layer',
    'agent/containerd/io.containerd.snapshotter.v1.overlayfs/kube-apiserver',
    'data/v1/bin/kubelet',
    'server/db/etcd/member/snap/db',
    'server/db/snapshots/old',
  ])
    machine.write(`/var/lib/rancher/rke2/${path}`, 'x'.repeat(300_000))
  machine.boot(copy())
  expect(machine.read('/var/log/loaded')).toBe('db\nkubelet\nkube-apiserver\n')
})
