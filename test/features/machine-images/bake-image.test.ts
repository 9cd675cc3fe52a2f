import { expect, test } from '@jest/globals'
import type { World } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { chooseMachines } from '../../../src/actions/provision-nodes/choose-machines.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runBakeImage } from '../../../src/features/machine-images/bake-image.ts'
import { bakeImage } from '../../../src/features/machine-images/definition.ts'
import { endJob } from '../../../src/operations/end-job.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { stepIo } from '../../operations/step-io.ts'
import { addImage } from '../../phases/add-image.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const VERSION = 'v1.35.4+rke2r1'
const inputs = (more: Record<string, string> = {}) =>
  parseInputs(bakeImage.inputs, {
    'rke2-version': VERSION,
    'artifact-url': 'https://mirror.internal/rke2',
    timeout: '20s',
    ...more,
  })

/** Names of everything that costs money or is in the way of a later run. */
const standing = ({ instances, volumes, parameters, roles, securityGroups }: World) => [
  ...[...instances.values()].filter(({ state }) => state !== 'terminated').map(({ id }) => id),
  ...volumes.keys(),
  ...parameters.keys(),
  ...roles.keys(),
  ...[...securityGroups.values()].map(({ name }) => name).filter((name) => name !== 'default'),
]

const imagesOf = (lines: readonly string[]) =>
  lines.flatMap((line) => /(?:servers|agents): .* with (ami-\w+.*)/.exec(line)?.[1] ?? [])

test('an image is made, nothing else is left, and new machines start from it', async () => {
  const { world, sent, context, lines } = await fakeCluster({ servers: 1, agents: 1 })
  const { io, outputs } = stepIo()
  await runBakeImage(inputs(), io)
  const [image] = world.images.values()
  expect(outputs).toEqual({
    'image-id': image?.id,
    'rke2-version': VERSION,
    'expires-at': expect.stringMatching(/^20\d\d-/),
  })
  expect(sent.map(({ name }) => name)).toEqual(['ready', 'fetch-rke2', 'install-rke2', 'forget-machine'])
  await endJob(io, { ended: true })
  expect(standing(world)).toEqual([])
  await provisionNodes.run(context)
  const from = `${image?.id} (amd64), which has RKE2 installed: made by bake-image at 20`
  expect(imagesOf(lines)).toEqual([expect.stringContaining(from), expect.stringContaining(from)])
  expect([...world.instances.values()].filter(({ imageId }) => imageId === image?.id)).toHaveLength(2)
})

test('import: true makes another image beside one with archives, and the newest is used', async () => {
  const { world, sent, context, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await runBakeImage(inputs(), stepIo().io)
  sent.length = 0

  const { io, outputs } = stepIo()
  await runBakeImage(inputs({ import: 'true' }), io)
  expect(sent.map(({ name }) => name)).toEqual([
    'ready',
    'fetch-rke2',
    'install-rke2',
    'import-images',
    'forget-machine',
  ])
  expect(world.images.size).toBe(2)
  await runBakeImage(inputs({ import: 'true' }), stepIo().io)
  expect(world.images.size).toBe(2)
  await provisionNodes.run(context)
  expect(imagesOf(lines)).toEqual([expect.stringContaining(`${outputs['image-id']}`)])
})

/** A run that is cancelled when the machine is ready for its image. */
async function cancelledRun(room: Awaited<ReturnType<typeof fakeCluster>>) {
  const { io, lines } = stepIo({ 'INPUT_JOB-STATUS': 'cancelled' })
  const controller = new AbortController()
  room.amend('forget-machine', () => void controller.abort(new Error('cancelled')))
  const failure = await runBakeImage(inputs(), { ...io, signal: controller.signal }).catch(String)
  expect(failure).toBe('Error: cancelled')

  return { io, lines }
}

test('after a cancel the post step deletes the machine', async () => {
  const room = await fakeCluster()
  const { io } = await cancelledRun(room)
  expect(room.world.instances.size).toBe(1)
  await endJob(io, { ended: false })
  expect([standing(room.world), room.world.images.size]).toEqual([[], 0])
})

test('the next run continues with the machine of a killed one', async () => {
  const room = await fakeCluster()
  const { io } = await cancelledRun(room)
  const [first] = room.world.instances.keys()
  // Not by their number: EC2 forgets a terminated machine after an hour, which is seconds here.
  const others = () => [...room.world.instances.keys()].filter((id) => id !== first)
  await runBakeImage(inputs(), io)
  expect([others(), room.world.images.size]).toEqual([[], 1])
  // Nothing has changed since, so a third run only looks.
  await runBakeImage(inputs(), io)
  await endJob(io, { ended: true })
  expect([others(), room.world.images.size, standing(room.world)]).toEqual([[], 1, []])
})

test('without baked-image, and for another version, machines start from the operating system’s own image', async () => {
  const { world, contextOf, lines } = await fakeCluster({ servers: 1, agents: 0 })
  addImage(world, {})
  const usual = 'ami-0a1b2c3d4e5f60001 (amd64)'
  for (const settings of [{ 'baked-image': false }, { 'rke2-version': 'v1.35.5+rke2r1' }])
    await chooseMachines(contextOf(settings))
  expect(imagesOf(lines)).toEqual([usual, usual])
  const hints = lines.filter((line) => line.includes('Run bake-image again'))
  expect(hints).toEqual([expect.stringContaining('no baked image has RKE2 v1.35.5+rke2r1 on ubuntu-24.04')])
})

test('an image that is too large for the machines is not used, and the log says why', async () => {
  const { world, context, lines } = await fakeCluster({ servers: 1, agents: 0 })
  const id = addImage(world, { gib: 100 })
  await chooseMachines(context)
  expect(imagesOf(lines)).toEqual(['ami-0a1b2c3d4e5f60001 (amd64)'])
  expect(lines.join('\n')).toContain(`${id} has RKE2 installed, but is not used: volume-size: image ${id}`)
})

test('if new machines from an image of bake-image never answer, the error names the image and how to go without it', async () => {
  const { world, context } = await fakeCluster({ servers: 1, agents: 0, timeout: 1 })
  const id = addImage(world, {})
  world.faults.inject({ name: 'never-registers', count: 2 })
  const failure = await provisionNodes.run(context).catch((error) => error)
  expect(failure).toFailWith('timeout', '1 machine', id, 'baked-image: false')
})
