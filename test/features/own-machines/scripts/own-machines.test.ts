import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { checkMachine, restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { installBalancer } from '../../../../src/features/own-machines/pair-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import {
  answerIn,
  createMachine,
  DEBIAN_ONLY,
  FAKE_SYSTEMCTL,
} from '../../../platform/nodes/scripts/machine.ts'

test('a machine reports its hardware, and what conflicts with RKE2', () => {
  const machine = createMachine({ k3s: '' })
  machine.enter(['install', '-D', '/dev/null', '/var/lib/kubelet/pods/a/etc-hosts'])
  const { answer } = machine.run(checkMachine('server'))
  expect(checkMachine('server').answer.parse(answer)).toMatchObject({
    arch: expect.stringMatching(/x86_64|aarch64/),
    kernel: expect.stringMatching(/^\d+\.\d+/),
    taken: [],
    others: expect.arrayContaining(['k3s', '/var/lib/kubelet']),
    syncMs: expect.any(Number),
    clock: null,
    firewalled: false,
  })
})

test.each([
  ['169.254.169.254', true],
  ['192.168.10.11', false],
])('a node reports the name and address in its configuration: %s', (address, hasAddress) => {
  const machine = createMachine()
  const prepare = `mkdir -p /var/lib/rancher/rke2/server/db/etcd/member /var/lib/rke2-action /etc/rancher/rke2
touch /var/lib/rancher/rke2/installed-by-rke2-action
printf v1.35.4+rke2r1 >/var/lib/rke2-action/installed
printf 'node-name: s1\\nnode-ip: ${address}\\n' >/etc/rancher/rke2/config.yaml`
  machine.enter(['sh', '-c', prepare])
  const { node } = machine.run(checkMachine('server')).answer
  expect(node).toEqual({ name: 's1', address, hasAddress, version: 'v1.35.4+rke2r1' })
})

/** firewalld with one zone. `$FAKE/rules` has what that lets in. */
const FIREWALL = `
case "$1" in
  --state) echo running ;;
  --get-default-zone) echo public ;;
  *) grep -qe "^$1$" "$FAKE/rules" && echo yes ;;
esac`

test.each([
  ['a node', 'server', '--query-port=6443/tcp', true],
  ['a balancer without VRRP', 'balancer', '--query-port=6443/tcp\n--query-port=9345/tcp', true],
  [
    'a balancer that is open',
    'balancer',
    '--query-port=6443/tcp\n--query-port=9345/tcp\n--query-protocol=vrrp',
    false,
  ],
] as const)('firewalld on %s', (_, role, rules, firewalled) => {
  const machine = createMachine({ 'firewall-cmd': FIREWALL })
  machine.writeState('rules', `${rules}\n`)
  expect(machine.run(checkMachine(role)).answer).toMatchObject({ firewalled })
})

test('a machine with several networks reports its address in the one that is asked for', () => {
  const machine = createMachine()
  const addressIn = (network) => machine.run(checkMachine('agent', { network })).answer.address
  expect(addressIn('169.254.0.0/16')).toBe('169.254.169.254')
  expect(addressIn('10.1.0.0/24')).toBe('')
})

test.each([
  ['a bridge', 'br0', 'br0'],
  ['a bridge’s neighbour', 'eth1', ''],
])('a machine says if its address is on a bridge: %s', (_, device, bridge) => {
  const links = `ip link add br0 type bridge; ip link add eth0 master br0 type veth peer name eth1; ip address add 10.1.0.2/24 dev ${device}`
  const { stdout } = createMachine().enter([
    'sh',
    '-c',
    `${links}\n${commandLine(checkMachine('agent', { network: '10.1.0.0/24' }))}`,
  ])
  expect(answerIn(stdout)).toMatchObject({ address: '10.1.0.2', bridge })
})

test('control groups v1 are reported, unless the kubelet is told to accept them', () => {
  const machine = createMachine({ stat: 'echo tmpfs' })
  expect(machine.run(checkMachine('agent')).answer).toMatchObject({ cgroupV1: true })
  const settings = machine.disk('/var/lib/rancher/rke2/agent/etc/kubelet.conf.d')
  mkdirSync(settings, { recursive: true })
  writeFileSync(`${settings}/90-own.conf`, 'kind: KubeletConfiguration\nfailCgroupV1: false\n')
  expect(machine.run(checkMachine('agent')).answer).toMatchObject({ cgroupV1: false })
  expect(createMachine({ stat: 'echo cgroup2fs' }).run(checkMachine('agent')).answer).toMatchObject({
    cgroupV1: false,
  })
})

/** apt-get installs nginx and keepalived with a library, and updates another one. Its lines end as those of a terminal. */
const PACKAGES = {
  'apt-get': `echo "apt-get $*" >>"$FAKE/calls"
case "$*" in *install*)
  printf 'Unpacking %s ...\\r\\n' 'libnl:amd64 (3.7)' 'libc6:amd64 (2.37) over (2.36)' 'nginx (1.22)'
  for name in nginx keepalived; do echo '#!/bin/sh' >"$FAKE/bin/$name"; chmod +x "$FAKE/bin/$name"; done
  echo 'echo "--with-stream " >&2' >>"$FAKE/bin/nginx" ;;
esac`,
  dpkg: `echo "dpkg $*" >>"$FAKE/calls"
if [ -e "$FAKE/locked" ]; then rm "$FAKE/locked"; echo 'dpkg: error: dpkg frontend lock was locked by another process with pid 7' >&2; exit 2; fi`,
  sleep: 'true',
}

