import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { policySchema } from '../../../local-cloud/src/simulated-aws/world/policy.ts'
import { ONE, start } from '../../operations/running.ts'
import { dockerFiles, type Image, imageOf, writeArchive } from './make-archive.ts'

const SHOP = 'docker.io/library/shop:pr'
const [first, second] = [imageOf(['base', 'first']), imageOf(['base', 'second'])]

async function withArchives() {
  const played = await start()
  const { account, directory, world } = played
  let count = 0
  return {
    ...played,
    archive: (image: Image, name = 'shop:pr') =>
      writeArchive(join(directory, `${++count}.tar`), dockerFiles({ [name]: image })),
    /** What each machine that runs has under a name. */
    builds: (name = SHOP) =>
      played
        .machines()
        .map(({ instanceId }) => account.fleet.machines[instanceId].disk.containerImages?.[name]),
    keys: () => [...world.buckets.values()].flatMap(({ objects }) => [...objects.keys()]),
  }
}

test('up uploads while the machines start; a build is uploaded once, replaces the former one, and reaches later nodes', async () => {
  const { ok, archive, builds, keys, lose, world } = await withArchives()
  const created = await ok(`up shop ${ONE} --images ${archive(first)}`)
  expect(builds()).toEqual([first.id, first.id])
  expect(created.text).toMatch(/uploading shop:pr[\s\S]*joined[\s\S]*is on 2 nodes/)
  expect(JSON.stringify(created.scripts) + created.text).not.toContain('X-Amz-Signature')

  const again = await ok(`load shop ${archive(first)} ${archive(first, 'shop:v1')}`)
  expect(again.text).not.toContain('uploading')
  expect(builds('docker.io/library/shop:v1')).toEqual([first.id, first.id])

  await ok(`uses load-images shop --images ${archive(second)},${archive(second, 'shop:v1')}`)
  expect(keys()).toEqual([expect.stringContaining(second.id.slice(7, 19))])
  await ok('scale shop --agents 2')
  await lose('shop-agent-1')
  await ok('up shop')
  expect(builds()).toEqual([second.id, second.id, second.id])
  await ok('down shop')
  expect([keys(), [...world.parameters.keys()].filter((name) => name.includes('image'))]).toEqual([[], []])
})

test('what can’t run is refused before anything is created', async () => {
  const { refused, archive, world } = await withArchives()
  await refused(
    `up shop ${ONE} --images ${archive(imageOf(['a'], 'arm64'))}`,
    'image-architecture-mismatch',
    /shop:pr .*arm64.*amd64/,
  )
  expect(await refused(`up shop ${ONE} --images none.tar --images-bucket s3://none`, 'file-missing')).toMatch(
    /none.tar does not exist[\s\S]*NoSuchBucket/,
  )
  await refused(
    `up shop ${ONE} --images ${archive(first)},${archive(second)}`,
    'image-name-conflict',
    'shop:pr',
  )
  expect([...world.parameters.keys()].filter((name) => !name.includes('lease'))).toEqual([])
})

test('a node without room fails the load, and gets the image from the next up; a broken build is not passed on', async () => {
  const { ok, run, refused, archive, builds, keys, account } = await withArchives()
  await ok(`up shop ${ONE}`)
  const load = account.scripts['load-image']
  account.scripts['load-image'] = (on) =>
    on.machine.disk.unit === 'agent' ? { fault: 'disk', detail: '5 MB are free' } : load(on)
  const result = await run(`load shop ${archive(first)}`)
  expect(result).toFailWith('image-not-loaded', /shop:pr .*too full\s+shop-agent-1: 5 MB/)
  expect((await ok('up shop')).text).toContain('because the disk is too full')
  account.scripts['load-image'] = () => ({ fault: 'broken', detail: 'wrong diff id' })
  await refused(`load shop ${archive(second)}`, 'image-not-loaded', 'corrupt')
  account.scripts['load-image'] = load
  await ok('up shop')
  expect([builds(), keys().length]).toEqual([[first.id, first.id], 1])
})

test.each([
  'load shop',
  'up shop --images',
  'up other --images',
  'uses install-cilium shop --config images:',
])('%s refuses the tag latest', async (command) => {
  const { ok, refused, archive } = await withArchives()
  await ok(`up shop ${ONE} --checks api`)
  const line = `${command} ${archive(second, 'shop:latest')}`.replace(/images: .*/, "'$&'")
  await refused(line, 'image-tag-latest', 'shop:latest')
})

