import { describe, expect, test } from '@jest/globals'
import { invited, SIZE } from '../../features/own-machines/invited.ts'
import { ONE, running, start, usePolicies } from '../../operations/running.ts'
import { isChange } from '../../simulator/play.ts'

const QUICK = `${ONE} --checks api`
const BACKUPS = '--backup-to s3://acme --backup-every 6h'
const REPLACE = `up shop --restore-from s3://acme/shop --isolate=false ${QUICK}`
const asTyped = () => start({ addsTtl: false })

describe('a new cluster on EC2', () => {
  test.each(['up', 'plan', 'uses cluster', 'uses provision-nodes', 'uses plan'])(
    'is refused by %s without ttl or protect, before anything is created',
    async (command) => {
      const { run } = await asTyped()
      const { exitCode, text, calls } = await run(`${command} shop ${ONE}`)
      expect(exitCode).toBe(1)
      expect(text).toMatch(/ttl or protect is required.*ttl:? 30d/s)
      expect(calls.filter((call) => isChange(call) && !/Parameter|AddTagsToResource/.test(call))).toEqual([])
    },
  )

  test.each([
    'uses provision-nodes pr-42',
    'uses provision-nodes --teardown never',
    'uses provision-nodes shop --teardown always',
    'uses provision-nodes shop --config {"ttl":"4h"}',
  ])('gets four hours from %s', async (command) => {
    const { ok } = await asTyped()
    expect((await ok(`${command} ${ONE}`)).outputs['expires-at']).toMatch(/^2027-01-04T13:00/)
  })

  test('that is a copy doesn’t take its original’s ttl', async () => {
    const { ok, refused } = await asTyped()
    await ok(`up shop ${QUICK} --ttl 30d`)
    await ok('save shop --as golden')
    await refused('up copy --from golden', 'ttl-required')
  })
})

describe('a shorter ttl', () => {
  test.each([
    'up shop --checks api --ttl 2h',
    'up shop --checks api --config {"ttl":"2h"}',
    'uses provision-nodes shop --ttl 2h',
  ])('keeps the later end in %s, and says how to confirm', async (line) => {
    const { ok, daysLeft } = await running(`${ONE} --ttl 30d`)
    const { text } = await ok(line)
    expect(daysLeft()).toEqual([30, 30])
    expect(text).toMatch(/still expires at 2027-02-03.*confirm:? shop/)
    expect(text).not.toContain('new setting: ttl')
  })

  test('in the config of a later step is no reason for a warning', async () => {
    const { ok } = await running(`${ONE} --ttl 30d`)
    expect((await ok('uses join-agents shop --config {"ttl":"2h"}')).text).not.toContain('::warning')
  })

  test.each(['up shop --checks api', 'uses provision-nodes shop'])(
    'applies with confirm in %s',
    async (line) => {
      const { ok, daysLeft } = await running(`${ONE} --ttl 30d`)
      await ok(`${line} --ttl 2d --confirm shop`)
      expect(daysLeft()).toEqual([2, 2])
    },
  )

  test('is refused with another cluster’s name in confirm', async () => {
    const { run, daysLeft } = await running(`${ONE} --ttl 30d`)
    expect((await run('up shop --ttl 2d --confirm shoe')).text).toContain('must be the name of the cluster')
    expect(daysLeft()).toEqual([30, 30])
  })
})

describe('protection', () => {
  test('is not lifted without a ttl, although the cluster once had one', async () => {
    const { ok, refused } = await running(`${ONE} --ttl 30d`)
    await ok('up shop --checks api --protect')
    await refused('up shop --protect=false', 'ttl-required', '--ttl 30d')
  })

  test('passes to the restore that replaces a deleted cluster, and not to a test or another name', async () => {
    const { ok, refused } = await asTyped()
    await ok(`up shop ${QUICK} --protect ${BACKUPS}`)
    await ok('down shop --protect=false')
    await refused(REPLACE.replace('up shop', 'up other'), 'ttl-required')
    await ok(`${REPLACE} --teardown always`)
    await ok(`${REPLACE} --ttl 1d`)
    await refused('down shop', 'cluster-protected')
  })

  test('that was lifted after the last backup stays lifted', async () => {
    const { ok, lose, names, daysLeft } = await asTyped()
    await ok(`up shop ${QUICK} --protect ${BACKUPS}`)
    await ok('up shop --checks api --protect=false --ttl 30d')
    await lose(...names())
    await ok(REPLACE)
    expect(daysLeft()).toEqual([30, 30])
  })
})

describe('the user’s own machines', () => {
  const OWN = `--machines own ${SIZE}`
  const UP = `up site ${OWN} --checks api`

  test('never expire without a ttl, and can be deleted', async () => {
    const { ok, wait, disks } = await invited(OWN, ['server-1'])
    expect((await ok(UP)).text).toContain('site stays until you delete it')
    await wait('400d')
    expect((await ok('sweep')).text).toContain('site stays: it has no ttl')
    expect(disks()[0].installed).toBeTruthy()
    await ok('down site')
    expect(disks()[0].installed).toBeFalsy()
  })

  test('never expire once their protection is lifted', async () => {
    const { ok, wait, disks } = await invited(`${OWN} --ttl 1d`, ['server-1'])
    await ok(`${UP} --protect`)
    await ok('up site --checks api --protect=false')
    await wait('2d')
    await ok('sweep')
    expect(disks()[0].installed).toBeTruthy()
  })

  test('expire after a chosen ttl of four hours, also for a role that can’t read the settings', async () => {
    const played = await invited(OWN, ['server-1'])
    await played.ok(`${UP} --ttl 4h`)
    await played.wait('5h')
    usePolicies(played, ['sweep', 'own-machines'])
    await played.ok('sweep')
    expect(played.disks()[0].installed).toBeFalsy()
  })
})

test('sweep --delete-saved deletes only that save', async () => {
  const { ok, wait, world } = await running(`${ONE} --ttl 30d`)
  await ok('save shop --as golden')
  await ok('save shop --as silver')
  await wait('31d')
  const { outputs } = await ok('sweep --delete-saved golden --json')
  expect(JSON.parse(outputs['images'])).toMatchObject([
    { id: expect.stringContaining('golden'), removed: true },
  ])
  expect([...world.tags.keys()]).toContain('parameter//rke2-action/shop/token')
})

describe('a cluster whose expiry tags were removed', () => {
  async function untagged() {
    const played = await asTyped()
    await played.ok(`up shop ${QUICK} --protect`)
    const { tags } = played.world
    for (const [id, { 'rke2-action:expires-at': _, ...others }] of tags) tags.set(id, others)
    return played
  }

  test('keeps its machines through sweeps', async () => {
    const { ok, wait, names } = await untagged()
    const before = names()
    expect((await ok('sweep')).text).toContain('shop stays: it has machines, but no expires-at tag')
    await wait('1h')
    await ok('sweep')
    expect(names()).toEqual(before)
  })

  test('gets no lifetime that nobody chose', async () => {
    const { ok, refused } = await untagged()
    await refused('up shop --checks api', 'ttl-required')
    await ok('up shop --checks api --ttl 30d')
  })

  test('gets none from scale either', async () => {
    const { ok, wait, machines } = await untagged()
    await ok('scale shop --agents 2')
    await wait('5h')
    expect(machines().map(({ isReady }) => isReady)).toEqual([true, true, true])
  })
})
