import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from '@jest/globals'
import {
  checkMachine,
  findRke2,
  restoreMachine,
} from '../../../../src/features/own-machines/machine-scripts.ts'
import { dropData } from '../../../../src/features/recover/recovery-scripts.ts'
import { downloadRke2 } from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { installRke2 } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'

const DATA = '/var/lib/rancher/rke2'
const OWN = '/var/lib/rke2-action'
const DATABASE = `${DATA}/server/db/etcd/member/snap/db`
const mirror = createMachine().home
const release = { version: 'v1.35.4+rke2r1', artifactsUrl: `file://${mirror}` }

beforeAll(() => {
  const pack = `mkdir -p tree/bin tree/share/rke2 tree/lib/systemd/system
    printf '#!/bin/sh\\necho "\${0##*/}" >>"$FAKE/calls"\\n' | tee tree/bin/rke2 tree/bin/rke2-killall.sh >tree/bin/rke2-uninstall.sh
    chmod +x tree/bin/*
    touch tree/share/rke2/LICENSE.txt tree/lib/systemd/system/rke2-{server,agent}.{service,env}
    tar -czf rke2.linux-$0.tar.gz -C tree .
    touch rke2-images-{core,cilium}.linux-$0.tar.zst
    sha256sum rke2* >sha256sum-$0.txt`
  execFileSync('bash', ['-ec', pack, process.arch === 'arm64' ? 'arm64' : 'amd64'], { cwd: mirror })
})

/** Output of iproute2: a filter of Cilium, and one of another program. */
const FILTERS = `
echo "tc $*" >>"$FAKE/calls"
if [ "$*" = 'filter show dev lo ingress' ]; then
  echo 'filter protocol all pref 1 bpf chain 0'
  echo 'filter protocol all pref 1 bpf chain 0 handle 0x1 cil_from_netdev-lo direct-action not_in_hw id 3117 jited'
  echo 'filter protocol all pref 2 bpf chain 0 handle 0x1 other.o direct-action not_in_hw id 3118 jited'
fi`

/** One of the user's own machines, with these programs or files. */
function ownMachine(...files: string[]) {
  const machine = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    'systemd-run': 'echo deregistered >>"$FAKE/calls"',
    tc: FILTERS,
  })
  const add = (...paths: string[]) =>
    machine.enter(['sh', '-c', 'for path; do install -D /dev/null "$path"; done', 'sh', ...paths])
  add(...files)
  const run = (script, before = '') =>
    machine.run({
      ...script,
      settings: { ...script.settings, AWS_SSM_INSTANCE_ID: 'mi-1' },
      body: `${before}\n${script.body}`,
    })
  /** All but our own directory and log, which go with the registration. */
  const list = () =>
    execFileSync('find', ['.', '-type', 'f', '-printf', '/%P\n'], { cwd: machine.disk(''), encoding: 'utf8' })
      .split('\n')
      .filter((path) => path && !/^\/var\/(lib|log)\/rke2-action/.test(path))
      .sort()
  return { ...machine, add, run, list }
}

const USERS_RKE2 = [
  '/usr/local/bin/rke2',
  '/usr/local/bin/rke2-uninstall.sh',
  '/etc/rancher/rke2/config.yaml',
  DATABASE,
]
const STAYS = { left: [], notes: [expect.stringMatching(/^RKE2 and its data stay/)] }

test.each([
  ['a machine that has only joined', USERS_RKE2],
  ['a machine to which we have only downloaded', [...USERS_RKE2, `${OWN}/artifacts/v1/complete`]],
  ['a former load balancer', [...USERS_RKE2, `${OWN}/balancer/nginx.conf`]],
  [
    'a machine on which the owner has replaced ours',
    [
      ...USERS_RKE2,
      `${OWN}/installed`,
      `${OWN}/artifacts/v1/complete`,
      `${DATA}/agent/images/rke2-images-core.linux-amd64.tar.zst`,
    ],
  ],
  ['a machine that has only its data', [DATABASE, `${OWN}/artifacts/v1/complete`]],
])('the owner’s RKE2 on %s is refused, and stays as it is', (_, files) => {
  const machine = ownMachine(...files)
  const before = machine.list()
  expect(machine.run(checkMachine('agent')).answer.others).toContain(DATA)
  expect(machine.run(findRke2()).answer).toEqual({ rke2: 'other' })
  expect(machine.run(restoreMachine()).answer).toEqual(STAYS)
  expect(machine.list()).toEqual(before)
  expect(machine.calls()).not.toMatch(/^tc |rke2-server/m)
  expect(machine.calls()).toContain('deregistered')
})

test('no installation, upgrade or recovery changes the owner’s RKE2, unless the owner marks it as ours', () => {
  const machine = ownMachine(...USERS_RKE2)
  const before = machine.list()
  const scripts = [installRke2(release), downloadRke2(release), dropData({ data: { revision: 1 } })]
  const refusals = scripts.map((script) => machine.run(script).stdout)
  expect(refusals).toEqual(Array(3).fill(expect.stringContaining('nothing shows that rke2-action installed')))
  expect(machine.list()).toEqual(before)
  machine.enter(['sh', '-c', /touch .*/.exec(refusals[0])[0]])
  expect(machine.run(findRke2()).answer).toEqual({ rke2: 'ours' })
})

