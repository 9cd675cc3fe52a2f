import { expect, test } from '@jest/globals'
import { readTime } from '../../../src/decisions/state/read-time.ts'
import { decideImage } from '../../../src/features/machine-images/baked-image.ts'
import { warningsOf } from '../../operations/aws-calls.ts'
import { running } from '../../operations/running.ts'

test.each([
  ['2027-01-10T12:00:00Z', '2027-01-10T12:00:00Z'],
  [' 2027-01-10 12:00+01:00', '2027-01-10T11:00:00Z'],
  ['2027-01-10T12:00:00.000Z', '2027-01-10T12:00:00Z'],
  ['2027-01-10', '2027-01-10T23:59:59Z'],
])('%j is %s', (text, time) => {
  expect(readTime(text)).toEqual({ state: 'time', at: Date.parse(time) })
})

test.each([
  'Jan 10',
  '7',
  '01.03.2027',
  '3/1/2027',
  '2027',
  '2027-02-30',
  '2027-01-10T12:00',
  '2027-01-10T25:00Z',
  '',
])('%j is unreadable', (text) => {
  expect(readTime(text)).toEqual({ state: 'unreadable', text })
})

test.each([
  ['hold-until', 'Jan 10'],
  ['expires-at', 'never'],
])('sweeps keep a cluster whose %s is %j, and say why', async (key, value) => {
  const { world, ok, wait } = await running()
  for (const [id, tags] of world.tags)
    if (tags['rke2-action:cluster']) world.tags.set(id, { ...tags, [`rke2-action:${key}`]: value })
  for (const pause of ['2d', '1h']) {
    await wait(pause)
    expect((await ok('sweep')).text).toContain(
      `shop stays: its ${key} tag says "${value}", which is not a date such as`,
    )
  }
  expect([...world.securityGroups.values()].map(({ name }) => name)).toContain('shop-nodes')
})

/** Changes a tag on the resources that have it and pass `applies`. */
function edit({ world }, key: string, value: string, applies = (_id: string) => true) {
  for (const [id, tags] of world.tags)
    if (tags['rke2-action:expires-at'] && applies(id))
      world.tags.set(id, { ...tags, [`rke2-action:${key}`]: value })
}

test('a hold that is set while a sweep takes the lease keeps the cluster', async () => {
  const played = await running()
  await played.wait('2d')
  played.before('ssm', 'PutParameter', () => edit(played, 'hold-until', 'Jan 10'))
  expect((await played.ok('sweep')).text).toContain('its hold-until tag says "Jan 10"')
  expect(played.world.roles.size).toBe(2)
})

test('list quotes an unreadable hold, and does not call the cluster expired', async () => {
  const played = await running()
  edit(played, 'hold-until', '7')
  await played.wait('2d')
  const { text, outputs } = await played.ok('list --json')
  expect([text, JSON.parse(outputs['clusters'])[0].expiresAt]).toEqual([
    expect.stringMatching(/says ..7/),
    null,
  ])
})

test('a save stays with a warning if one of its images has an unreadable expiry', async () => {
  const played = await running()
  await played.ok('save shop --as golden --then delete')
  const [first] = played.world.images.keys()
  edit(played, 'expires-at', 'Jan 10', (id) => id === first)
  await played.wait('400d')
  expect(warningsOf(await played.ok('sweep --json'))).toEqual([expect.stringContaining('says "Jan 10"')])
  expect(played.world.images.size).toBe(2)
})

test('a baked image with an unreadable expiry is not replaced by a newer one', () => {
  const recipe = { rke2Version: 'v1', base: 'ubuntu', architecture: 'amd64', state: 'available' }
  const old = { ...recipe, id: 'old', createdAt: 0, expiry: readTime('never'), expiresAt: Number.NaN }
  const images = [old, { ...recipe, id: 'new', createdAt: 1, expiresAt: 9e12 }]
  expect(decideImage(old, { images, inUse: [], now: 1e12 })).toMatchObject({
    decision: 'keep',
    why: expect.stringContaining('says "never"'),
  })
})
