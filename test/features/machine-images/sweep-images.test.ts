import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { sweepMarkdown } from '../../../src/features/sweep/sweep.ts'
import { sweep } from '../../../src/features/sweep/sweep-clusters.ts'
import { addImage } from '../../phases/add-image.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const sweepOf = ({ aws, clock, log, run, signal }: Context, dryRun = false) =>
  sweep({ aws, clock, log, run, signal, timeout: 20, dryRun })

test('images that expired or were replaced are deleted with their snapshots, a dry run lists them', async () => {
  const { world, context } = await fakeCluster()
  const expired = addImage(world, { age: 730, left: -1, version: 'v1.34.1+rke2r1' })
  const replaced = addImage(world, { age: 48 })
  const newest = addImage(world, { age: 24 })
  const dry = await sweepOf(context, true)
  expect([world.images.size, world.snapshots.size]).toEqual([3, 3])
  expect(dry.images.map(({ id, decision, removed }) => [id, decision, removed])).toEqual([
    [expired, 'remove', false],
    [replaced, 'remove', false],
    [newest, 'keep', false],
  ])
  // By the local cloud's price, 20 GiB cost 1 USD a month.
  expect(sweepMarkdown(dry, true)).toContain(
    `| ${expired} | RKE2 v1.34.1+rke2r1 on ubuntu-24.04, amd64 | to be deleted |`,
  )
  expect(sweepMarkdown(dry, true)).toMatch(/\| 20\.0 \| 1\.00 \|/)
  expect((await sweepOf(context)).failures).toEqual([])
  expect([[...world.images.keys()], world.snapshots.size]).toEqual([[newest], 1])
})

test('the snapshots of an image are deleted with it, though EC2 finds them in use for a while', async () => {
  const { world, context, failCall } = await fakeCluster()
  addImage(world, { left: -1 })
  failCall('DeleteSnapshot', () => new AwsFault('InvalidSnapshot.InUse', 'currently in use by ami-1'))
  const { images } = await sweepOf(context)
  expect([world.images.size, world.snapshots.size, images[0]?.removed]).toEqual([0, 0, true])
})

test('a snapshot that an image of another kind needs is not reported as deleted', async () => {
  const { world, context } = await fakeCluster()
  const id = addImage(world, { age: 48 })
  // Without its tags, it is no longer an image of bake-image.
  world.tags.delete(id)
  const { images, failures } = await sweepOf(context)
  expect([failures, world.snapshots.size, images.map(({ removed }) => removed)]).toEqual([[], 1, [false]])
})

test('an image that machines run from stays, and a snapshot that lost its image does not', async () => {
  const { world, context } = await fakeCluster({ servers: 1, agents: 0 })
  const used = addImage(world, { age: 48 })
  const forgotten = addImage(world, { age: 48, version: 'v1.33.1+rke2r1' })
  await provisionNodes.run(context)
  world.images.delete(forgotten)
  addImage(world, { age: 24 })
  const { images, failures } = await sweepOf(context)
  expect([failures, images.map(({ why }) => why)]).toEqual([
    [],
    ['machines using it: 1', expect.stringMatching(/^expires-at/), 'its image no longer exists'],
  ])
  expect([world.images.has(used), world.snapshots.size]).toEqual([true, 2])
})

test.each(['DescribeInstances', 'DescribeImages'])(
  'no image or snapshot is deleted when %s fails',
  async (call) => {
    const { world, context, failCall } = await fakeCluster()
    addImage(world, { age: 48, left: -1 })
    failCall(call, () => new AwsFault('UnauthorizedOperation', 'not authorized'))
    const { images } = await sweepOf(context)
    expect([images, world.images.size, world.snapshots.size]).toEqual([[], 1, 1])
  },
)
