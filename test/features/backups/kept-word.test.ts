import { expect, test } from '@jest/globals'
import { after, ONE, running, usePolicies } from '../../operations/running.ts'
import { failing } from '../../simulator/nodes/script.ts'
import { observe } from '../../simulator/observe.ts'

const QUICK = '--checks api --api-access none'
const BACKED_UP = `${ONE} --ttl 30d --backup-to s3://acme`
const REPLACE = `up shop --restore-from s3://acme/shop --isolate=false --ttl 30d ${QUICK}`
const DAY = 86_400

const scheduleOf = ({ machines }) => machines().find(({ role }) => role === 'server').backup?.everySeconds
const debugOnServer = ({ machines }) => machines().find(({ role }) => role === 'server').config.debug

test('a destination alone takes a backup at once, and then every day', async () => {
  const played = await running(BACKED_UP)
  expect(observe(played.account).backups).toHaveLength(1)
  expect(scheduleOf(played)).toBe(DAY)
})

test('a schedule that was ended stays ended, although each run gives the destination', async () => {
  const played = await running(`${BACKED_UP} --backup-every none`)
  await played.ok(`up shop --backup-to s3://acme ${QUICK}`)
  expect(scheduleOf(played)).toBe(0)
})

test('a single backup starts no schedule', async () => {
  const played = await after(
    `up shop ${ONE} ${QUICK}`,
    'backup shop --backup-to s3://acme',
    `up shop ${QUICK}`,
  )
  expect(scheduleOf(played)).toBe(0)
})

test('backup-to: none ends the schedule and keeps the backups, and a new destination takes one again', async () => {
  const played = await running(BACKED_UP)
  await played.ok(`up shop --backup-to none ${QUICK}`)
  expect(scheduleOf(played)).toBeUndefined()
  expect(observe(played.account).backups).toHaveLength(1)
  await played.ok(`up shop --backup-to s3://acme ${QUICK}`)
  expect(observe(played.account).backups).toHaveLength(2)
})

test('scheduled backups have what upgrade and scale have changed, and their restore keeps the schedule', async () => {
  const played = await running(`${BACKED_UP} --backup-every 6h`)
  await played.ok(`upgrade shop --rke2-config 'debug: true' ${QUICK}`)
  await played.ok('scale shop --agents 2')
  await played.backUpOnSchedule(1)
  await played.ok('down shop')
  await played.ok(REPLACE)
  expect(debugOnServer(played)).toBe(true)
  expect(played.names()).toHaveLength(3)
  expect(scheduleOf(played)).toBe(DAY / 4)
})

test('the stored settings of a lost cluster win over those of an older backup', async () => {
  const played = await running(BACKED_UP)
  await played.ok(`upgrade shop --rke2-config 'debug: true' ${QUICK}`)
  await played.lose('shop-server-1')
  await played.ok(REPLACE)
  expect(debugOnServer(played)).toBe(true)
})

test('a restore that ends with its job leaves no backup', async () => {
  const played = await running(BACKED_UP)
  await played.ok(`up test --restore-from s3://acme/shop --isolate=false --teardown always ${QUICK}`)
  expect(observe(played.account).backups).toHaveLength(1)
})

test('the check fails if the bucket has lost the backups, and both remedies work', async () => {
  const { account, ok, run } = await running(BACKED_UP)
  const VERIFY = 'verify shop --checks snapshots'
  for (const remedy of ['backup shop', `up shop --backup-to none ${QUICK}`]) {
    account.bucket.objects.clear()
    const { exitCode, text } = await run(VERIFY)
    expect(exitCode).toBe(3)
    expect(text).toContain('the backups were deleted')
    await ok(remedy)
    await ok(VERIFY)
  }
})

test('a bucket that can’t be listed is a caveat', async () => {
  const { account, ok } = await running(BACKED_UP)
  account.scripts['find-newest-backup'] = failing('AccessDenied')
  expect((await ok('verify shop --checks snapshots --json')).outputs.caveats).toContain('snapshots')
})

test.each([
  ['is gone', ({ world }) => world.buckets.delete('acme')],
  ['is closed to the role', (played) => usePolicies(played, ['deploy', 'verify', 'protect'])],
])('a bucket that %s blocks neither a repair nor an extension', async (_, lose) => {
  const played = await running(`${ONE} --ttl 7d --backup-to s3://acme`)
  lose(played)
  await played.lose('shop-agent-1')
  await played.ok(`up shop --ttl 30d --backup-to s3://acme ${QUICK}`)
  expect(played.daysLeft()).toEqual([30, 30])
})
