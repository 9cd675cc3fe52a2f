import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { observe } from '../simulator/observe.ts'
import { ONE, running, start } from './running.ts'

// What timers, the pruning of backups, sweeps and cleanups delete, after the command has ended.

const RESTORE = 'up shop --isolate=false --backup-to s3://acme --backup-every 6h --checks api --restore-from'

const KEY = '/rke2-action-backups/key'

const keptBy = ({ machines }) => machines().flatMap(({ backup }) => backup?.keep ?? [])

test('a restore after down keeps as many backups as the original did', async () => {
  const { ok, account, wait } = await running()
  for (let taken = 0; taken < 15; taken++) {
    await ok('backup shop --backup-to s3://acme --backup-keep 100')
    await wait('1m')
  }
  await ok('down shop')
  const { backups } = observe(account)
  await ok(`${RESTORE} s3://acme/${backups[0]}`)
  expect(backups).toHaveLength(15)
  expect(observe(account).backups).toEqual(expect.arrayContaining(backups))
})

test.each([
  ['', 100],
  ['--backup-keep 3', 3],
])(
  'an older snapshot does not lower backup-keep of a lost cluster; with "%s" it is %i',
  async (option, keep) => {
    const played = await running()
    await played.ok('backup shop --backup-to s3://acme --backup-keep 20')
    const [older] = observe(played.account).backups
    await played.ok('backup shop --backup-keep 100')
    await played.lose('shop-server-1')
    await played.ok(`${RESTORE} s3://acme/${older} ${option}`)
    expect(keptBy(played)).toEqual([keep])
  },
)

test('after a colleague has moved a machine’s expiry tag, list and sweep warn, and up moves every timer', async () => {
  const { ok, call, machines, wait, names } = await running(`${ONE} --ttl 1d`)
  await call('ec2', 'CreateTags', {
    Resources: [machines()[1].instanceId],
    Tags: [{ Key: 'rke2-action:expires-at', Value: '2027-01-11T09:00:00Z' }],
  })
  const before = [await ok('list'), await ok('sweep')]
  await ok('up shop')
  await wait('2d')
  expect(names()).toHaveLength(2)
  for (const { text } of before) expect(text).toMatch(/may still shut down .*rke2-action up/)
  expect((await ok('list')).text).not.toContain('shut down')
})

const NEXT_WEEK = '2027-01-11T09:00:00Z'

/** As in the console's Tag Editor. */
function tagAll({ world }, key: string, value: string) {
  for (const [id, tags] of world.tags) world.tags.set(id, { ...tags, [key]: value })
}

test.each(['rke2-action:expires-at', 'rke2-action:hold-until'])(
  'after %s is edited on all resources, list asks a server, and the next command moves the timers',
  async (key) => {
    const played = await running(`${ONE} --ttl 1d`)
    tagAll(played, key, NEXT_WEEK)
    for (const line of ['list', 'sweep --dry-run'])
      expect((await played.ok(line)).text).toMatch(
        `stays until ${NEXT_WEEK}, but its machines shut down at 2027-01-05T09:00`,
      )
    await played.ok('backup shop --on-server')
    expect(played.daysLeft()).toEqual([7, 7])
    expect((await played.ok('list')).text).not.toContain('shut down')
  },
)

test.each([
  [
    'its own',
    ({ world }, id) => world.tags.set(id, { ...world.tags.get(id), 'rke2-action:expires-at': NEXT_WEEK }),
  ],
  ['every', (played) => tagAll(played, 'rke2-action:expires-at', NEXT_WEEK)],
])('a machine that is off while %s tag is edited gets the new time when it is started', async (_, edit) => {
  const played = await running(`${ONE} --ttl 1d`)
  const [{ instanceId }] = played.machines()
  await played.call('ec2', 'StopInstances', { InstanceIds: [instanceId] })
  edit(played, instanceId)
  await played.ok('backup shop --on-server')
  expect((await played.ok('list')).text).toContain('may still shut down')
  await played.ok('up shop')
  expect(played.daysLeft()).toEqual([7, 7])
})

test.each([
  ['backup shop --backup-keep 100', 100],
  ['up shop --backup-keep 100', 100],
  ['backup shop --backup-keep 3', 3],
])('a restore of an older snapshot after down keeps the number of a later "%s"', async (line, keep) => {
  const played = await running(`${ONE} --backup-to s3://acme --backup-every 6h --backup-keep 20`)
  const [older] = observe(played.account).backups
  await played.ok(line)
  await played.ok('down shop')
  await played.ok(`${RESTORE} s3://acme/${older}`)
  expect(keptBy(played)).toEqual([keep])
})

test('a copy that takes over the folder of its original keeps as many backups', async () => {
  const played = await running(`${ONE} --backup-to s3://acme --backup-every 6h --backup-keep 100`)
  await played.ok('save shop --as golden --then delete')
  await played.ok('up shop --from golden')
  await played.ok('backup shop --backup-to s3://acme')
  expect(keptBy(played)).toEqual([100])
})

test('without the key a restore can’t know the number, and deletes no backup', async () => {
  const played = await running(`${ONE} --backup-to s3://acme --backup-every 6h --backup-keep 100`)
  const file = join(played.directory, 'token')
  writeFileSync(file, played.account.readParameter('/rke2-action/shop/token'))
  await played.ok('down shop')
  await played.call('ssm', 'DeleteParameter', { Name: KEY })
  const { text } = await played.ok(`${RESTORE} s3://acme/shop --restore-token-file ${file} ${ONE}`)
  expect(text).toContain('it is unknown how many you keep')
  expect(keptBy(played)).toEqual([1000])
})

