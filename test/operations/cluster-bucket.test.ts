import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { tagKeys } from '../../src/decisions/state/tags.ts'
import { dockerFiles, imageOf, writeArchive } from '../features/container-images/make-archive.ts'
import { addBucket, BUCKET } from '../phases/add-bucket.ts'
import { ONE, running, start } from './running.ts'

test('down deletes the bucket with its objects and uploads, and no other bucket', async () => {
  const { ok, world } = await running()
  addBucket(world, 'shop')
  addBucket(world, 'shop-2')
  expect((await ok('down shop --dry-run')).text).toContain(`would delete buckets: ${BUCKET}`)
  const { text, calls } = await ok('down shop')
  expect([text, calls]).toEqual([
    expect.stringContaining('nothing is left'),
    expect.arrayContaining(['AbortMultipartUpload']),
  ])
  expect([...world.buckets.keys()]).toEqual(['acme', BUCKET.replace('shop', 'shop-2')])
})

test('a bucket that alone is left is listed and swept, but keeps no cluster alive and ends none', async () => {
  const { ok, world, names } = await running(`${ONE} --ttl 2h`)
  addBucket(world, 'shop')
  addBucket(world, 'gone')
  expect((await ok('list')).text).toContain('gone')
  await ok('sweep')
  expect([[...world.buckets.keys()], names().length]).toEqual([['acme', BUCKET], 2])
})

test('a bucket of that name without the tag stays, and so do objects that somebody else has put there', async () => {
  const { ok, run, world } = await start()
  const bucket = addBucket(world, 'shop', {})
  await ok('down shop')
  await ok('sweep')
  expect(bucket.objects.size).toBe(1)
  const { objects } = addBucket(world, 'shop')
  objects.set('backups/a.db', { body: Buffer.from('x'), etag: '""', modified: new Date(0) })
  expect(await run('down shop')).toFailWith('deletion-failed', 'did not upload')
  expect([...objects.keys()]).toEqual(['backups/a.db'])
})

test('a bucket of that name with the tag of another cluster stays, and so does the bucket of that cluster', async () => {
  const { ok, world } = await start()
  addBucket(world, 'shop', { [tagKeys.cluster]: 'other' })
  addBucket(world, 'other')
  await ok('down shop')
  expect([...world.buckets.keys()]).toEqual(['acme', BUCKET, BUCKET.replace('shop', 'other')])
})

test('a role without rights for S3 deletes clusters quietly, and warns only if there is a bucket', async () => {
  const { ok, world, names } = await running()
  Object.assign(world, {
    userPolicy: { Statement: [{ Effect: 'Allow', NotAction: ['s3:*'], Resource: ['*'] }] },
  })
  expect((await ok('sweep')).text).not.toMatch(/bucket/i)
  expect((await ok('down other')).text).toMatch(/^(?!.*bucket).*nothing is left/is)
  addBucket(world, 'shop')
  const { text, outputs } = await ok('down shop --json')
  expect(text).toMatch(/^(?!.*nothing is left).*seems to have a bucket/s)
  expect([names(), JSON.parse(outputs.residue).buckets]).toEqual([[], undefined])
})

const writeImageOfTwoParts = (directory: string) =>
  writeArchive(join(directory, 'a.tar'), dockerFiles({ 'shop:pr': imageOf(['a'.repeat(8 << 20)]) }))

test('Ctrl-C during load aborts the upload', async () => {
  const { run, world, directory } = await running(`${ONE} --ttl 2h`)
  const archive = writeImageOfTwoParts(directory)
  const { interruptedAt } = await run(`load shop ${archive}`, { signal: 'SIGINT', at: /UploadPart/ })
  expect(interruptedAt).toBe('UploadPart')
  expect(world.buckets.get(BUCKET)?.uploads.size).toBe(0)
  expect(world.buckets.get(BUCKET)?.objects.size).toBe(0)
})

// npm run bench -- kills tries every call.
test.each([
  ['CreateBucket', 'down shop'],
  ['UploadPart', 'sweep'],
])('load is killed at %s, and %s leaves no bucket', async (call, cleanup) => {
  const { ok, run, wait, world, directory } = await running(`${ONE} --ttl 2h`)
  const archive = writeImageOfTwoParts(directory)
  const { interruptedAt } = await run(`load shop ${archive}`, { signal: 'SIGKILL', at: new RegExp(call) })
  expect([interruptedAt, world.buckets.has(BUCKET)]).toEqual([call, true])
  if (cleanup === 'sweep') await wait('3h')
  await ok(cleanup)
  expect([...world.buckets.keys()]).toEqual(['acme'])
})

test('during an outage of S3, down does not take a bucket for absent', async () => {
  const { run, world } = await start()
  addBucket(world, 'shop')
  world.faults.inject({ name: 'throttle:GetBucketTagging', count: 10_000 })
  expect([(await run('down shop')).exitCode, world.buckets.has(BUCKET)]).toEqual([1, true])
})

test.each([
  ['an upload ends', ({ objects }, key, object) => objects.set(`${key}.late`, object)],
  ['another run deletes the bucket', ({ buckets }) => buckets.delete(BUCKET)],
])('down leaves no bucket if %s meanwhile', async (_, interfere) => {
  const { ok, world } = await start()
  const { objects } = addBucket(world, 'shop')
  const [[first, object]] = objects
  objects.delete = (key) => {
    if (key === first) interfere({ objects, buckets: world.buckets }, key, object)
    return Map.prototype.delete.call(objects, key)
  }
  await ok('down shop')
  expect([...world.buckets.keys()]).toEqual(['acme'])
})
