import { expect, test } from '@jest/globals'
import { NEWER_SETTINGS } from '../../src/compat/decisions/newer-settings.ts'
import { keptNames } from '../../src/decisions/settings/kept-settings.ts'
import { start } from '../operations/running.ts'

const FROM = { from: '20440be9-small' }

test('up does not break a cluster whose labels it can’t know, and creates no load balancer for it', async () => {
  const { ok, world } = await start(FROM)
  for (const line of ['up shop', 'verify shop', 'up shop', 'scale shop', 'upgrade shop']) await ok(line)
  expect(world.loadBalancers.size).toBe(0)
})

test('a cluster that an earlier release has broken that way works again', async () => {
  const { ok, call } = await start(FROM)
  const Value =
    '{"servers":1,"agents":1,"balancer":"none","min-zones":1,"server-labels":null,"agent-labels":null}'
  await call('ssm', 'PutParameter', {
    Name: '/rke2-action/settings.shop/1',
    Type: 'SecureString',
    Value,
  })
  for (const line of ['verify shop', 'up shop', 'scale shop']) await ok(line)
})

test('its ttl can be changed after a backup', async () => {
  const { ok, daysLeft } = await start(FROM)
  await ok('backup shop')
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

test('its mirror is read from a machine', async () => {
  const { ok, account } = await start(FROM)
  account.scripts['launch-settings'] = () => ({
    artifactsUrl: 'https://mirror.example/rke2/v1.34.6%2Brke2r1',
  })
  await ok('backup shop')
  expect(JSON.parse(account.readParameter('/rke2-action/settings.shop/1'))['artifact-url']).toBe(
    'https://mirror.example/rke2',
  )
})

test('up refuses to leave only its tainted servers', async () => {
  const { refused } = await start({ from: '20440be9-groups' })
  await refused('up shop --agents 0', 'no-node-for-pods')
})

const SETTINGS = '/rke2-action/settings.shop/1'

/** A cluster of 2e1b13ca. `known` has the names that this release has stored. */
async function ofPinnedRelease() {
  const played = await start({ from: '2e1b13ca-small' })
  const stored = () => JSON.parse(played.account.readParameter(SETTINGS))
  const store = (settings: object) =>
    played.call('ssm', 'PutParameter', {
      Name: SETTINGS,
      Type: 'SecureString',
      Value: JSON.stringify(settings),
      Overwrite: true,
    })
  return { ...played, stored, store, known: Object.keys(stored()) }
}

test('no null is stored for a setting that 2e1b13ca does not know, and those of c687163b are removed', async () => {
  const { ok, stored, store, known } = await ofPinnedRelease()
  expect(new Set(keptNames.filter((name) => !known.includes(name)))).toEqual(new Set(NEWER_SETTINGS))
  for (const line of ['up shop', 'backup shop']) {
    await store({ ...stored(), 'kms-key': null, 'images-bucket': null })
    await ok(line)
    expect(Object.keys(stored()).filter((name) => stored()[name] === null && !known.includes(name))).toEqual(
      [],
    )
  }
})

test('a setting that 2e1b13ca drops when it stores the others comes back, but not after the user removed it', async () => {
  const { ok, stored, store, known, account } = await ofPinnedRelease()
  account.scripts['node-setup'] = () => ({ state: 'too-late' })
  for (const [given, kept] of [
    ["'modprobe nfs'", 'modprobe nfs\n'],
    ['none', undefined],
  ]) {
    await ok(`up shop --node-setup ${given}`)
    await store(Object.fromEntries(known.map((name) => [name, stored()[name]])))
    await ok('backup shop')
    await ok('up shop')
    expect(stored()['node-setup'] || undefined).toBe(kept)
  }
})