test('list and the next command warn of a server that was off when backup-keep was raised', async () => {
  const played = await running('--servers 3 --agents 0 --backup-to s3://acme --backup-every 6h')
  const InstanceIds = [played.machines()[2].instanceId]
  await played.call('ec2', 'StopInstances', { InstanceIds })
  await played.ok('backup shop --backup-keep 100')
  await played.call('ec2', 'StartInstances', { InstanceIds })
  await played.wait('1m')
  for (const line of ['list', 'backup shop'])
    expect((await played.ok(line)).text).toContain('may delete all but the last 14 backups')
  expect(keptBy(played)).toEqual([100, 100, 100])
})

test('a restore inherits a ttl of a year only under the original’s name', async () => {
  const played = await start({ addsTtl: false })
  await played.ok(`up shop ${ONE} --checks api --ttl 365d --backup-to s3://acme --backup-every 6h`)
  await played.ok('down shop')
  const restore = '--isolate=false --checks api --restore-from s3://acme/shop'
  await played.refused(`up test ${restore}`, 'ttl-required')
  await played.ok(`up shop ${restore}`)
  expect(played.daysLeft()).toEqual([365, 365])
})

test.each([
  ['', '2027-04-04'],
  ['--ttl 2d', '2027-01-06'],
])('a save with "%s" that replaces one of 90 days expires on %s', async (option, day) => {
  const { ok } = await running()
  await ok('save shop --as golden --ttl 90d')
  expect((await ok(`save shop --as golden ${option} --json`)).outputs['expires-at']).toMatch(day)
})

test.each(['up shop', 'backup shop'])(
  'verify notices a deleted key of backups, and "%s" takes one that opens',
  async (line) => {
    const { ok, run, call } = await running(`${ONE} --backup-to s3://acme --backup-every 6h`)
    await call('ssm', 'DeleteParameter', { Name: KEY })
    // Another cluster creates a new key.
    if (line === 'up shop') await ok(`up other ${ONE} --backup-to s3://acme --backup-every 6h`)
    expect((await run('verify shop --checks snapshots')).exitCode).toBe(3)
    expect((await ok(line)).text).toContain('no longer opens this cluster’s backups')
    expect((await ok('verify shop --checks snapshots')).text).not.toContain('no longer opens')
    await ok('plan test --restore-from s3://acme/shop')
  },
)

async function withoutKubeconfig() {
  const played = await start()
  await played.ok(`uses cluster shop ${ONE}`)
  await played.call('ssm', 'DeleteParameter', { Name: '/rke2-action/shop/kubeconfig' })
  await played.call('ec2', 'StopInstances', { InstanceIds: [played.machines()[1].instanceId] })
  return played
}

test('on-failure keeps a cluster whose kubeconfig is deleted and whose server is off, and says what it costs', async () => {
  const { run, names } = await withoutKubeconfig()
  const { exitCode, text } = await run('uses cluster shop --teardown on-failure -- false')
  expect([exitCode, names().length]).toEqual([1, 2])
  expect(text).toMatch(/may have worked before this run.*cost money until/s)
})

test('keep-existing keeps a cluster whose kubeconfig is deleted and whose server is off', async () => {
  const { run, ok, names, inOneRun } = await withoutKubeconfig()
  await inOneRun(async () => {
    await run('uses cluster shop -- false')
    await ok('uses teardown shop --only-own --keep-existing')
  })
  expect(names()).toHaveLength(2)
})

test('keep-existing keeps a cluster whose token was deleted', async () => {
  const { ok, call, names } = await running()
  await call('ssm', 'DeleteParameter', { Name: '/rke2-action/shop/token' })
  await ok('uses teardown shop --keep-existing')
  expect(names()).toHaveLength(2)
})

test('a sweep does not give the expiry of a save that it will delete in an hour', async () => {
  const { ok } = await running()
  for (const _ of [1, 2]) await ok('save shop --as golden')
  expect((await ok('sweep')).text).toMatch(/stays: golden\/\S+ replaces it at 2027-01-04T10:00/)
})

test('a shorter ttl does not shut machines down before their hold ends', async () => {
  const played = await running(`${ONE} --ttl 30d`)
  tagAll(played, 'rke2-action:hold-until', NEXT_WEEK)
  const ends: number[] = []
  // A later step of the run may correct the timers, but the run may be killed before it.
  played.before('ssm', 'ListCommandInvocations', () => ends.push(...played.daysLeft()))
  await played.ok('up shop --ttl 1d --confirm shop --checks api')
  expect([Math.min(...ends), played.daysLeft()]).toEqual([7, [7, 7]])
})

test.each([
  ['--then delete', '2027-04-04'],
  ['--then delete --ttl 2d', '2027-01-06'],
  ['', '2027-01-11'],
])('a save with "%s" of a cluster of 90 days expires on %s', async (options, day) => {
  const { ok } = await running(`${ONE} --ttl 90d`)
  expect((await ok(`save shop --as golden ${options} --json`)).outputs['expires-at']).toMatch(day)
})
