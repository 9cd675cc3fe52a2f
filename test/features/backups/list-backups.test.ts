import { expect, test } from '@jest/globals'
import { running, start } from '../../operations/running.ts'

const ALONE = '--servers 1 --agents 0 --balancer none'

async function bucketWith(...keys: string[]) {
  const played = await start()
  const file = { body: Buffer.alloc(3 << 19), etag: '"1"', modified: new Date(played.time.now()) }
  for (const key of keys) played.world.buckets.get('acme').objects.set(key, file)
  return played
}

test('the command that backup names lists the backups, also of a deleted cluster, and restore-from takes each', async () => {
  const { ok, wait, names } = await running(ALONE)
  const first = await ok('backup shop --backup-to s3://acme/prod --json')
  await wait('3h')
  const advice = /rke2-action (list .*)/.exec((await ok('backup shop')).text)?.[1]
  await ok('down shop')
  expect((await ok(advice)).text.split('\n')).toEqual([
    'AWS account 123456789012 in eu-west-1',
    '',
    expect.stringMatching(/^BACKUP +AGE +MB$/),
    expect.stringMatching(`^${first.outputs.backup} +3 h +\\d`),
    expect.stringMatching(/^s3:\/\/acme\/prod\/shop\/\S+\.db +\d min /),
    '',
  ])
  const [oldest] = JSON.parse((await ok('uses list --backups s3://acme/prod')).outputs.backups)
  await ok(`up test --restore-from ${oldest.url}`)
  expect(names()).toEqual(['test-server-1'])
})

test('interrupted backups, other files, and folders with a similar name are not listed', async () => {
  const { ok } = await bucketWith(
    'prod/20270102T000000Z-aaaaaaaa.db',
    'prod/20270102T000000Z-aaaaaaaa.json',
    'prod/20270103T000000Z-aaaaaaaa.db',
    'prod/etcd-snapshot-node1-1798761600.zip',
    'prod/notes.txt',
    'prod-2/etcd-snapshot-node1-1798761600.zip',
  )
  const { outputs, calls } = await ok('list s3://acme/prod/ --json')
  const bytes = 1_572_864
  expect(JSON.parse(outputs.backups)).toEqual([
    { url: 's3://acme/prod/etcd-snapshot-node1-1798761600.zip', takenAt: '2027-01-01T00:00:00Z', bytes },
    { url: 's3://acme/prod/20270102T000000Z-aaaaaaaa.db', takenAt: '2027-01-02T00:00:00Z', bytes },
  ])
  expect(calls).toEqual(['GetCallerIdentity', 'ListObjectsV2'])
  expect((await ok('list s3://acme')).text).toContain('s3://acme/prod-2/')
  expect((await ok('list s3://acme/staging')).text).toContain('s3://acme/staging has no backups\n')
})

test('a bucket with a folder for each of 250 pull requests is listed whole, by folder', async () => {
  const keys = Array.from({ length: 250 }, (_, at) => `pr-${100 + at}/etcd-snapshot-node1-1798761600.zip`)
  const { ok } = await bucketWith(...keys)
  const { outputs } = await ok('list s3://acme --json')
  expect(JSON.parse(outputs.backups).map(({ url }) => url)).toEqual(keys.map((key) => `s3://acme/${key}`))
})

test('a missing bucket and a cluster’s name are refused', async () => {
  const { run } = await bucketWith()
  expect(await run('list s3://missing')).toMatchObject({
    exitCode: 1,
    text: expect.stringContaining('NoSuchBucket'),
  })
  const name = await run('list shop')
  expect([name.exitCode, name.text]).toEqual([
    2,
    expect.stringMatching(/expected s3:.*To list the clusters, omit/),
  ])
})
