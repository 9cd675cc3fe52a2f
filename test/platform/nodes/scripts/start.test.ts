import { statSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import {
  joinAgent,
  joinServer,
  startFirstServer,
  startServer,
} from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'
import { inVirtualTime } from './virtual-clock.ts'

const SECRET = '5ecre7-value'
// Replaces the program that reads Parameter Store, which has its own test.
const FAKE_PYTHON = `[[ $* = *' get '* ]] || exit 0; printf '%s' '${SECRET}'; echo "python3 get \${@: -1}" >>"$FAKE/calls"`

const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'pr-42-server-1', privateIp: '172.31.0.11' }
const other = { instanceId: 'i-0bbbbbbbbbbbbbbbb', name: 'pr-42-server-2', privateIp: '172.31.16.11' }
const config = 'tls-san:\n  - lb.example\ncni: cilium\n'
const tokenParameter = '/rke2-action/pr-42/token'

const firstOptions = { node, config, tokenParameter, ciliumManifest: 'kind: HelmChartConfig\n' }
const first = startFirstServer(firstOptions)
const joining = {
  nodes: [other, node],
  config,
  tokenParameter,
  through: '172.31.32.11',
  caHash: 'c0ffee',
}
const join = joinServer(joining)

const machine = () =>
  createMachine({
    systemctl: FAKE_SYSTEMCTL,
    python3: FAKE_PYTHON,
    journalctl: 'true',
    ps: 'cat "$FAKE/age" 2>/dev/null || echo 1',
  })

test('the first server gets the secret without a hash, and no server to join', () => {
  const { run, read, disk, calls } = machine()
  const ran = run(first)
  expect(ran.answer).toEqual({ started: true })
  expect(read('/etc/rancher/rke2/config.yaml')).toBe(
    `node-name: pr-42-server-1\nnode-ip: 172.31.0.11\ntls-san:\n  - lb.example\ncni: cilium\n\ntoken: "${SECRET}"\n`,
  )
  expect(statSync(disk('/etc/rancher/rke2/config.yaml')).mode & 0o777).toBe(0o600)
  expect(read('/var/lib/rancher/rke2/server/manifests/rke2-cilium-config.yaml')).toBe(
    'kind: HelmChartConfig\n',
  )
  expect(calls()).toContain('systemctl enable rke2-server\nsystemctl start --no-block rke2-server\n')
})

test.each([
  ['eu-west-1a', 'eu-west-1'],
  ['us-west-2-lax-1a', 'us-west-2'],
])('a node in %s has labels for its zone and region, after other labels', (zone, region) => {
  const { run, read } = machine()
  const labelled = `${config}node-label:\n  - team=a\n`
  run(joinServer({ ...joining, nodes: [{ ...node, zone }], config: labelled }))
  expect(read('/etc/rancher/rke2/config.yaml')).toContain(
    `  - team=a\n\nnode-label+:\n  - topology.kubernetes.io/region=${region}\n  - topology.kubernetes.io/zone=${zone}\n`,
  )
})

test('a node in EC2 has its provider id for AWS’s controllers, in addition to the user’s arguments', () => {
  const { run, read } = machine()
  const own = `${config}kubelet-arg:\n  - v=2\n`
  run(joinServer({ ...joining, nodes: [{ ...node, zone: 'eu-west-1a' }], config: own }))
  expect(read('/etc/rancher/rke2/config.yaml')).toContain(
    `kubelet-arg+:\n  - provider-id=aws:///eu-west-1a/${node.instanceId}\n`,
  )
})

test('labels for a zone in the settings take precedence', () => {
  const { run, read } = machine()
  const labelled = `${config}node-label:\n  - topology.kubernetes.io/zone=rack-1\n`
  run(joinServer({ ...joining, nodes: [{ ...node, zone: 'eu-west-1a' }], config: labelled }))
  expect(read('/etc/rancher/rke2/config.yaml')).not.toContain('region=eu-west-1')
})

const KERNEL = 'vm.overcommit_memory=1\nkernel.panic=10\n'

/** A machine with RKE2 installed, whose kernel has one of the settings already. */
function unprepared() {
  const sysctl = `
case "$1" in
  -n) [ "$2" = kernel.panic ] && echo 10 || echo 0 ;;
  *) echo "sysctl $*" >>"$FAKE/calls" ;;
esac`
  const record = (name: string) => `echo "${name} $*" >>"$FAKE/calls"`
  const fakes = { sysctl, useradd: record('useradd'), groupadd: record('groupadd') }
  const made = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    python3: FAKE_PYTHON,
    journalctl: 'true',
    ...fakes,
  })
  const file = '/usr/local/share/rke2/rke2-cis-sysctl.conf'
  made.enter(['bash', '-c', `mkdir -p "$(dirname ${file})" && printf %s "$1" >${file}`, 'bash', KERNEL])
  return made
}

