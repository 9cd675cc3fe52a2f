import { expect, test } from '@jest/globals'
import { observe } from '../simulator/observe.ts'
import { ONE, running } from './running.ts'

// What timers and the pruning of backups delete, after the command has ended.

const RESTORE = 'up shop --isolate=false --backup-to s3://acme --backup-every 6h --checks api --restore-from'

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
