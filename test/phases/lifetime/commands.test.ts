import { expect, test } from '@jest/globals'
import { SHARED_TOKEN } from '../../migrations/recordings.ts'
import { ONE, running, start } from '../../operations/running.ts'

test('the same ttl a month later counts from now', async () => {
  const { ok, wait, daysLeft, names } = await running(`${ONE} --ttl 30d`)
  await wait('29d')
  await ok('up shop --ttl 30d')
  expect(daysLeft()).toEqual([30, 30])
  await wait('2d')
  await ok('sweep')
  expect(names()).toHaveLength(2)
})

test('an earlier expiry causes a warning, and a run without ttl moves nothing', async () => {
  const { ok, daysLeft } = await running(`${ONE} --ttl 30d`)
  await ok('up shop')
  expect(daysLeft()).toEqual([30, 30])
  expect((await ok('up shop --ttl 2d --confirm shop --json')).text).toMatch(/"warning".*it expires earlier/)
  expect(daysLeft()).toEqual([2, 2])
})

test.each([
  'upgrade shop --rke2-version v1.36',
  'save shop --as golden',
  'scale shop --agents 2',
  'backup shop --on-server',
])('seconds before the expiry, the cluster outlives %s', async (line) => {
  const { ok, wait, machines, time } = await running(`${ONE} --ttl 2h --rke2-version v1.35`)
  await wait(machines()[0].endsAt - time.now() - 9000)
  expect((await ok(line)).text).toMatch(
    /shop would have expired during this run, so its expiry was extended to/,
  )
  expect(machines().length).toBeGreaterThanOrEqual(2)
  expect(machines().every(({ isReady }) => isReady)).toBe(true)
})

test.each([undefined, `${SHARED_TOKEN}-small`])(
  'a cluster that expired during a killed save comes back: %s',
  async (from) => {
    const { ok, run, wait, machines, daysLeft } = await (from ? start({ from }) : running(`${ONE} --ttl 90m`))
    const data = machines().map(({ ca }) => ca)
    await run('save shop --as golden', { signal: 'SIGKILL', at: /CreateImage/ })
    await wait('1d')
    await ok('up shop --ttl 30d')
    await wait('1h')
    expect([machines().map(({ ca }) => ca), daysLeft()]).toEqual([data, [30, 30]])
  },
)

test('a drill does not begin just before the expiry', async () => {
  const { refused, wait } = await running('--servers 3 --agents 0 --ttl 2h')
  await wait('112m')
  await refused('verify shop --drills lose-one-server', 'expiry-too-near', 'up shop --ttl')
})
