import { expect, test } from '@jest/globals'
import { describeChange } from '../../src/settings/resolve/describe-change.ts'
import { desiredSettings } from '../../src/settings/resolve/desired-settings.ts'
import {
  keptNames,
  parseSettings,
  parseStored,
  settingsText,
  UNKNOWN,
} from '../../src/settings/stored/kept-settings.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'

/** Settings as a user writes them, on a cluster in EC2. */
const CLOUD: Record<string, unknown> = {
  servers: 1,
  agents: 2,
  'server-instance-type': 'm7g.large, m6g.large',
  'agent-instance-type': 'm7i.large',
  'agent-capacity-type': 'spot',
  'volume-size': 50,
  image: 'amazon-linux-2023',
  'baked-image': false,
  'subnet-ids': ['subnet-0123456789abcdef0'],
  'security-group-ids': ['sg-0123456789abcdef0'],
  'min-zones': 1,
  'permissions-boundary': 'arn:aws:iam::123456789012:policy/limit',
  'iam-path': '/team/',
  network: 'wan',
  'load-balancer': 'internet-facing',
  'allowed-cidrs': ['203.0.113.0/24', 'runner'],
  expose: [80, 443],
  'expose-cidrs': ['0.0.0.0/0'],
  'health-check': 'classic',
  tags: ['team=wéb'],
  'metadata-hop-limit': 2,
  ttl: '30d',
  'artifact-url': 'https://mirror.example/rke2',
  'cluster-cidr': '10.44.0.0/16',
  'service-cidr': '10.45.0.0/16',
  'tls-san': ['api.example.com'],
  'server-taints': 'none',
  'server-labels': ['a=b'],
  'agent-labels': ['a=b'],
  'agent-taints': ['a=b:NoSchedule'],
  'rke2-config': { 'kubelet-arg': ['max-pods=50'] },
  'rke2-server-config': { 'etcd-expose-metrics': true },
  'rke2-agent-config': { 'kubelet-arg+': ['v=2'] },
  'audit-policy': 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n',
  'pod-security': 'baseline',
  storage: 'ebs',
  hubble: false,
  wireguard: false,
  'cilium-values': { hubble: { metrics: { enabled: ['dns:query;labelsContext={{x}}'] } } },
}

const EDGE = { topology: 'edge', 'tailscale-key': '/edge/key', 'small-machines': 'warn', agents: 3 }
const PAIR = { topology: 'datacenter', 'balancer-address': '192.168.10.5', 'balancer-timeout': '90m' }
const GROUPS = {
  'node-groups': [{ name: 'gpu', count: 2, 'instance-type': 'g5.xlarge', taints: 'gpu=:NoSchedule' }],
}

function read(settings: Record<string, unknown>) {
  const one = clusterSpec({ 'cluster-name': 'pr-42' }, JSON.stringify(settings))
  if ('faults' in one) throw new Error(JSON.stringify(one.faults))
  return one
}

/** What a run with these settings stores. */
const storedAfter = (settings: Record<string, unknown>) =>
  desiredSettings(parseStored(), read(settings).chosen, { exists: false, names: keptNames }).after

/** A second run on a cluster with `made`. */
const again = (made: Record<string, unknown>, settings: Record<string, unknown>, exists = true) =>
  runOn(storedAfter(made), settings, { exists })

const runOn = (stored: string, settings: Record<string, unknown>, more = {}) =>
  desiredSettings(parseStored(stored), read(settings).chosen, { exists: true, names: keptNames, ...more })

const CLUSTERS = { default: {}, small: { servers: 1, agents: 0 }, CLOUD, EDGE, PAIR, GROUPS }

test.each(Object.entries(CLUSTERS))('%s: the same settings, and none at all, change nothing', (_, made) => {
  const { spec } = read(made)
  for (const settings of [made, {}])
    expect(again(made, settings)).toMatchObject({ unapplied: [], faults: [], spec: { ...spec } })
})

test('the settings fit into Parameter Store, and have nothing that it refuses', () => {
  expect(storedAfter(CLOUD)).toMatch(/^[\x20-\x7e]{1,4095}$/)
  expect(storedAfter(CLOUD)).not.toContain('{{')
})

test('what a run chooses is applied, or reported and left as it is', () => {
  const { spec, unapplied, after, changed } = again(CLOUD, {
    agents: 5,
    hubble: true,
    'volume-size': 80,
    'cluster-cidr': '10.50.0.0/16',
  })
  expect(unapplied).toEqual(['volume-size', 'cluster-cidr'])
  // New machines get the new size; a second range for pods would break the cluster.
  expect(spec).toMatchObject({
    agents: 5,
    servers: 1,
    hubble: true,
    volumeSize: 80,
    clusterCidr: '10.44.0.0/16',
  })
  expect(parseSettings(after)).toMatchObject({
    agents: 5,
    hubble: true,
    'volume-size': 80,
    'cluster-cidr': '10.44.0.0/16',
  })
  expect(changed).toEqual(['agents: 2 → 5', 'hubble: false → true', 'volume-size: 50 → 80'])
})

test('a run adds to lists, and reports what it does not remove', () => {
  const ask = (settings: object) => again(CLOUD, { ...settings }).unapplied
  expect(ask({ expose: [80, 443, 8080], 'server-instance-type': 'm7g.large, m6g.large, t4g.large' })).toEqual(
    [],
  )
  expect(ask({ expose: [443], tags: ['team=shop'] })).toEqual(['tags'])
})