test('in a bucket of the user’s only the cluster’s archives are deleted, also after a load that was killed', async () => {
  const { ok, run, archive, keys, account, wait, world } = await withArchives()
  const use = (...files: string[]) => {
    const read = (file: string) => readFileSync(`policies/${file}.json`, 'utf8').replaceAll('BUCKET', 'acme')
    Object.assign(world, {
      userPolicy: { Statement: files.flatMap((file) => policySchema.parse(read(file)).Statement) },
    })
  }
  use('deploy', 'images-bucket')
  const others = ['ci/rke2-images/other/0123456789ab-01234567.tar', 'ci/rke2-images/shop/notes.txt']
  for (const key of others)
    account.bucket.objects.set(key, { body: Buffer.from('x'), etag: '""', modified: new Date(0) })
  await ok(`up shop ${ONE} --images-bucket s3://acme/ci --images ${archive(first)}`)
  await run(`load shop ${archive(second)}`, { signal: 'SIGKILL', at: /SendCommand load-image/ })
  expect(keys()).toHaveLength(4)
  await wait('10m')
  use('teardown', 'images-bucket')
  await ok('down shop')
  expect(keys()).toEqual(others)
})

test('a load that is repeated after a kill leaves an archive for later nodes', async () => {
  const { ok, run, archive, builds, wait } = await withArchives()
  await ok(`up shop ${ONE}`)
  await run(`load shop ${archive(first)}`, { signal: 'SIGKILL', at: /SendCommand load-image/ })
  await wait('10m')
  expect((await ok(`load shop ${archive(first)}`)).text).toContain('is on 2 nodes already')
  await ok('scale shop --agents 2')
  expect(builds()).toEqual([first.id, first.id, first.id])
})

test('a copy knows the images of its original, and says why a new node lacks them until they are loaded again', async () => {
  const { ok, archive, builds } = await withArchives()
  await ok(`up shop ${ONE} --create-vpc --images ${archive(first)}`)
  await ok('save shop --as golden --then delete')
  expect((await ok('up copy --from golden')).text).toContain('is on 2 nodes already')
  expect((await ok('scale copy --agents 2')).text).toMatch(
    /shop:pr is not on shop-agent-2[\s\S]*with a saved cluster/,
  )
  await ok('scale copy --agents 1')
  await ok(`load copy ${archive(first)}`)
  await ok('scale copy --agents 2')
  expect(builds()).toEqual([first.id, first.id, first.id])
})

test('each further image costs one write to Parameter Store, also with the user’s bucket', async () => {
  const { ok, directory, keys } = await withArchives()
  const writes = async (name: string, length: number) => {
    await ok(`up ${name} ${ONE}`)
    const images = Array.from({ length }, (_, at) => [`app${at}:pr`, imageOf([`${at}`])])
    const archive = writeArchive(join(directory, `${name}.tar`), dockerFiles(Object.fromEntries(images)))
    const { calls } = await ok(`load ${name} ${archive} --images-bucket s3://acme`)
    await ok(`down ${name}`)
    return calls.filter((call) => call === 'PutParameter').length
  }
  expect((await writes('many', 6)) - (await writes('few', 2))).toBe(4)
  expect(keys()).toEqual([])
})

test('archives that the role may not upload are not left on the list for down', async () => {
  const { ok, archive, account, world } = await withArchives()
  await ok(`up shop ${ONE}`)
  for (const { disk } of Object.values(account.fleet.machines))
    disk.containerImages = { one: first.id, other: second.id }
  const Statement = [
    { Effect: 'Allow', Action: '*', Resource: '*' },
    { Effect: 'Deny', Action: ['s3:PutObject', 's3:DeleteObject'], Resource: '*' },
  ]
  Object.assign(world, {
    userPolicy: policySchema.parse(JSON.stringify({ Version: '2012-10-17', Statement })),
  })
  const { text } = await ok(
    `load shop ${archive(first)} ${archive(second, 'shop:v2')} --images-bucket s3://acme`,
  )
  expect(text.match(/nodes that join later won’t get/g)).toHaveLength(2)
  expect(text + (await ok('down shop')).text).not.toContain('could not be deleted')
})

test('an archive in the user’s bucket stays on the list until it is deleted, whoever has uploaded it', async () => {
  const { ok, run, archive, keys, world } = await withArchives()
  await ok(`up shop ${ONE} --images-bucket s3://acme --images ${archive(first)}`)
  await run(`load shop ${archive(second)}`, { signal: 'SIGKILL', at: /SendCommand load-image/ })
  const third = imageOf(['third'])
  await ok(`load shop ${archive(third)}`)
  expect(keys()).toEqual([expect.stringContaining(third.id.slice(7, 19))])
  const { calls } = await ok('down shop')
  expect([keys(), calls.filter((call) => call === 'DeleteObject').length, world.buckets.size]).toEqual([
    [],
    1,
    1,
  ])
})

test('down warns if it can’t read which archives are in the user’s bucket', async () => {
  const { ok, archive, fail, keys } = await withArchives()
  await ok(`up shop ${ONE} --images-bucket s3://acme --images ${archive(first)}`)
  for (const operation of ['GetParameter', 'GetParameters', 'GetParametersByPath'])
    fail('ssm', operation, 'AccessDeniedException', (input) => /archives/.test(JSON.stringify(input)))
  expect((await ok('down shop')).text).toContain('images-bucket were not deleted')
  expect(keys()).toHaveLength(1)
})
