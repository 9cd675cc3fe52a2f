import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { ciliumValues, helmChartConfig } from '../../src/decisions/cilium/cilium-values.ts'
import { settingsInTags } from '../../src/migrations/hashed-settings.ts'
import { UNKNOWN } from '../../src/settings/stored/kept-settings.ts'
import { defaults } from '../../src/settings/table/spec.ts'
import { start } from '../operations/running.ts'

const FROM = { from: '20440be9-small' }
const SETTINGS = '/rke2-action/settings.shop/1'

const find = (hashes: string, chosen = {}) =>
  settingsInTags({ 'rke2-action:settings-1': hashes }, [chosen, defaults()])

test('a value is found if there are few, or if the run has it too', () => {
  expect(find('volume-size=1a6562 balancer=30a092 ttl=daa603 image=000000')).toEqual({
    'volume-size': 50,
    balancer: 'none',
    ttl: 8 * 3600,
    image: UNKNOWN,
  })
  expect(find('tls-san=44136f')['tls-san']).toBe(UNKNOWN)
  expect(find('tls-san=44136f', { 'tls-san': {} })).toMatchObject({ 'tls-san': {} })
})

test('a cluster that is older than storage and rke2-config has none', () => {
  expect(find('tls-san=4f53cd')).toMatchObject({ storage: 'none', 'rke2-config': {} })
  // The action provision-nodes has no tls-san, so nothing is known about them.
  expect(find('ttl=daa603')).toEqual({ ttl: 8 * 3600 })
})

test('a tag that an earlier run has left does not override newer values', () => {
  const tags = { 'rke2-action:settings-1': 'ttl=daa603', 'rke2-action:settings-9': 'ttl=5be21f' }
  expect(settingsInTags(tags, [])).toEqual({ ttl: 8 * 3600 })
})

test('the settings are completed from the hashes, AWS and the machines', async () => {
  const { ok, account } = await start(FROM)
  const values = ciliumValues({
    hubble: false,
    wireguard: false,
    servers: 1,
    agents: 1,
    ciliumValues: { MTU: 1400 },
  })
  const packed = gzipSync(parse(helmChartConfig(values)).spec.valuesContent).toString('base64')
  account.scripts['cilium-values'] = () => ({ packed })
  account.scripts['launch-settings'] = () => ({
    artifactsUrl: 'https://mirror.example/rke2/v1.34.6%2Brke2r1',
  })
  await ok('backup shop --backup-to s3://acme')
  expect(JSON.parse(account.readParameter(SETTINGS))).toMatchObject({
    servers: 1,
    agents: 1,
    balancer: 'none',
    'volume-size': 40,
    'agent-instance-type': ['m7i.large'],
    'artifact-url': 'https://mirror.example/rke2',
    hubble: false,
    'cilium-values': { MTU: 1400 },
  })
})

test('up does not break a cluster whose labels it can’t know, and creates no load balancer for it', async () => {
  const { ok, world } = await start(FROM)
  for (const line of ['up shop', 'verify shop', 'up shop', 'scale shop', 'upgrade shop']) await ok(line)
  expect(world.loadBalancers.size).toBe(0)
})

test('its ttl can be changed after a backup', async () => {
  const { ok, daysLeft } = await start(FROM)
  await ok('backup shop --backup-to s3://acme')
  await ok('up shop --ttl 30d')
  expect(daysLeft()).toEqual([30, 30])
})

test('no machine is launched until the unknown settings are given, and then it gets them', async () => {
  const { ok, refused, machines } = await start(FROM)
  await ok('up shop')
  await refused('scale shop --agents 2', 'settings-unknown', 'rke2-config')
  const { text } = await ok(
    "up shop --server-labels team=shop --agent-labels team=web --rke2-config '{kubelet-arg: [max-pods=200], debug: true}'",
  )
  expect(text).not.toMatch(/not applied|new setting/)
  await ok('scale shop --agents 2')
  expect(machines().map(({ config }) => config['kubelet-arg'])).toEqual(
    Array(3).fill(expect.arrayContaining(['max-pods=200'])),
  )
})

test('up refuses to leave only its tainted servers', async () => {
  const { refused } = await start({ from: '20440be9-groups' })
  await refused('up shop --agents 0', 'no-node-for-pods')
})

test('as in the reusable workflows, the six actions add no machine whose settings are unknown', async () => {
  const { refused } = await start(FROM)
  await refused('uses chain shop --agents 2 --teardown config', 'settings-unknown', 'rke2-config')
})

test('no command joins a provisioned machine with defaults for what is unknown', async () => {
  const { ok, refused, machines } = await start(FROM)
  await ok('uses provision-nodes shop --agents 2')
  for (const line of ['scale shop --dry-run', 'up shop', 'uses join-agents shop'])
    await refused(line, 'settings-unknown')
  await ok(
    "uses join-agents shop --agent-labels team=web --rke2-config '{kubelet-arg: [max-pods=200], debug: true}'",
  )
  expect(machines()[1].config['node-label']).toEqual(['team=web'])
})
