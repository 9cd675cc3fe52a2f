import { expect, test } from '@jest/globals'
import { entries } from '../../src/settings/table/inputs.ts'
import { issueCertificate } from '../issue-certificate.ts'
import { HASHED_SETTINGS, SHARED_TOKEN } from '../migrations/recordings.ts'
import { ONE, running, start } from './running.ts'

type Played = Awaited<ReturnType<typeof start>>

/** The run lists it among the changes that are not applied, with who gets it. */
const LISTED = 'listed'

/** By setting, a value that the running cluster does not have, and the result: what the run says, or a test that it has taken effect. */
type Changes = Record<string, [value: string, result: typeof LISTED | RegExp | ((played: Played) => unknown)]>

const has = (value: unknown, text: string) =>
  JSON.stringify(value, (_, one) => (one instanceof Map || one instanceof Set ? [...one] : one)).includes(
    text,
  )
const inGroups = (text: string) => (played: Played) => has(played.world.securityGroups, text)
const inCilium = (text: RegExp) => (played: Played) =>
  Object.values(played.account.fleet.datastores).some(({ ciliumManifest }) => text.test(ciliumManifest))
const inBackups = (key: string, value: unknown) => (played: Played) =>
  played.machines().some(({ backup }) => backup?.[key] === value)
/** It describes how later runs work, and nothing that exists. */
const isStored = (name: string, value: unknown) => (played: Played) =>
  JSON.parse(played.account.readParameter('/rke2-action/settings.shop/1'))[name] === value

const APPLIED: Changes = {
  servers: ['3', ({ names }) => names().includes('shop-server-3')],
  'node-groups': [
    '[{name: agents, count: 1}, {name: db, count: 1}]',
    ({ machines }) => machines().some(({ group }) => group === 'db'),
  ],
  ttl: ['30d', ({ daysLeft }) => daysLeft().every((days) => days === 30)],
  'allowed-cidrs': ['203.0.113.0/24', inGroups('203.0.113.0/24')],
  expose: ['30080', ({ world }) => has(world.listeners, '30080')],
  'expose-cidrs': ['198.51.100.0/24', inGroups('198.51.100.0/24')],
  'metadata-hop-limit': [
    '2',
    ({ world }) => [...world.instances.values()].every(({ hopLimit }) => hopLimit === 2),
  ],
  'ports-between-nodes': ['9100', inGroups('9100')],
  hubble: ['false', (played) => !inCilium(/relay:\s+enabled: true/)(played)],
  wireguard: ['false', (played) => !inCilium(/type: wireguard/)(played)],
  'cilium-values': ['{debug: {enabled: true}}', inCilium(/debug:\s+enabled: true/)],
  'backup-to': ['s3://acme', inBackups('bucket', 'acme')],
  'backup-every': ['6h', inBackups('everySeconds', 21_600)],
  'backup-keep': ['5', inBackups('keep', 5)],
  'images-bucket': ['s3://acme/images', isStored('images-bucket', 's3://acme/images')],
  'address-url': ['https://ip.example', isStored('address-url', 'https://ip.example')],
  'channel-url': [
    'https://mirror.example/channels',
    isStored('channel-url', 'https://mirror.example/channels'),
  ],
  'artifact-url': ['https://mirror.example/rke2', ({ account }) => has(account.sent, 'mirror.example/rke2')],
}

/** It doesn't go with `node-groups`. */
const APPLIED_TOO: Changes = { agents: ['2', ({ names }) => names().includes('shop-agent-2')] }

const onAll = (role: string, test: (machine) => unknown) => (played: Played) =>
  played.machines().every((machine) => !machine.role.includes(role) || test(machine))
const inConfig = (role: string, text: string) => onAll(role, ({ config }) => has(config, text))
const onNodes =
  (role: string, kind: string, item: string, isSet = true) =>
  (played: Played) =>
    Object.values(played.account.fleet.datastores)
      .flatMap(({ nodes }) => Object.values(nodes))
      .every((node) => node.role !== role || node[kind].includes(item) === isSet)

const BY_RESTART: Changes = {
  'tls-san': ['api.example.com', inConfig('server', 'api.example.com')],
  network: ['wan', inConfig('server', 'election-timeout')],
  tags: ['team=shop', onAll('', ({ tags }) => tags.team === 'shop')],
  'server-taints': ['none', onNodes('server', 'taints', 'CriticalAddonsOnly=true:NoExecute', false)],
  'server-labels': ['team=shop', onNodes('server', 'labels', 'team=shop')],
  'agent-labels': ['team=shop', onNodes('agent', 'labels', 'team=shop')],
  'agent-taints': ['team=shop:PreferNoSchedule', onNodes('agent', 'taints', 'team=shop:PreferNoSchedule')],
  'rke2-config': ['{debug: true}', inConfig('', '"debug":true')],
  'rke2-server-config': ['{etcd-expose-metrics: true}', inConfig('server', 'etcd-expose-metrics')],
  'rke2-agent-config': ['{kubelet-arg: [max-pods=200]}', inConfig('agent', 'max-pods=200')],
  registries: [
    '{mirrors: {docker.io: {endpoint: [https://mirror.example]}}}',
    ({ account }) => account.sent.some((one) => one.name === 'upgrade-rke2' && has(one, 'mirror.example')),
  ],
  'audit-policy': [
    '{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}',
    inConfig('server', 'audit-policy-file'),
  ],
}

