import { expect, test } from '@jest/globals'
import { readTime } from '../../../src/decisions/state/read-time.ts'
import { running } from '../running.ts'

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