/** The host may have these programs, as GitHub's runners have nginx. */
const createBalancer = (fakes) => createMachine({ ...PACKAGES, ...fakes }, ['nginx', 'keepalived'])

test('a load balancer’s packages are installed without changing others, and a teardown removes only those', () => {
  const machine = createBalancer({ systemctl: FAKE_SYSTEMCTL, 'systemd-run': 'true' })
  expect(machine.run(installBalancer())).toMatchObject({ code: 0, answer: { fresh: true } })
  expect(machine.run(installBalancer())).toMatchObject({ code: 0, answer: { fresh: false } })
  // curl was there before, and keeps its version.
  expect(machine.calls()).toMatch(/apt-get .*install .*--no-upgrade/)
  // A system update holds the lock at first.
  machine.writeState('locked', '')
  expect(machine.run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
  expect(machine.calls().match(/^dpkg .*/gm)).toEqual(Array(2).fill('dpkg --purge libnl:amd64 nginx'))
})

test('an nginx from elsewhere that has the module inside stays alone', () => {
  const machine = createBalancer({
    nginx: 'echo "configure arguments: --with-stream --with-threads" >&2',
    systemctl: FAKE_SYSTEMCTL,
  })
  expect(machine.run(installBalancer())).toMatchObject({ code: 0, answer: { fresh: true } })
  expect(machine.calls()).toMatch(/apt-get .*install .* --no-upgrade keepalived\n/)
})

/** rpm with the installed packages as files. It removes all or none, and each only after those that need it. */
const RPM = `
has() { [ -e "$FAKE/installed-$1" ]; }
if [ "$1" = -q ]; then has "$2"; exit; fi
shift
for name in "$@"; do
  case "$name" in
    libnl3) exit 1 ;;
    nginx-core) if has nginx && [[ " $* " != *' nginx '* ]]; then exit 1; fi ;;
  esac
done
for name in "$@"; do rm "$FAKE/installed-$name"; done`

test('a package of Red Hat’s that something else needs by now stays, and no other one', () => {
  const machine = createMachine({ rpm: RPM, systemctl: FAKE_SYSTEMCTL, 'systemd-run': 'true' }, DEBIAN_ONLY)
  const ours = ['keepalived', 'libnl3', 'nginx-core', 'nginx']
  for (const name of ours) machine.writeState(`installed-${name}`, '')
  mkdirSync(machine.disk('/var/lib/rke2-action/balancer'), { recursive: true })
  writeFileSync(machine.disk('/var/lib/rke2-action/balancer/packages'), `${ours.join('\n')}\n`)
  expect(machine.run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
  expect(ours.filter((name) => existsSync(`${machine.home}/installed-${name}`))).toEqual(['libnl3'])
})

test.each([
  ['runs its service', 'touch "$FAKE/nginx"'],
  [
    'has added a site',
    'touch -d 2001-01-01 /var/lib/rke2-action/joined /var/lib/rke2-action/balancer/packages',
  ],
  [
    'had settings before',
    'touch -d tomorrow /var/lib/rke2-action/joined /var/lib/rke2-action/balancer/packages',
  ],
])('the nginx that we installed stays if the owner %s', (_, use) => {
  const systemctl = `[ "$1" = is-active ] && [ -e "$FAKE/$2" ] && exec echo active\n${FAKE_SYSTEMCTL}`
  const machine = createBalancer({ systemctl, 'systemd-run': 'true' })
  machine.run(installBalancer())
  machine.enter(['sh', '-c', use])
  const restore = restoreMachine()
  // Each run has its own /etc.
  const body = `mkdir -p /etc/nginx; touch /etc/nginx/shop.conf\n${restore.body}`
  expect(machine.run({ ...restore, body }).answer).toEqual({
    left: [],
    notes: [expect.stringContaining('the packages of nginx stay')],
  })
  expect(machine.calls().match(/^dpkg .*/gm)).toEqual(['dpkg --purge libnl:amd64'])
})

test('a teardown that is sent again replaces the timer of the first one', () => {
  const machine = createMachine({
    systemctl: '[ "$*" != "stop rke2-action-leave.timer" ] || rmdir "$FAKE/timer"',
    'systemd-run': 'mkdir "$FAKE/timer"',
  })
  machine.run(restoreMachine())
  expect(machine.run(restoreMachine()).answer).toEqual({ left: [], notes: [] })
})

test('a machine on which one of our services still runs is not clean', () => {
  const systemctl = '[ "$*" != "is-active rke2-action-backup.service" ] || echo active'
  expect(createMachine({ systemctl }).run(restoreMachine()).answer.left).toEqual([
    'the running service rke2-action-backup.service',
  ])
})
