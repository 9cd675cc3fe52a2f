import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { inGit, STAGING } from './in-git.ts'

const SMALL = { servers: 1, agents: 1, ttl: '30d' }
const RANGE = '203.0.113.0/24'
const isOpen = ({ world }) =>
  [...world.securityGroups.values()].some(({ rules }) => rules.some(({ peer }) => peer.cidr === RANGE))

test('a key that leaves the file returns to its default, but not in a run with another file or none', async () => {
  const played = await inGit({ ...SMALL, 'allowed-cidrs': RANGE, 'rke2-config': { debug: true } })
  const { ok, merge, up, machines } = played
  await ok('up shop --checks nodes')
  await ok(
    `up ${merge({ 'allowed-cidrs': undefined, 'rke2-config': undefined }, 'other/shop.yaml')} --checks nodes`,
  )
  expect(isOpen(played)).toBe(true)
  await up({})
  expect([isOpen(played), ...machines().map(({ config }) => config.debug)]).toEqual([
    false,
    undefined,
    undefined,
  ])
})

test('the file is the same one in another checkout', async () => {
  const played = await inGit(SMALL)
  const { ok, merge, directory } = played
  for (const checkout of ['one', 'two']) mkdirSync(join(directory, checkout, '.git'), { recursive: true })
  await ok(`up ${merge({ 'allowed-cidrs': RANGE }, 'one/clusters/shop.yaml')} --checks api`)
  await ok(`up ${merge({ 'allowed-cidrs': undefined }, 'two/clusters/shop.yaml')} --checks api`)
  expect(isOpen(played)).toBe(false)
})

test('a value that somebody has changed by hand no longer comes from the file', async () => {
  const played = await inGit({ ...SMALL, 'allowed-cidrs': '198.51.100.0/24' })
  await played.ok(`up shop --allowed-cidrs ${RANGE} --checks api`)
  await played.up({ 'allowed-cidrs': undefined })
  expect(isOpen(played)).toBe(true)
})

test('the six actions revert nothing, and a later up still does', async () => {
  const played = await inGit({ ...SMALL, 'allowed-cidrs': RANGE })
  await played.ok(`uses provision-nodes ${played.merge({ 'allowed-cidrs': undefined })}`)
  expect(isOpen(played)).toBe(true)
  await played.up({})
  expect(isOpen(played)).toBe(false)
})

test.each([
  ['agents', { agents: 4 }, 'would remove machines', 'agents: 4'],
  ['protect', { ttl: undefined, protect: true }, 'the protection', 'protect: false'],
  ['backup-to', { 'backup-to': 's3://acme' }, 'would end the backups', 'backup-to: none'],
  ['backup-keep', { 'backup-to': 's3://acme', 'backup-keep': 30 }, 'would delete backups', 'backup-keep: 30'],
  [
    'expose-cidrs',
    { expose: 30_080, 'allowed-cidrs': RANGE, 'expose-cidrs': 'none' },
    'would open',
    'expose-cidrs: none',
  ],
  ['storage', { storage: 'none' }, 'a running cluster can’t', 'storage: none'],
])(
  'omitting %s is refused, even with confirm, and the error says what to write',
  async (key, settings, harm, advice) => {
    const { merge, refused, account } = await inGit({ ...SMALL, ...settings })
    const stored = account.readParameter('/rke2-action/settings.shop/1')
    await refused(`up ${merge({ [key]: undefined })} --confirm shop`, 'settings-invalid', harm, advice)
    expect(account.readParameter('/rke2-action/settings.shop/1')).toBe(stored)
  },
)

test.each([
  ['a fixed setting that has its default', { 'cluster-cidr': '10.42.0.0/16', balancer: 'nlb' }],
  ['fewer backups than the default', { 'backup-keep': 3, 'backup-every': '6h' }],
  ['a version', { 'rke2-version': 'v1.35' }],
])('omitting %s is accepted, and changes no machine', async (_, settings) => {
  const { up, machines } = await inGit({ ...SMALL, 'backup-to': 's3://acme', ...settings })
  const seen = () => machines().map(({ instanceId, version }) => [instanceId, version])
  const before = seen()
  await up(Object.fromEntries(Object.keys(settings).map((key) => [key, undefined])))
  expect(seen()).toEqual(before)
  expect(machines().at(-1).backup).toMatchObject({ keep: 14, everySeconds: 86_400 })
})

test('a group leaves with count: 0, and not by omission', async () => {
  const groups = (count) => [
    { name: 'agents', count: 2 },
    { name: 'db', count },
  ]
  const { merge, refused, up, names } = await inGit()
  await up({ agents: undefined, 'node-groups': groups(1) })
  await refused(
    `up ${merge({ agents: STAGING.agents, 'node-groups': undefined })}`,
    'settings-invalid',
    'node-groups',
  )
  await up({ agents: undefined, 'node-groups': groups(0) })
  await up({ agents: STAGING.agents, 'node-groups': undefined })
  expect(names()).toHaveLength(5)
})

test('RKE2’s own uploads don’t end by omission', async () => {
  const uploads = { 'etcd-s3': true, 'etcd-s3-bucket': 'acme', 'etcd-s3-region': 'eu-west-1' }
  const { merge, refused } = await inGit({ ...SMALL, 'rke2-server-config': uploads })
  await refused(`up ${merge({ 'rke2-server-config': undefined })}`, 'settings-omitted', 'etcd-s3')
})

test('an omission replaces no machine that has data, even with confirm, until the default is written', async () => {
  const { merge, refused, up, machines } = await inGit({ ...SMALL, 'server-instance-type': 'm7i.large' })
  const line = `up ${merge({ 'server-instance-type': undefined })} --confirm shop`
  await refused(line, 'omission-destroys', 'only server', 'server-instance-type: t3.large')
  await up({ 'server-instance-type': 't3.large' }, '--confirm shop')
  expect(machines().map(({ type }) => type)).toEqual(['t3.large', 't3.large'])
})

test('an omission does not end the audit log', async () => {
  const policy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules: [{ level: 'Metadata' }] }
  const { merge, run, up } = await inGit({ ...SMALL, 'audit-policy': policy })
  expect((await run(`up ${merge({ 'audit-policy': undefined })}`)).text).toContain('write audit-policy: none')
  await up({ 'audit-policy': 'none' })
})

test('the schedule may leave the file once backup-to is none', async () => {
  const { up, machines } = await inGit({ ...SMALL, 'backup-to': 's3://acme', 'backup-every': '6h' })
  await up({ 'backup-to': 'none', 'backup-every': undefined })
  expect(machines().at(-1).backup).toBeUndefined()
})
