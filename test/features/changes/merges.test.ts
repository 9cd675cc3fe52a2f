import { expect, test } from '@jest/globals'
import { usePolicies } from '../../operations/running.ts'
import { isChange } from '../../simulator/play.ts'
import { inGit, restartsIn, STAGING } from './in-git.ts'

const stepsIn = ({ text }) => [...text.matchAll(/ \d+\. (.*)/g)].map(([, step]) => step)

test('several changes in one merge touch each node once, as the plan says', async () => {
  const { up, ok, merge, machines, plannedSteps } = await inGit({
    ...STAGING,
    agents: 3,
    'rke2-version': 'v1.35',
  })
  const before = machines()
  const change = {
    agents: 2,
    'rke2-version': 'v1.36',
    'agent-instance-type': 'm7i.large',
    'rke2-config': { debug: true },
    'server-labels': 'team=shop',
    tags: 'team=shop',
  }
  const plan = await ok(`plan ${merge(change)}`)
  const result = await up(change)
  expect(stepsIn(result)).toEqual(stepsIn(plan))
  const servers = before.filter(({ role }) => role === 'server').map(({ instanceId }) => instanceId)
  expect(new Set(restartsIn(result))).toEqual(new Set(servers))
  expect(restartsIn(result)).toHaveLength(3)
  expect(result.calls.filter((call) => call === 'SendCommand join-agent')).toHaveLength(2)
  expect(
    machines().map(({ version, config, tags }) => [version.slice(0, 5), config.debug, tags.team]),
  ).toEqual(new Array(5).fill(['v1.36', true, 'shop']))
  expect(await plannedSteps({})).toBe('0')
})

test('a run without a change touches nothing, also after a change', async () => {
  const { up, account } = await inGit({ ...STAGING, 'rke2-version': 'v1.35' })
  const changesOf = ({ calls }) => calls.filter(isChange)
  const usual = changesOf(await up({}))
  await up({
    'agent-instance-type': 'm7i.large',
    'agent-labels': 'a=b',
    tags: 'a=b',
    'tls-san': 'api.example',
  })
  const stored = account.readParameter('/rke2-action/settings.shop/1')
  expect(changesOf(await up({}))).toEqual(usual)
  expect(account.readParameter('/rke2-action/settings.shop/1')).toBe(stored)
})

test('a downgrade is refused before anything else changes', async () => {
  const { merge, refused, account } = await inGit({ ...STAGING, 'rke2-version': 'v1.36' })
  const stored = account.readParameter('/rke2-action/settings.shop/1')
  await refused(`up ${merge({ 'rke2-version': 'v1.35', agents: 3 })}`, 'version-mismatch', 'downgraded')
  expect(account.readParameter('/rke2-action/settings.shop/1')).toBe(stored)
})

test('labels and taints change without a restart, and those of others stay', async () => {
  const { up, nodes, account } = await inGit({
    ...STAGING,
    'agent-labels': 'a=1,b=1',
    'agent-taints': 'x=1:PreferNoSchedule',
  })
  const agents = () => nodes().flatMap(([, node]) => (node.role === 'agent' ? [node] : []))
  for (const { labels } of agents()) labels.push('by=hand')
  const result = await up({ 'agent-labels': 'a=2', 'agent-taints': undefined })
  expect(restartsIn(result)).toEqual([])
  for (const { labels, taints } of agents())
    expect([labels.filter((one) => !one.includes('/')), taints]).toEqual([['by=hand', 'a=2'], []])
  const configs = Object.values(account.fleet.machines).map(({ disk }) => disk.config)
  expect(configs.join()).not.toMatch(/a=1|b=1|x=1/)
})

test('every resource gets new tags and loses removed ones, with the policies of the manual', async () => {
  const played = await inGit({ ...STAGING, tags: 'team=shop,old=1' })
  const { up, world } = played
  const tagged = [...world.tags].filter(([, tags]) => tags.old).map(([id]) => id)
  world.tags.get(played.machines()[0].instanceId).backup = 'daily'
  usePolicies(played, ['deploy', 'protect', 'tags'])
  await up({ tags: 'team=pay' })
  const stale = tagged.filter(
    (id) => world.tags.has(id) && (world.tags.get(id).old || world.tags.get(id).team !== 'pay'),
  )
  expect(stale).toEqual([])
  expect(played.machines()[0].tags.backup).toBe('daily')
})

test('a setting that stops a server is taken back, and the rest of the merge stays', async () => {
  const { merge, run, ok, up, account } = await inGit()
  const broken = { 'rke2-config': { 'kubelet-arg': ['max-pods=many'] }, 'allowed-cidrs': '203.0.113.0/24' }
  expect(await run(`up ${merge(broken)} --checks nodes`)).toFailWith('settings-rolled-back', 'not stored')
  expect(account.readParameter('/rke2-action/settings.shop/1')).toContain('203.0.113.0/24')
  expect(restartsIn(await ok('up shop --checks nodes'))).toEqual([])
  expect(restartsIn(await up({ 'rke2-config': undefined }))).toEqual([])
})

test('a change is applied after the repair that the cluster needs first', async () => {
  const { up, shutDown, lose, machines } = await inGit()
  await shutDown('shop-server-2')
  await lose('shop-agent-1')
  await up({ 'rke2-config': { debug: true } })
  expect(machines().map(({ config }) => config.debug)).toEqual(new Array(5).fill(true))
})

test('list shows a cluster that lacks a machine', async () => {
  const { ok, lose } = await inGit()
  await lose('shop-server-1')
  expect((await ok('list')).text).toContain('1 machine missing')
})