test('our RKE2 goes with its data and Cilium’s programs, and what was there before stays', () => {
  const owners = ['/usr/local/lib/systemd/system/rke2-report.service', '/var/lib/cni/networks/podman/lock']
  const machine = ownMachine(...owners)
  expect(machine.run(findRke2()).answer).toEqual({ rke2: 'none' })
  machine.run(installRke2(release))
  machine.add(DATABASE, '/etc/rancher/node/password', '/var/lib/kubelet/config', '/dev/shm/rke2-action-1.gz')
  expect(machine.run(checkMachine('server')).answer).toMatchObject({ others: [], syncMs: null })
  expect(machine.run(findRke2()).answer).toEqual({ rke2: 'ours' })
  expect(machine.run(restoreMachine()).answer).toEqual({
    left: [],
    notes: ['/var/lib/cni stays, because it was in use before the cluster'],
  })
  expect(machine.list()).toEqual(owners)
  expect(machine.has('/var/lib/rancher')).toBe(false)
  expect(machine.calls()).toMatch(/rke2-killall[\s\S]*deregistered/)
  expect(machine.calls().match(/^tc filter del .*/gm)).toEqual(['tc filter del dev lo ingress pref 1'])
})

test.each([
  ['the kernel has it', 'true'],
  ['the owner has moved it', 'ip rule add pref 32765 lookup local; ip rule del pref 0'],
])('Cilium’s links and routing rules go, and the one for local addresses is back as %s', (_, own) => {
  const machine = ownMachine()
  machine.run(installRke2(release))
  const list = (file) => `{ ip -d rule; ip -brief link; ip route show table all; } >/var/lib/${file}`
  const cilium = `ip rule add pref 100 lookup local protocol kernel; ip rule del pref 0 || true
    ip rule add pref 9 fwmark 0x200/0xf00 lookup 2004 protocol kernel; ip route add local default dev lo table 2004
    ip link add lxc3809c6e64b03 type veth peer name pod`
  const script = restoreMachine()
  machine.run(
    { ...script, body: `${script.body}\n${list('after')}` },
    `ip link set lo up; ${own}; ${list('before')}; ${cilium}`,
  )
  const [before, after] = ['before', 'after'].map((file) =>
    readFileSync(machine.disk(`/var/lib/${file}`), 'utf8'),
  )
  expect(after).toBe(before)
})

test('the state of RKE2’s containers goes, and that of another containerd stays', () => {
  const runc = '/run/containerd/runc/k8s.io'
  const machine = ownMachine()
  machine.run(installRke2(release))
  const state = `mount -t tmpfs run /run; mkdir -p ${runc}/{ours,other} /run/k3s/containerd /run/netns; touch /run/k3s/containerd/a /run/netns/{cni-1,own}
    echo '"bundle=/run/k3s/containerd/a"' >${runc}/ours/state.json; echo '"bundle=/run/containerd/b"' >${runc}/other/state.json`
  const script = restoreMachine()
  machine.run(
    { ...script, body: `${script.body}\nfind /run/{k3s,containerd,netns} -type f >/var/lib/left` },
    state,
  )
  expect(readFileSync(machine.disk('/var/lib/left'), 'utf8')).toBe(
    `${runc}/other/state.json\n/run/netns/own\n`,
  )
})

test.each([
  ['a name without a version', '1-rke2-images-core.linux-amd64.tar.zst'],
  ['a name with a version', '1-v1.35.4+rke2r1-rke2-images-core.linux-arm64.tar.zst'],
])('an RKE2 without a mark is ours if its archive has %s', (_, archive) => {
  const machine = ownMachine(...USERS_RKE2, `${OWN}/installed`, `${DATA}/agent/images/${archive}`)
  expect(machine.run(checkMachine('agent')).answer).toMatchObject({ others: [] })
  expect(machine.run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
  expect(machine.list()).toEqual([])
})

test('an RKE2 that the owner has uninstalled is installed again', () => {
  const machine = ownMachine()
  machine.run(installRke2(release))
  machine.enter(['rm', '-r', DATA, '/usr/local/bin'])
  expect(machine.run(installRke2(release)).answer).toMatchObject({ fresh: true })
})

test('before our installation, files of node-setup are no conflict, but another Kubernetes is', () => {
  const machine = ownMachine(
    `${OWN}/artifacts/v1/complete`,
    '/etc/rancher/rke2/config.yaml.d/a.yaml',
    '/usr/local/bin/k3s',
  )
  const { others } = machine.run(checkMachine('agent')).answer
  expect(others).toContain('k3s')
  expect(others).not.toContain('/etc/rancher/rke2')
})

test('a volume that is still mounted keeps its data and the registration, and a later teardown finishes', () => {
  const machine = ownMachine('/var/lib/shop/orders')
  machine.run(installRke2(release))
  const mount = 'mkdir -p /var/lib/kubelet/pods/a; mount --bind /var/lib/shop /var/lib/kubelet/pods/a'
  expect(machine.run(restoreMachine(), mount).answer).toEqual({
    left: ['/var/lib/kubelet', 'mounts of RKE2'],
    notes: [],
  })
  expect(machine.calls()).not.toContain('deregistered')
  expect(machine.run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
  expect(machine.list()).toEqual(['/var/lib/shop/orders'])
})
