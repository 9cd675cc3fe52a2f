import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { startMachines } from '../../../src/actions/provision-nodes/switch-machines.ts'
import { runTeardown } from '../../../src/actions/teardown/operation.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { sweepImages } from '../../../src/features/machine-images/sweep-images.ts'
import { undoInterruptedSave } from '../../../src/features/saves/resume-original.ts'
import { saveCluster } from '../../../src/features/saves/save-cluster.ts'
import { findSaves } from '../../../src/features/saves/saves.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { tagResources } from '../../../src/platform/aws/leftovers.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { runningOf } from '../../simulator/nodes/machine.ts'
import { skipWaits } from '../../simulator/skip-waits.ts'

const SHOP = { name: 'shop', lifetime: 7 * 86_400 }
const AND_START = { ...SHOP, restart: true }
const MINUTE = 60_000
const HOUR = 60 * MINUTE

/** With a few polls at the end. */
const passHours = (hours: number) =>
  skipWaits()
    .jump(hours * HOUR)
    .then(() => systemClock.sleep(20_000))

/** A cluster of one machine. `ec2.shows` keeps its images in an early state, and `ec2.onPoll` runs before each look at one. */
async function original() {
  const ec2 = { shows: '' as '' | 'pending' | 'no snapshots', onPoll: async () => {} }
  const cluster = await fakeCluster({}, (world, handlers) => ({
    ...handlers,
    ec2: {
      ...handlers.ec2,
      DescribeImages: async (...call) => {
        if (world.images.size) await ec2.onPoll()
        const answer = await handlers.ec2.DescribeImages(...call)
        for (const image of answer.Images.filter(({ SourceInstanceId }) => SourceInstanceId && ec2.shows)) {
          image.State = 'pending'
          if (ec2.shows === 'no snapshots') image.BlockDeviceMappings[0].Ebs.SnapshotId = undefined
        }
        return answer
      },
      DescribeSnapshots: async (...call) => {
        const answer = await handlers.ec2.DescribeSnapshots(...call)
        for (const snapshot of ec2.shows ? answer.Snapshots : []) snapshot.Progress = '37%'
        return answer
      },
    },
  }))
  const first = await cluster.nextRun({ servers: 1, agents: 0, balancer: 'none' })
  await runPhases(clusterPhases, first)
  const context = await cluster.nextRun()
  /** Begins a save, and returns once it waits for its images. `ended` has its result or its error. */
  const pendingSave = async (request: typeof SHOP, signal = context.signal) => {
    ec2.shows ||= 'pending'
    const ended = saveCluster({ ...context, signal }, request).catch(describeError)
    await systemClock.sleep(MINUTE)
    return { ended }
  }
  const timedOutSave = async (request: typeof SHOP) => {
    const { ended } = await pendingSave(request)
    await passHours(25)
    expect(await ended).toMatch(/again to keep waiting/)
  }
  const killedSave = async () => {
    ec2.shows = 'no snapshots'
    const controller = new AbortController()
    const { ended } = await pendingSave(SHOP, controller.signal)
    controller.abort(new Error('killed'))
    await ended
    ec2.shows = ''
  }
  const sweep = async (hours: number, unwanted: string[] = []) => {
    const failures: unknown[] = []
    const clock = { ...context.clock, now: () => Date.now() + hours * HOUR }
    cluster.lines.length = 0
    await sweepImages({ ...context, clock, timeout: 20, dryRun: false, unwanted }, failures)
    return { said: cluster.lines.join('\n'), failed: failures.map(describeError).join('\n') }
  }
  const states = () => [...cluster.world.instances.values()].map(({ state }) => state)
  const saves = () => findSaves(context.aws)
  return { ...cluster, context, ec2, pendingSave, timedOutSave, killedSave, sweep, states, saves }
}

async function down(cluster: string): Promise<string> {
  const { io, lines } = stepIo()
  const inputs = { 'cluster-name': cluster, timeout: 20, 'on-busy': 'fail', 'only-own': false }
  await runTeardown({ ...inputs, 'job-status': '' }, io)
  return lines.join('\n')
}

test('the cluster runs again while its images are pending', async () => {
  const { pendingSave, states, fleet } = await original()
  await pendingSave(AND_START)
  expect([states(), runningOf(fleet).length]).toEqual([['running'], 1])
})

test('images may take longer than the timeout, and the wait shows their progress without listing parameters', async () => {
  const { ec2, pendingSave, lines, calls } = await original()
  const { ended } = await pendingSave(AND_START)
  const listings = calls.get('DescribeParameters')
  await passHours(2)
  expect(lines).toContainEqual(expect.stringMatching(/0 of 1 ready, 37% copied, 12\d min/))
  expect(calls.get('DescribeParameters')).toBe(listings)
  ec2.shows = ''
  expect(await ended).toMatchObject({ images: [{ state: 'available' }] })
})

