import { expect, test } from '@jest/globals'
import { after, expire, running } from '../../operations/running.ts'
import { addImage } from '../../phases/add-image.ts'
import { addVolume } from '../../phases/attachments.ts'
import { addClaim, addClassicService, siteOfShop } from '../../phases/services.ts'

const HOLD = 'rke2-action:hold-until'
const UNTIL = '2027-03-01T00:00:00Z'
const VOLUME = 'vol-0aaaaaaaaaaaaaaaa'
const WITH_BALANCER = '--servers 1 --agents 0'

const tag = ({ world }, id: string, key = HOLD) => world.tags.set(id, { ...world.tags.get(id), [key]: UNTIL })

const attachedClaim = (played) =>
  addClaim(played, { instanceIds: [] }, VOLUME, siteOfShop(played).instanceIds[0])

const PLACES = {
  'a claim’s attached volume': attachedClaim,
  'a claim’s detached volume': (played) => addClaim(played, siteOfShop(played), VOLUME),
  'our listener': ({ world }) => [...world.listeners.keys()][0],
  'a Service’s classic load balancer': async (played) => {
    await addClassicService(played, siteOfShop(played))
    return played.world.classicBalancers.get('ours-classic').arn
  },
  'a disk without tags that goes with its machine': (played) => {
    addVolume(played.world, VOLUME, {}, siteOfShop(played).instanceIds[0])
    Object.assign(played.world.volumes.get(VOLUME), { deleteOnTermination: true })
    return VOLUME
  },
}

test.each(Object.keys(PLACES))('a hold on %s keeps an expired cluster, until it ends', async (place) => {
  const played = await running(WITH_BALANCER)
  tag(played, await PLACES[place](played))
  expire(played)
  for (const line of ['sweep --dry-run', 'sweep'])
    expect((await played.ok(line)).text).toContain(`shop stays: held until ${UNTIL}`)
  expect(played.machines().map(({ endsAt }) => endsAt)).toEqual([Date.parse(UNTIL)])
  await played.wait('60d')
  expect((await played.ok('sweep')).text).toContain('shop is deleted')
})

test('a sweep before the expiry moves the timers to a hold on a claim’s volume, and list and up respect it', async () => {
  const played = await running(WITH_BALANCER)
  tag(played, attachedClaim(played))
  for (const line of ['sweep', 'up shop --ttl 1d --checks api']) {
    await played.ok(line)
    expect([line, ...played.machines().map(({ endsAt }) => endsAt)]).toEqual([line, Date.parse(UNTIL)])
  }
  const { outputs } = await played.ok('list --json')
  expect(JSON.parse(outputs['clusters'])).toMatchObject([{ expiresAt: UNTIL }])
})

test('a hold on a volume that is not ours keeps only that volume', async () => {
  const played = await running()
  tag(played, addClaim(played, { instanceIds: [] }, VOLUME))
  expire(played)
  expect((await played.ok('sweep')).text).toContain('shop is deleted')
  expect([...played.world.volumes.keys()]).toEqual([VOLUME])
})

test.each([
  ...['Hold-Until', 'hold_until', 'holdUntil', 'hold', 'hold-until ', 'hold-untill'].map(
    (key) => `rke2-action:${key}`,
  ),
  ...[
    'RKE2-ACTION:HOLD-UNTIL',
    'rke2-action/hold-until',
    'hold-until',
    'rke2-acton:hold-until',
    'rke2:keep-until',
  ],
])('the key "%s" keeps the cluster, and is quoted', async (key) => {
  const played = await running()
  tag(played, siteOfShop(played).nodesGroup, key)
  await played.wait('2d')
  expect((await played.ok('sweep')).text).toContain(`shop stays: it has a tag "${key}", which looks like`)
  expect(played.world.roles.size).toBe(2)
})

test('the keys of other tools are no holds', async () => {
  const played = await running()
  for (const key of [
    'stakeholder',
    'threshold',
    'legal-hold',
    'until',
    'janitor:hold-until',
    'rke2-action:held-by',
  ])
    tag(played, siteOfShop(played).nodesGroup, key)
  await played.wait('2d')
  expect((await played.ok('sweep')).text).toContain('shop is deleted')
})

test('listeners that can’t be listed keep the cluster', async () => {
  const played = await running(WITH_BALANCER)
  expire(played)
  const repair = played.fail('elbv2', 'DescribeListeners', 'ValidationError')
  await played.refused('sweep', 'listing-failed', 'a hold could be on any of its resources')
  repair()
  await played.ok('sweep')
  expect(played.names()).toEqual([])
})

test.each(['images', 'snapshots'])(
  'a hold on one of the %s of a save keeps it, unless it is named',
  async (kind) => {
    const played = await after(
      'up shop --servers 1 --agents 0 --balancer none --checks api',
      'save shop --as golden --ttl 1d',
    )
    tag(played, [...played.world[kind].keys()].at(-1))
    await played.wait('2d')
    expect((await played.ok('sweep')).text).toMatch(/golden.* stays: held until/)
    await played.ok('sweep --delete-saved golden')
    expect(played.world.images.size).toBe(0)
  },
)

test('a key that is nearly a hold keeps a baked image', async () => {
  const played = await running()
  const id = addImage(played.world, { left: -1 })
  tag(played, id, 'rke2-action:Hold-Until')
  await played.wait('30d')
  expect((await played.ok('sweep')).text).toMatch(new RegExp(`${id}.* stays: it has a tag`))
})

test('a hold on a listener keeps only its own cluster', async () => {
  const played = await after(...['a', 'b', 'c'].map((name) => `up ${name} ${WITH_BALANCER} --checks api`))
  tag(played, [...played.world.listeners.keys()].at(-1))
  expire(played)
  expect((await played.ok('sweep --json')).outputs).toMatchObject({ swept: '["a","b"]', kept: '["c"]' })
})