test('another topology is reported for a cluster with machines, and free to choose before', () => {
  expect(again(EDGE, { topology: 'datacenter', 'balancer-address': '192.168.10.5' }).unapplied).toEqual([
    'balancer',
    'mesh',
    'network',
  ])
  const { spec, faults } = again(EDGE, PAIR, false)
  expect([faults, spec.balancer, spec.mesh, spec.servers]).toEqual([[], 'nginx', 'none', 3])
  // A first run that failed for want of a key, and the next one with it.
  const fixed = again({ topology: 'edge' }, { topology: 'edge', 'tailscale-key': '/edge/key' }, false)
  expect(fixed.spec).toMatchObject({ mesh: 'tailscale', wireguard: false, network: 'edge' })
})

test('settings of another release are left out', () => {
  expect(
    parseSettings(
      '{"hubble":false,"of-tomorrow":1,"unused-tomorrow":null,"storage":"tape","pod-security":null}',
    ),
  ).toStrictEqual({
    hubble: false,
    'pod-security': undefined,
  })
})

test('a change names each key of a file, and never a value of it', () => {
  const { changed } = again(CLOUD, {
    'rke2-config': { debug: true },
    'rke2-server-config': { 'etcd-expose-metrics': false },
    ttl: '90m',
  })
  expect(changed).toEqual([
    'rke2-config: adds debug; removes kubelet-arg',
    'rke2-server-config: changes etcd-expose-metrics',
    'ttl: 30d → 90m',
  ])
})

test('a setting that needs a restart is pending until all nodes have it, also if it is changed again meanwhile', () => {
  const first = runOn(storedAfter({}), { 'rke2-config': { debug: true } }, { restarts: true })
  expect(parseStored(first.after)).toMatchObject({
    settings: { 'rke2-config': {} },
    pending: [{ 'rke2-config': { debug: true } }],
  })
  expect(runOn(first.after, {})).toMatchObject({ after: first.after, pending: ['rke2-config'] })
  expect(runOn(first.after, {}).spec.rke2Config).toEqual({})
  expect(runOn(first.after, {}, { restarts: true })).toMatchObject({
    spec: { rke2Config: { debug: true } },
    afterRestart: first.afterRestart,
  })
  const back = runOn(first.after, { 'rke2-config': {} }, { restarts: true })
  expect(back.formers.map(({ rke2Config }) => rke2Config)).toEqual([{}, { debug: true }])
  expect(back.afterRestart).toBe(storedAfter({}))
  // If that run is interrupted too, the next one continues with the last change.
  expect(runOn(back.after, {}, { restarts: true }).spec.rke2Config).toEqual({})
})

test('an unknown value stays unknown until the user gives one', () => {
  const { spec, unknown, after } = runOn('{"unknown":["server-labels","server-taints","cluster-cidr"]}', {})
  expect(spec).toMatchObject({ serverLabels: [], serverTaints: [] })
  expect(unknown).toEqual(['server-labels', 'server-taints', 'cluster-cidr'])
  expect(parseStored(after).settings['server-labels']).toBe(UNKNOWN)
  // Another range would break the cluster.
  expect(
    runOn(after, { 'server-labels': ['a=b'], 'cluster-cidr': '10.50.0.0/16' }).unknown.toSorted(),
  ).toEqual(['cluster-cidr', 'server-taints'])
})

test('a number of agents does not say which group it is for', () => {
  expect(again(GROUPS, { agents: 3 }).faults[0]?.message).toMatch(/has node groups \(gpu: 2\)/)
  expect(again(GROUPS, { agents: 2 }).faults).toEqual([])
  expect(again(GROUPS, { agents: 3, 'node-groups': [] }).spec).toMatchObject({ agents: 3, nodeGroups: [] })
})

test('existing agents of a group keep their type, and the run says so', () => {
  const [group] = GROUPS['node-groups']
  expect(again(GROUPS, { 'node-groups': [{ ...group, count: 3 }] }).unapplied).toEqual([])
  expect(again(GROUPS, { 'node-groups': [{ ...group, 'instance-type': 'g6.xlarge' }] }).unapplied).toEqual([
    'node-groups',
  ])
})

test('a change names the keys that a group or a nested value loses', () => {
  expect(again(GROUPS, { 'node-groups': [{ name: 'gpu', count: 3 }] }).changed).toEqual([
    'node-groups: changes gpu.count; removes gpu.instance-type, gpu.taints',
  ])
  expect(again(CLOUD, { 'cilium-values': { hubble: { ui: { replicas: 2 } } } }).changed).toEqual([
    'cilium-values: adds hubble.ui; removes hubble.metrics',
  ])
})

test('what a run can’t take away is reported: a tag and endpoints', () => {
  expect(again(CLOUD, { tags: [] }).unapplied).toEqual(['tags'])
  expect(again({ 'create-endpoints': true }, { 'create-endpoints': false }).unapplied).toEqual([
    'create-endpoints',
  ])
  expect(again({}, { 'create-endpoints': true }).unapplied).toEqual([])
})

test('a number is stored and shown as a duration only if its setting is one, even if it is not valid there', () => {
  const settings = { ttl: 86_400, 'backup-every': 0, 'balancer-timeout': 600, servers: 2, 'volume-size': 8 }
  expect(JSON.parse(settingsText(settings))).toMatchObject({
    ttl: '1d',
    'backup-every': '0d',
    'balancer-timeout': '10m',
    servers: 2,
    'volume-size': 8,
  })
  expect(describeChange('servers', 2, 3)).toBe('2 → 3')
})