test.each([
  ['protect-kernel-defaults: true', 'agent', ['sysctl -w vm.overcommit_memory=1']],
  [
    'profile: cis',
    'server',
    ['sysctl -w vm.overcommit_memory=1', 'groupadd --system etcd', 'useradd --system'],
  ],
  ['profile: cis', 'agent', ['sysctl -w vm.overcommit_memory=1']],
  ['profile: etcd', 'server', ['groupadd --system etcd', 'useradd --system']],
])('%s prepares a machine that becomes a %s, before RKE2 starts', (setting, role, expected) => {
  const { run, calls } = unprepared()
  const options = { ...joining, config: `${config}${setting}\n` }
  expect(run(role === 'server' ? joinServer(options) : joinAgent(options)).answer).toEqual({ started: true })
  const [before = ''] = calls().split('systemctl start')
  const made = before.split('\n').filter((line) => /^(sysctl|groupadd|useradd)/.test(line))
  expect(made).toEqual(expected.map((start) => expect.stringContaining(start)))
})

test('without a profile the machine’s users and kernel settings stay', () => {
  const { run, calls } = unprepared()
  run(join)
  expect(calls()).not.toMatch(/sysctl|useradd/)
})

test('a server gets the directory for snapshots that its settings name', () => {
  const { run, has } = machine()
  run(joinServer({ ...joining, config: `${config}etcd-snapshot-dir: "/var/lib/backups/etcd #1"\n` }))
  expect(has('/var/lib/backups/etcd #1')).toBe(true)
})

test('the secret is only in the configuration', () => {
  const { run, read, calls } = machine()
  const ran = run(first)
  for (const text of [ran.stdout, ran.stderr, calls(), read('/var/log/rke2-action.log')])
    expect(text).not.toContain(SECRET)
})

test('a new cluster gets the storage of the latest run, and an existing one keeps its own', () => {
  const { run, read, has, enter } = machine()
  const file = '/var/lib/rancher/rke2/server/manifests/rke2-action-storage.yaml'
  const start = (storageManifest: string) =>
    run(startFirstServer({ node, config, tokenParameter, ciliumManifest: 'x', storageManifest }))
  start('of an earlier run')
  start('')
  expect(has(file)).toBe(false)
  start('kind: StorageClass\n')
  enter(['mkdir', '-p', '/var/lib/rancher/rke2/server/db/etcd/member'])
  start('')
  start('another')
  expect(read(file)).toBe('kind: StorageClass\n')
})

test('a second run does not change an active server', () => {
  const { run, calls, read } = machine()
  run(first)
  const before = read('/etc/rancher/rke2/config.yaml')
  expect(run(first).answer).toEqual({ started: false })
  expect(read('/etc/rancher/rke2/config.yaml')).toBe(before)
  expect(calls().match(/systemctl start/g)).toHaveLength(1)
})

test.each([
  [
    'the first server',
    startFirstServer({ ...firstOptions, agentTokenParameter: '/b' }),
    'token: "of-token"\nagent-token: "of-b"\n',
  ],
  [
    'a joining server',
    joinServer({ ...joining, agentTokenParameter: '/b' }),
    'token: "K10c0ffee::server:of-token"\nagent-token: "K10c0ffee::node:of-b"\n',
  ],
  [
    'a server of a cluster with one token',
    joinServer({ ...joining, agentTokenParameter: '/token' }),
    'token: "K10c0ffee::server:of-token"\n',
  ],
  ['an agent', joinAgent({ ...joining, tokenParameter: '/b' }), 'token: "K10c0ffee::node:of-b"\n'],
])('%s gets its tokens', (_, script, tokens) => {
  const python3 = 'for name; do :; done; printf of-%s "$(basename "$name")"'
  const { run, read } = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    python3,
    journalctl: 'true',
    ps: 'echo 1',
  })
  run(script)
  expect(read('/etc/rancher/rke2/config.yaml').replace(/^.*?\n(?=token:)/s, '')).toBe(tokens)
})

test('a joining node puts the full token together, and finds its settings by its instance id', () => {
  const { run, read } = machine()
  expect(run(join).answer).toEqual({ started: true })
  const written = read('/etc/rancher/rke2/config.yaml')
  expect(written).toContain('node-name: pr-42-server-1\nnode-ip: 172.31.0.11\n')
  expect(written).toContain(`server: https://172.31.32.11:9345\ntoken: "K10c0ffee::server:${SECRET}"\n`)
})