test('a save goes on without the percentage if the snapshots can’t be read', async () => {
  const { ec2, pendingSave, lines, failCall } = await original()
  failCall('DescribeSnapshots', () => new AwsFault('UnauthorizedOperation', 'denied'))
  const { ended } = await pendingSave(AND_START)
  ec2.shows = ''
  expect(await ended).toMatchObject({ complete: true })
  expect(lines).toContainEqual(expect.stringContaining('0 of 1 ready, 0 min'))
})

test.each([
  ['running', AND_START],
  ['stopped', SHOP],
])('after the time limit the cluster is %s, and the same command continues', async (state, request) => {
  const { ec2, pendingSave, timedOutSave, states, saves, world } = await original()
  await timedOutSave(request)
  const images = [...world.images.keys()]
  expect([states(), images.length, await saves()]).toMatchObject([[state], 1, [{ complete: false }]])
  const { ended } = await pendingSave(request)
  ec2.shows = ''
  await ended
  expect([[...world.images.keys()], await saves()]).toMatchObject([images, [{ complete: true }]])
})

test('a sweep keeps pending images', async () => {
  const { timedOutSave, sweep, world } = await original()
  await timedOutSave(SHOP)
  expect([(await sweep(200)).said, world.images.size]).toEqual([expect.stringContaining('stays'), 1])
})

test('a pending save is not continued for a deletion if the cluster has run since', async () => {
  const { timedOutSave, saves } = await original()
  await timedOutSave(AND_START)
  await timedOutSave(SHOP)
  expect(await saves()).toHaveLength(2)
})

test('a save whose machine was started before its snapshots existed is never completed', async () => {
  const { context, ec2, saves } = await original()
  ec2.onPoll = async () => {
    ec2.onPoll = async () => {}
    await systemClock.sleep(1000)
    await startMachines(context, (await context.nodes()).servers)
  }
  await expect(saveCluster(context, SHOP)).rejects.toFailWith(
    'save-failed',
    'was started',
    'Nothing was saved',
  )
  expect(await saves()).toEqual([])
})

test('the wait ends when somebody deletes the pending images, and the save is not complete', async () => {
  const { pendingSave, world, saves } = await original()
  const { ended } = await pendingSave(AND_START)
  world.images.clear()
  await passHours(1)
  expect(await ended).toContain('no longer lists')
  expect((await saves()).filter(({ complete }) => complete)).toEqual([])
})

test('the images of an unfinished save stay until the original answers again', async () => {
  const { context, killedSave, failCall, world } = await original()
  await killedSave()
  failCall('StartInstances', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  await expect(undoInterruptedSave(context)).rejects.toThrow('not allowed')
  expect(world.images.size).toBe(1)
})

async function saved() {
  const cluster = await original()
  await saveCluster(cluster.context, AND_START).then(() => undoInterruptedSave(cluster.context))
  const [image] = cluster.world.images.values()
  return { ...cluster, image, advice: `disable-image-deregistration-protection --image-id ${image.id}` }
}

test('a protected image is refused before anything is deleted or announced', async () => {
  const { image, advice, sweep, saves } = await saved()
  image.protection = 'enabled-without-cooldown'
  expect(await sweep(0, ['shop'])).toEqual({
    said: expect.not.stringContaining('is deleted'),
    failed: expect.stringContaining(advice),
  })
  expect(await saves()).toMatchObject([{ complete: true }])
})

test('an expired save with a protected image stays', async () => {
  const { image, advice, sweep, saves } = await saved()
  image.protection = 'enabled-without-cooldown'
  expect(await sweep(200)).toEqual({ said: expect.stringMatching(`stays: .*${advice}`), failed: '' })
  expect(await saves()).toMatchObject([{ complete: true }])
})

test('a protected baked image stays', async () => {
  const { context, image, advice, sweep } = await saved()
  image.protection = 'enabled-without-cooldown'
  const baked = { 'rke2-action:base-image': 'ubuntu-24.04', 'rke2-action:rke2-version': 'v1.35.4+rke2r1' }
  await tagResources(context.aws.ec2, [image.id], baked)
  expect((await sweep(200)).said).toMatch(new RegExp(`${image.id} \\(RKE2.* stays: .*${advice}`))
})

test('a deletion that EC2 refuses is not announced', async () => {
  const { sweep, failCall } = await saved()
  failCall('DeregisterImage', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  expect((await sweep(200)).said).not.toContain('is deleted')
})

test('down names the unfinished save of the cluster, and no complete one', async () => {
  const { context, killedSave, saves } = await original()
  await saveCluster(context, { ...AND_START, name: 'good' }).then(() => undoInterruptedSave(context))
  await killedSave()
  const unfinished = (await saves()).find(({ name }) => name === 'shop')
  const said = await down('pr-42')
  expect(said).toMatch(new RegExp(`${unfinished?.id} is incomplete.*delete-saved: shop`))
  expect(said).not.toContain('delete-saved: good')
})

test('down names a saved cluster of that name, if the role may list it', async () => {
  const { failCall } = await saved()
  expect(await down('shop')).toMatch(/shop is a saved cluster.*delete-saved: shop/)
  failCall('DescribeImages', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  expect(await down('shop')).not.toContain('delete-saved')
})