const BY_REPLACEMENT: Changes = {
  'server-instance-type': ['m7i.large', onAll('server', ({ type }) => type === 'm7i.large')],
  'agent-instance-type': ['m7i.large', onAll('agent', ({ type }) => type === 'm7i.large')],
  'agent-capacity-type': [
    'spot',
    (played) =>
      onAll('agent', ({ instanceId }) => played.world.instances.get(instanceId).spotRequestId)(played),
  ],
  'node-setup': ['modprobe nfs', onAll('', ({ setup }) => setup === 'modprobe nfs')],
  'node-proxy': ['http://proxy.corp:3128', /replace shop-agent-1 .*node-proxy/],
  'node-ca': [issueCertificate(['Company']).cert, /replace shop-agent-1 .*node-ca/],
  'volume-size': ['50', onAll('', ({ volumeSize }) => volumeSize === 50)],
  image: ['amazon-linux-2023', /replace shop-agent-1 .*image/],
}

const REPORTED: Changes = {
  'baked-image': ['false', isStored('baked-image', false)],
  'allowed-cidrs': ['203.0.113.0/24', inGroups('203.0.113.0/24')],
  'create-endpoints': ['true', /create-endpoints: none are created/],
  'min-zones': ['2', LISTED],
  'rke2-version': ['latest', /rke2-version latest .*upgrade shop --rke2-version latest/],
  'backup-keep': ['5', /backup-keep has no effect without backup-to/],
  protect: ['true', ({ daysLeft }) => daysLeft().every((days) => days > 1000)],
}

const ON_OWN_MACHINES: Changes = {
  topology: ['datacenter', isStored('topology', 'datacenter')],
  'small-machines': ['warn', isStored('small-machines', 'warn')],
  'balancer-timeout': ['2h', ({ account }) => has(account.sent, '7200')],
}

const REFUSED_ON_OWN_MACHINES = { 'machine-network': '192.168.0.0/16', 'balancer-address': '192.168.10.5' }

/** The run changes nothing. */
const REFUSED: Changes = {
  'load-balancer': ['internet-facing', /load balancer needs the ranges/],
  'vpc-cidr': ['10.50.0.0/16', /vpc-cidr: a running cluster/],
  'health-check': ['classic', /health-check: a running cluster/],
  'cluster-cidr': ['10.44.0.0/16', /cluster-cidr: a running cluster/],
  'service-cidr': ['10.45.0.0/16', /service-cidr: a running cluster/],
  'iam-path': ['/team/', /iam-path: a running cluster/],
  storage: ['ebs', /storage: a running cluster/],
  'cloud-provider': ['aws', /cloud-provider: a running cluster/],
  balancer: ['nlb', /balancer: a running cluster/],
  isolate: ['true', /isolate: a running cluster/],
  'permissions-boundary': [
    'arn:aws:iam::123456789012:policy/limit',
    /permissions-boundary: a running cluster/,
  ],
  'kms-key': ['arn:aws:kms:eu-west-1:123456789012:key/k', /kms-key: a running cluster/],
  'pod-security': ['baseline', /pod-security: a running cluster/],
  'instance-profile': ['ours', /instance-profile: a running cluster/],
  from: ['golden', /from: shop already exists/],
  topology: ['edge', /topology: a running cluster .*mesh: none → tailscale/],
  machines: ['own', /machines: own: shop has EC2 instances/],
  mesh: ['tailscale', /mesh: /],
  'tailscale-key': ['/edge/key', /tailscale-key: has no effect/],
  'tailscale-server': ['https://headscale.example', /tailscale-server: has no effect/],
  'vpc-id': ['vpc-0123456789abcdef0', /vpc-id: \S+ does not exist/],
  'subnet-ids': ['subnet-0123456789abcdef0', /subnet-ids: \S+ does not exist/],
  'create-vpc': ['true', /Use the same .* create-vpc/],
  'restore-from': ['s3://acme/shop', /restore-from: shop already exists/],
  'restore-token-file': ['token', /restore-token-file: has no effect/],
  'restore-max-age': ['1d', /restore-max-age: has no effect/],
}

/** They describe the run, and not the cluster. */
const OF_THE_RUN = [
  ...['cluster-name', 'aws-region', 'config', 'teardown', 'hold-on-failure', 'logs-of', 'on-busy', 'timeout'],
  ...['api-access', 'join', 'cluster-owner'],
]