test.each([
  ['a joiner', join],
  ['the first server', first],
])('%s that keeps failing gets a new configuration, and its failure counter is reset', (_, script) => {
  const { run, calls, writeState, has } = machine()
  writeState('state', 'activating\n')
  writeState('restarts', '4\n')
  expect(run(script).answer).toEqual({ started: true })
  expect(has('/etc/rancher/rke2/config.yaml')).toBe(true)
  // systemd keeps the counter over a restart, and await-server would count old failures.
  expect(calls()).toMatch(/reset-failed rke2-server\n(.*\n)*systemctl restart --no-block rke2-server\n/)
})

const elsewhere = joinServer({ ...joining, through: '172.31.48.11' })
const renewed = joinServer({ ...joining, caHash: 'decade' })

test.each([
  ['the address of another server', elsewhere],
  ['another token', renewed],
])('a starting node is restarted for %s', (_, script) => {
  const { run, calls } = machine()
  run(join)
  expect(run(script).answer).toEqual({ started: true })
  expect(calls().match(/systemctl restart --no-block rke2-server/g)).toHaveLength(1)
})

const withEtcdData = (script) => ({
  ...script,
  body: `mkdir -p /var/lib/rancher/rke2/server/db/etcd/member\n${script.body}`,
})

test.each([
  ['a server that has joined etcd', join],
  ['the first server', first],
])('%s is not restarted for the address of another server while it starts', (_, before) => {
  const { run, calls, read } = machine()
  run(before)
  const written = read('/etc/rancher/rke2/config.yaml')
  expect(run(withEtcdData(elsewhere)).answer).toEqual({ started: false })
  expect(calls()).not.toContain('systemctl restart')
  expect(read('/etc/rancher/rke2/config.yaml')).toBe(written)
})

test('a server that has joined etcd but keeps failing gets the address of another server', () => {
  const { run, read, writeState } = machine()
  run(join)
  writeState('restarts', '4\n')
  expect(run(withEtcdData(elsewhere)).answer).toEqual({ started: true })
  expect(read('/etc/rancher/rke2/config.yaml')).toContain('server: https://172.31.48.11:9345\n')
})

test.each(['/etc/default/rke2-server', '/etc/rancher/rke2/config.yaml.d/own.yaml'])(
  'a starting node is restarted once when %s was corrected',
  (file) => {
    const { run } = machine()
    const corrected = { ...join, body: `install -D <(echo '# corrected') ${file}\n${join.body}` }
    const started = [join, corrected, corrected].map((script) => run(script).answer.started)
    expect(started).toEqual([true, true, false])
  },
)

test.each([
  ['a joiner', join, elsewhere],
  ['the first server', first, startFirstServer({ ...firstOptions, config: `${config}debug: true\n` })],
])(
  '%s that is starting gets another configuration only when it is up: RKE2 would hang',
  (_, before, after) => {
    const { run, calls, writeState } = machine()
    run(before)
    writeState('sub', 'start\n')
    writeState('next', 'active\n')
    expect(run(inVirtualTime(after)).answer).toEqual({ started: true })
    expect(calls()).toMatch(/now active\n(.*\n)*systemctl restart --no-block rke2-server\n/)
  },
)

test('a server that keeps failing is restarted when one attempt has ended, also if the next one has begun', () => {
  // Each pause ends an attempt, and the unit is never seen between two.
  const { run, calls, writeState } = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    python3: FAKE_PYTHON,
    ps: '[ "$(grep -c ^sleep "$FAKE/calls")" -lt 5 ] && echo 1 || echo 180',
    sleep: 'echo sleep >>"$FAKE/calls"; echo $(($(cat "$FAKE/restarts") + 1)) >"$FAKE/restarts"',
  })
  run(join)
  writeState('sub', 'start\n')
  writeState('restarts', '3\n')
  expect(run(join).answer).toEqual({ started: true })
  expect(calls().match(/^(sleep|systemctl restart)/gm)).toEqual(['sleep', 'systemctl restart'])
})

test('a server that has been starting for minutes gets another configuration at once: it may not come up with the old one', () => {
  const { run, calls, writeState } = machine()
  run(join)
  writeState('sub', 'start\n')
  writeState('age', '180\n')
  expect(run(elsewhere).answer).toEqual({ started: true })
  expect(calls()).toContain('systemctl restart --no-block rke2-server\n')
})

test('an agent that is starting gets another configuration at once, as it may wait forever with the old one', () => {
  const { run, calls, writeState } = machine()
  run(joinAgent(joining))
  writeState('sub', 'start\n')
  writeState('next', 'active\n')
  expect(run(joinAgent({ ...joining, caHash: 'decade' })).answer).toEqual({ started: true })
  expect(calls()).toContain('systemctl restart --no-block rke2-agent\n')
  expect(calls()).not.toContain('now active')
})

