import { expect, test } from '@jest/globals'
import { BACKUP_KEY } from '../../../src/decisions/state/names.ts'
import { running, usePolicies } from '../../operations/running.ts'

const ALONE = '--servers 1 --agents 0 --balancer none --ttl 4h'
const SCHEDULED = `${ALONE} --backup-to s3://acme --backup-every 6h`
const VERIFY = 'verify shop --checks snapshots'

test('backup needs a destination, or the request for one on the server', async () => {
  const { refused, ok } = await running(ALONE)
  await refused('backup shop', 'backup-destination-missing', '--backup-to', '--on-server')
  expect((await ok('backup shop --on-server --json')).outputs.backup).toMatch(/^\/var\/lib\//)
  await refused('backup shop', 'backup-destination-missing')
})

test('backup says that it leaves out volumes, and refuses a second destination', async () => {
  const { refused, ok } = await running(SCHEDULED)
  expect((await ok('backup shop')).text).toContain('not the contents of volumes')
  await refused('backup shop --on-server', 'backup-destination-conflict', 's3://acme')
})

test('a role that may not read the key still notices its deletion', async () => {
  const played = await running(SCHEDULED)
  usePolicies(played, ['verify'], ['ssm:DescribeParameters'])
  expect((await played.ok(VERIFY)).text).toContain('may not look for the key')
  usePolicies(played, ['verify'])
  expect((await played.ok(VERIFY)).text).not.toContain('the key')
  played.world.parameters.delete(BACKUP_KEY)
  expect((await played.run(VERIFY)).exitCode).toBe(3)
})

test('a folder with the backups of two clusters is refused, and each backup that it offers is restored', async () => {
  const { ok, refused, wait } = await running(SCHEDULED)
  await ok('down shop')
  await wait('1m')
  await ok(`up shop ${SCHEDULED} --checks api`)
  const text = await refused('up test --restore-from s3://acme/shop', 'backups-ambiguous')
  const offered = text.match(/s3:\/\/acme\/shop\/\S+\.db/g) ?? []
  expect(offered).toHaveLength(2)
  for (const url of offered) await ok(`up test --restore-from ${url} --checks api --teardown always`)
})