const optionsOf = (changes: Changes) =>
  Object.entries(changes)
    .map(([name, [value]]) => `'--${name}=${value}'`)
    .join(' ')

/** The settings that `up` has neither applied nor named as expected. */
async function ignoredBy(played: Played, changes: Changes): Promise<string[]> {
  const { text } = await played.ok(`up shop --checks api,nodes --confirm shop ${optionsOf(changes)}`)
  expect(text).not.toContain('pending: ')
  const listed = text.slice(text.indexOf('These changes are not applied:'))
  return Object.entries(changes).flatMap(([name, [, result]]) => {
    if (result === LISTED) return new RegExp(`^\\s+${name}: `, 'm').test(listed) ? [] : name
    return (result instanceof RegExp ? result.test(text) : result(played)) ? [] : name
  })
}

test('every setting is in a table', () => {
  // images.test.ts, update-manifests.test.ts and replacing.test.ts give the other three to a running cluster.
  const tables = {
    ...APPLIED,
    ...APPLIED_TOO,
    ...REPORTED,
    ...BY_RESTART,
    ...BY_REPLACEMENT,
    ...ON_OWN_MACHINES,
    ...REFUSED,
    ...REFUSED_ON_OWN_MACHINES,
  }
  expect(
    new Set([...Object.keys(tables), ...OF_THE_RUN, 'images', 'manifests', 'security-group-ids']),
  ).toEqual(new Set(Object.keys(entries)))
})

test.each(Object.entries({ APPLIED, APPLIED_TOO, BY_RESTART, BY_REPLACEMENT, REPORTED }))(
  'a running cluster gets each setting, or the run says why not: %s',
  async (_, changes) => {
    expect(await ignoredBy(await running('--servers 1 --agents 1'), changes)).toEqual([])
  },
)

test.each([`${SHARED_TOKEN}-small`, `${HASHED_SETTINGS}-small`])(
  'a cluster of an earlier release gets each setting, or the run says why not: %s',
  async (from) => {
    const names = ['network', 'registries', 'audit-policy', 'tags']
    const changes = Object.entries(BY_RESTART).filter(([name]) => names.includes(name))
    expect(await ignoredBy(await start({ from }), Object.fromEntries(changes))).toEqual([])
  },
)

test('a cluster on own machines gets each setting, or the run says why not', async () => {
  const played = await start()
  const site = 'shop --topology datacenter --servers 1 --agents 0'
  await played.ok(`invite ${site}`)
  for (const [at, role] of (['server', 'balancer', 'balancer'] as const).entries())
    await played.joinOwn({ cluster: 'shop', role, hostname: `${role}-${at}` })
  expect((await played.run(`up ${site}`)).text).toContain('balancer-address: is required')
  await played.ok(`up ${site} --balancer-address 192.168.10.7 --checks api`)
  // A repair needs no address.
  await played.ok(`up ${site} --checks api`)
  expect(await ignoredBy(played, ON_OWN_MACHINES)).toEqual([])
  for (const [name, value] of Object.entries(REFUSED_ON_OWN_MACHINES))
    await played.refused(
      `up shop --machines own --balancer nginx --config 'balancer-address: 192.168.10.7' --${name} ${value}`,
      'settings-invalid',
      `${name}: a running cluster`,
    )
})

test('the other settings are refused by name', async () => {
  const { run, machines } = await running(ONE)
  const before = machines()
  for (const [name, change] of Object.entries(REFUSED)) {
    const { exitCode, text } = await run(`up shop ${optionsOf({ [name]: change })}`)
    expect([name, exitCode > 0, text]).toEqual([name, true, expect.stringMatching(change[1] as RegExp)])
  }
  expect(machines()).toEqual(before)
})

test('new registries are not shown, and reach the next node too', async () => {
  const { ok, account } = await running()
  const option = "--registries '{configs: {a.example: {auth: {username: ci, password: hunter2}}}}'"
  for (const command of ['plan', 'up']) {
    const { text } = await ok(`${command} shop ${option}`)
    expect(text).toContain('registries.yaml of every node changes')
    expect(text).not.toContain('hunter2')
  }
  const { scripts } = await ok('scale shop --agents 2')
  expect(has(scripts, 'hunter2')).toBe(true)
  await ok(`up shop --config 'registries: ""'`)
  expect(account.readParameter('/rke2-action/shop/registries')).toBe('{}')
})

test.each([
  ['tls-san: NAMES', 45_000, /tls-san: has more than 30000 bytes/],
  ['rke2-config: {tls-san: "NAMES"}', 45_000, /tls-san: has more than 30000 bytes/],
  ['tls-san: NAMES', 4500, /tls-san .* too long/],
])('%s is refused with %i names', async (config, length, cause) => {
  const names = Array.from({ length }, (_, at) => at.toString(36)).join()
  const { text } = await (await start()).run(`plan shop --config '${config.replace('NAMES', names)}'`)
  expect(text).toMatch(cause)
})
