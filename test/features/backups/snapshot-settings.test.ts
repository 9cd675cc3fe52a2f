import { expect, test } from '@jest/globals'
import { ONE, running, start, usePolicies } from '../../operations/running.ts'

const WORKS = { 'etcd-s3': true, 'etcd-s3-bucket': 'acme', 'etcd-s3-region': 'eu-west-1' }
const given = (change = {}) => `--rke2-server-config '${JSON.stringify({ ...WORKS, ...change })}'`

test.each([
  [{ 'etcd-s3': undefined }, 'without etcd-s3: true'],
  [{ 'etcd-s3-region': undefined }, 'Set etcd-s3-region: eu-west-1'],
  [{ 'etcd-s3-region': 'eu-north-1' }, 'is eu-north-1, but the bucket acme is in eu-west-1'],
  [{ 'etcd-s3-bucket': 'gone' }, 'gone, which does not exist'],
  [{ 'etcd-s3-bucket': 's3://acme' }, 'only the bucket’s name'],
  [{ 'etcd-s3-endpoint': 'https://s3.eu-west-1.amazonaws.com' }, ': s3.eu-west-1.amazonaws.com'],
  [{ 'etcd-s3-folder': '/prod' }, 'slash'],
  [{ 'etcd-s3-proxy': 'proxy:3128' }, 'with a scheme'],
])('%j is refused for a new and for a running cluster', async (change, fault) => {
  const { run, names } = await running()
  for (const command of [`plan other ${ONE}`, `up other ${ONE}`, 'upgrade shop']) {
    const { exitCode, text } = await run(`${command} ${given(change)}`)
    expect(text).toContain(fault)
    expect(exitCode).not.toBe(0)
  }
  expect(names('other')).toEqual([])
})

test('settings that work, or are turned off, are accepted', async () => {
  const { ok } = await start()
  await ok(`plan shop ${ONE} ${given({ 'etcd-s3-endpoint': 's3.eu-west-1.amazonaws.com' })}`)
  await ok(`plan shop ${ONE} ${given({ 'etcd-s3': false, 'etcd-s3-bucket': 'gone' })}`)
})

test('a role that may not list the bucket learns its region', async () => {
  const played = await running()
  usePolicies(played, ['deploy'])
  const { text } = await played.run(`upgrade shop --dry-run ${given({ 'etcd-s3-region': undefined })}`)
  expect(text).toContain('Set etcd-s3-region: eu-west-1')
  await played.ok(`upgrade shop --dry-run ${given()}`)
})

test('a cluster whose bucket is gone can still be repaired', async () => {
  const { ok, world } = await running(`${ONE} ${given()}`)
  world.buckets.delete('acme')
  expect((await ok('up shop --checks api')).text).toContain('no snapshot reaches S3')
})
