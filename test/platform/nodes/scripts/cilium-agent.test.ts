import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { ciliumAgent, ciliumDrift } from '../../../../src/platform/nodes/cilium-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { answerIn, createMachine } from './machine.ts'
import { createServingMachine } from './serving-machine.ts'

const DATA = { debug: 'false', 'routing-mode': 'tunnel' }
const SOURCES = {
  'config-sources': '[{"kind":"config-map","name":"cilium-config"}]',
  'config-sources-overrides': '{}',
}
const link = (name: string, flags: string) =>
  `3: ${name}: <BROADCAST${flags}> mtu 1500 \\ vxlan id 1 dstport 8472 ttl auto`

const chain = (...types: string[]) => JSON.stringify({ plugins: types.map((type) => ({ type })) })
const CONTAINERD = {
  '/var/lib/rancher/rke2/agent/etc/containerd/config.toml': `bin_dirs = ["/opt/none", "/var/lib/cni/bin"]\nconf_dir = '/var/lib/cni/conf'`,
}
const OF_CILIUM = {
  '/var/lib/cni/conf/05-cilium.conflist': chain('cilium-cni'),
  '/var/lib/cni/bin/cilium-cni': '',
}

function ask({
  endpoint = 'ready',
  settings = {},
  links = [link('cilium_vxlan', ',UP')],
  log = '',
  files = OF_CILIUM,
}) {
  const machine = createMachine({
    pgrep: 'cat "$FAKE/pid"',
    ip: '[ "$1" = -d ] && exec cat "$FAKE/links"; PATH=/usr/sbin:/usr/bin:/sbin:/bin exec ip "$@"',
  })
  const states = {
    endpoint,
    settings: JSON.stringify({ ...DATA, ...SOURCES, ...settings }),
    links: links.join('\n'),
  }
  for (const [name, text] of Object.entries(states)) machine.writeState(name, text)
  const logs = machine.disk('/var/log/pods/kube-system_cilium-x_1/cilium-agent')
  mkdirSync(logs, { recursive: true })
  writeFileSync(`${logs}/0.log`, log)
  for (const [path, text] of Object.entries({ ...CONTAINERD, ...files })) {
    mkdirSync(machine.disk(dirname(path)), { recursive: true })
    writeFileSync(machine.disk(path), text)
  }
  const agent = ['python3', '-IS', machine.copy('test/platform/nodes/scripts/fake-cilium-agent.py')]
  return answerIn(
    machine.enter([...agent, '/bin/sh', '-c', commandLine(ciliumAgent({ withinSeconds: 0 }))]).stdout,
  )
}

function compare(actual: object, status = 'deployed') {
  const { run, writeState } = createServingMachine([6443], {
    serve: 'echo 200 "$(cat "$FAKE/$(basename "$1" | cut -d ? -f 1)")"',
    kubectl: `grep -q 'name: cilium-config' && echo '${JSON.stringify({ data: DATA })}'`,
  })
  const manifest = ['cilium-envoy-config', 'cilium-config']
    .map((name) => `---\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`)
    .join('')
  const revision = (version: number, state: string) => ({
    metadata: { name: `v${version}`, labels: { version: `${version}`, status: state } },
  })
  writeState('secrets', JSON.stringify({ items: [revision(10, status), revision(9, 'superseded')] }))
  writeState(
    'v10',
    JSON.stringify({ data: { release: btoa(gzipSync(JSON.stringify({ manifest })).toString('base64')) } }),
  )
  writeState('cilium-config', JSON.stringify({ data: actual }))
  return run(ciliumDrift()).answer
}

test('an agent that runs what Helm has rendered has the same digest, and another one hasn’t', () => {
  const { digest, ...rest } = compare(DATA)
  expect(rest).toEqual({ edits: [], count: 0 })
  expect(ask({})).toEqual({ endpoint: 'ready', digest })
  expect(ask({ settings: { 'tunnel-port': '8473' } }).digest).toMatch(new RegExp(`^(?!${digest})\\w{16}$`))
})

test('an agent with a CiliumNodeConfig is not compared', () => {
  const settings = { 'config-sources': '[{"kind":"config-map"},{"kind":"cilium-node-config"}]' }
  expect(ask({ settings })).toEqual({ endpoint: 'ready', digest: '' })
})

test('keys that were changed, removed and added are edits', () => {
  expect(compare({ debug: 'true', 'tunnel-port': '8473' }).edits).toEqual([
    { key: 'debug', wanted: 'false', actual: 'true' },
    { key: 'routing-mode', wanted: 'tunnel' },
    { key: 'tunnel-port', actual: '8473' },
  ])
})

test('while Helm is at work, nothing is known', () => {
  expect(compare({}, 'pending-upgrade')).toEqual({ unknown: 'the Helm release is pending-upgrade' })
})

test('a tunnel that is down has the datapath’s own error, and not those of the endpoints after it', () => {
  const log = `level=warn msg="Failed to initialize datapath, retrying later" error="cilium_vxlan: address already in use"
level=warn msg="Regeneration of endpoint failed" error="Failed to compile"`
  expect(
    ask({ links: [link('flannel.1', ',UP'), link('old', ''), link('cilium_vxlan', '')], log }),
  ).toMatchObject({
    endpoint: 'without its tunnel',
    error: 'Failed to initialize datapath: cilium_vxlan: address already in use',
    tunnels: [{ device: 'flannel.1', port: 8472 }],
  })
})

test('an endpoint that is not built yet has no error', () => {
  expect(ask({ endpoint: 'waiting-to-regenerate' })).toMatchObject({
    endpoint: 'waiting-to-regenerate',
    error: '',
  })
})

const FIRST = '/var/lib/cni/conf/00-first.conf'

test.each([
  ['of another CNI', '{"type":"flannel"}', { kind: 'foreign', file: FIRST, plugin: 'flannel' }],
  ['that is cut off', '{"type"', { kind: 'invalid', file: FIRST, plugin: '' }],
  [
    'with a lost plugin',
    chain('cilium-cni', 'istio-cni'),
    { kind: 'no-program', file: FIRST, plugin: 'istio-cni' },
  ],
])('a first CNI config %s is a fault', (_, text, cni) => {
  expect(ask({ files: { ...OF_CILIUM, [FIRST]: text } }).cni).toEqual(cni)
})

test('no CNI config at all is a fault', () => {
  expect(ask({ files: {} }).cni).toMatchObject({ kind: 'no-config' })
})

test.each([
  ['Multus comes first', { [FIRST]: '{"type":"multus"}', '/var/lib/cni/bin/multus': '' }],
  ['another config comes later', { '/var/lib/cni/conf/10-flannel.conflist': chain('flannel') }],
  ['Cilium has set another aside', { [`${FIRST}.cilium_bak`]: '{"type":"flannel"}' }],
])('pods get Cilium’s network if %s', (_, files) => {
  expect(ask({ files: { ...OF_CILIUM, ...files } })).toEqual({
    endpoint: 'ready',
    digest: expect.any(String),
  })
})

test('a node without Cilium’s agent, as in the simulation, has nothing to wait for', () => {
  const { run } = createMachine({ pgrep: 'exit 1' })
  expect(run(ciliumAgent({ withinSeconds: 60 })).answer).toEqual({ endpoint: '', digest: '' })
})