test('a starting node with the same configuration is not restarted', () => {
  const { run, calls } = machine()
  run(join)
  expect(run(join).answer).toEqual({ started: false })
  expect(calls()).not.toContain('systemctl restart')
})

test('a node that was stopped while it kept failing starts with a reset failure counter', () => {
  const { run, calls, writeState } = machine()
  writeState('restarts', '4\n')
  expect(run(join).answer).toEqual({ started: true })
  expect(calls()).toMatch(/reset-failed rke2-server\n(.*\n)*systemctl start --no-block rke2-server\n/)
  expect(calls()).not.toContain('systemctl restart')
})

test('an active joining node is not changed', () => {
  const { run, has, writeState } = machine()
  writeState('state', 'active\n')
  expect(run(join).answer).toEqual({ started: false })
  expect(has('/etc/rancher/rke2/config.yaml')).toBe(false)
})

test('a stopped member is started with its existing configuration', () => {
  const { run, read, calls } = machine()
  run(first)
  const before = read('/etc/rancher/rke2/config.yaml')
  expect(run(startServer()).answer).toEqual({ started: true })
  expect(read('/etc/rancher/rke2/config.yaml')).toBe(before)
  expect(calls().match(/systemctl start --no-block rke2-server/g)).toHaveLength(2)
  expect(calls()).toContain('systemctl reset-failed rke2-server\nsystemctl start')
})

test('a parameter that can’t be read is an error with the reason', () => {
  const { run } = createMachine({ systemctl: FAKE_SYSTEMCTL, python3: 'echo AccessDenied; exit 1' })
  const ran = run(first)
  expect(ran.code).toBe(1)
  expect(ran.stdout).toContain('cannot read parameter /rke2-action/pr-42/token: AccessDenied')
})

test('registries.yaml is written before the start, and a new one restarts a starting node', () => {
  const { run, read, disk, calls } = machine()
  run(join)
  const registries = `password: ${SECRET}\n`
  expect(run(joinServer({ ...joining, registries })).answer).toEqual({ started: true })
  expect(read('/etc/rancher/rke2/registries.yaml')).toBe(registries)
  expect(statSync(disk('/etc/rancher/rke2/registries.yaml')).mode & 0o777).toBe(0o600)
  expect(calls().match(/systemctl restart --no-block rke2-server/g)).toHaveLength(1)
})

test('the largest configuration fits into the command for the most nodes', () => {
  const nodes = Array.from({ length: 50 }, (_, at) => ({
    ...node,
    zone: 'ap-southeast-2-akl-1a',
    name: `a-cluster-of-27-characters-x-agent-${at + 950}`,
  }))
  expect(() =>
    commandLine(joinServer({ ...joining, nodes, config: 'x: '.padEnd(2 * 8192 + 1024, 'x') })),
  ).not.toThrow()
})

test('a node that is not among the targets writes nothing', () => {
  const { run, has } = machine()
  const ran = run(joinServer({ nodes: [other], config, tokenParameter, through: 'x', caHash: 'y' }))
  expect(ran.code).toBe(1)
  expect(ran.stdout).toContain('i-0aaaaaaaaaaaaaaaa, is not listed in the command')
  expect(has('/etc/rancher/rke2/config.yaml')).toBe(false)
})

const withDropIn = (text: string) => {
  const made = machine()
  const file = '/etc/rancher/rke2/config.yaml.d/50-own.yaml'
  made.enter(['bash', '-c', `mkdir -p "$(dirname ${file})" && printf %s "$1" >${file}`, 'bash', text])
  return { ...made, file }
}

test.each([
  ['cni: canal\n', 'sets cni: canal, and this cluster needs cilium'],
  ['# the usual\n"cni": "canal" # as before\n', 'sets cni: canal, and this cluster needs cilium'],
  ['tls-san: [rke2.example.com]\n', 'sets tls-san over ours: write tls-san+'],
  ['tls-san:\n  - rke2.example.com\n', 'sets tls-san over ours: write tls-san+'],
  ['token: very-5ecret\n', 'sets token\n'],
  ['data-dir: /data/rke2\n', 'sets data-dir\n'],
])(
  'a configuration file in the image with other values is an error before the first start: %j',
  (text, words) => {
    const { run, calls, file } = withDropIn(text)
    const ran = run(first)
    expect(ran.code).toBe(1)
    expect(ran.stdout).toContain(`${file} ${words}`)
    expect(ran.stdout).not.toContain('very-5ecret')
    expect(calls()).not.toContain('systemctl start')
  },
)

test('a configuration file in the image may have additional or equal values', () => {
  const { run } = withDropIn('cni: "cilium"\ntls-san+:\n  - rke2.example.com\nkubelet-arg:\n  - cni=x\n')
  expect(run(first).answer).toEqual({ started: true })
})
