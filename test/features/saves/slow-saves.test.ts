import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { sweepImages } from '../../../src/features/machine-images/sweep-images.ts'
import { undoInterruptedSave } from '../../../src/features/saves/phases/resume-original.ts'
import { findSaves } from '../../../src/features/saves/platform/saves.ts'
import { saveCluster } from '../../../src/features/saves/save-cluster.ts'
import { runTeardown } from '../../../src/operations/down/down.ts'
import { clusterPhases } from '../../../src/phases/cluster.ts'
import { startMachines } from '../../../src/phases/provision/switch-machines.ts'
import { tagResources } from '../../../src/platform/aws/leftovers.ts'
import { systemClock } from '../../../src/runtime/clock.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { stepKit } from '../../operations/step-kit.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { runningOf } from '../../simulator/nodes/machine.ts'

const SHOP = { name: 'shop', lifetime: 7 * 86_400 }
const AND_START = { ...SHOP, restart: true }
const HOUR = 3_600_000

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
  /** A run for which so many hours pass whenever it has found the images pending. */
  const slow = (hours: number, then = () => {}): Context => {
    let passed = 0
    const waiting = (what: string, missing: string) => {
      context.log.waiting(what, missing)
      if (what !== 'images') return
      passed += hours * HOUR
      then()
    }
    const clock = { ...context.clock, now: () => Date.now() + passed }
    return { ...context, clock, log: { ...context.log, waiting } }
  }
  const killedSave = async () => {
    ec2.shows = 'no snapshots'
    const controller = new AbortController()
    const waiting = (what: string) => /images|snapshots/.test(what) && controller.abort(new Error('killed'))
    const killed = { ...context, signal: controller.signal, log: { ...context.log, waiting } }
    await expect(saveCluster(killed, SHOP)).rejects.toThrow()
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
  return { ...cluster, context, ec2, slow, killedSave, sweep, states, saves }
}

async function down(cluster: string): Promise<string> {
  const { kit, lines } = stepKit()
  const inputs = { 'cluster-name': cluster, timeout: 20, 'on-busy': 'fail', 'only-own': false }
  await runTeardown({ ...inputs, 'job-status': '' }, kit)
  return lines.join('\n')
}

test('the cluster runs again while its images are pending, which may take longer than the timeout', async () => {
  const { ec2, slow, states, lines, fleet, calls } = await original()
  ec2.shows = 'pending'
  const seen: unknown[] = []
  const run = slow(1, () => {
    if (seen.push([states(), runningOf(fleet).length, calls.get('DescribeParameters')]) === 3) ec2.shows = ''
  })
  expect(await saveCluster(run, AND_START)).toMatchObject({ images: [{ state: 'available' }] })
  expect(seen[0]).toEqual([['running'], 1, expect.anything()])
  expect(seen[2]).toEqual(seen[0])
  expect(lines).toContainEqual(expect.stringContaining('0 of 1 ready, 37% copied, 120 min'))
})

test('a role of an earlier release saves without the percentage, and is denied only once', async () => {
  const { ec2, slow, lines, failCall } = await original()
  ec2.shows = 'pending'
  let [denied, polls] = [0, 0]
  failCall('DescribeSnapshots', () => new AwsFault('UnauthorizedOperation', `denial ${++denied}`))
  const run = slow(1, () => ++polls === 3 && Object.assign(ec2, { shows: '' }))
  expect(await saveCluster(run, AND_START)).toMatchObject({ complete: true })
  expect(lines).toContainEqual(expect.stringContaining('0 of 1 ready, 120 min'))
  expect(denied).toBe(1)
})

test.each([
  ['running', AND_START],
  ['stopped', SHOP],
])(
  'after the time limit the cluster is %s, a sweep keeps the pending images, and the same command continues',
  async (state, request) => {
    const { ec2, slow, states, sweep, saves, world } = await original()
    ec2.shows = 'pending'
    expect(await saveCluster(slow(25), request).catch(describeError)).toMatch(/again to keep waiting/)
    const images = [...world.images.keys()]
    expect([states(), images.length, await saves()]).toMatchObject([[state], 1, [{ complete: false }]])
    expect((await sweep(200)).said).toContain('stays')
    await saveCluster(
      slow(0, () => Object.assign(ec2, { shows: '' })),
      request,
    )
    expect([[...world.images.keys()], await saves()]).toMatchObject([images, [{ complete: true }]])
  },
)

test('a pending save is not continued for a deletion if the cluster has run since', async () => {
  const { ec2, slow, saves } = await original()
  ec2.shows = 'pending'
  await expect(saveCluster(slow(25), AND_START)).rejects.toFailWith('timeout')
  // The id of a save has whole seconds.
  await systemClock.sleep(1000)
  await expect(saveCluster(slow(25), SHOP)).rejects.toFailWith('timeout')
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
  const { ec2, slow, world, saves } = await original()
  ec2.shows = 'pending'
  const run = slow(1, () => world.images.clear())
  await expect(saveCluster(run, AND_START)).rejects.toFailWith('save-failed', 'no longer lists')
  expect((await saves()).filter(({ complete }) => complete)).toEqual([])
})

test('the images of an unfinished save stay until the original answers again', async () => {
  const { context, killedSave, failCall, world } = await original()
  await killedSave()
  failCall('StartInstances', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  await expect(undoInterruptedSave(context)).rejects.toThrow()
  expect(world.images.size).toBe(1)
})

test('a protected image is refused before anything is deleted or announced', async () => {
  const { context, world, sweep, saves, failCall } = await original()
  await saveCluster(context, AND_START).then(() => undoInterruptedSave(context))
  const [image] = world.images.values()
  const baked = { 'rke2-action:base-image': 'ubuntu-24.04', 'rke2-action:rke2-version': 'v1.35.4+rke2r1' }
  const advice = `disable-image-deregistration-protection --image-id ${image.id}`
  image.protection = 'enabled-without-cooldown'
  const named = await sweep(0, ['shop'])
  expect(named).toEqual({
    said: expect.not.stringContaining('is deleted'),
    failed: expect.stringContaining(advice),
  })
  expect(await sweep(200)).toEqual({ said: expect.stringMatching(`stays: .*${advice}`), failed: '' })
  expect(await saves()).toMatchObject([{ complete: true }])

  const { ec2 } = context.aws
  await tagResources(ec2, [image.id], baked)
  expect((await sweep(200)).said).toMatch(new RegExp(`${image.id} \\(RKE2.* stays: .*${advice}`))

  image.protection = undefined
  failCall('DeregisterImage', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  expect((await sweep(200)).said).not.toContain('is deleted')
})

test('down names the unfinished save of the cluster, and a saved cluster of that name', async () => {
  const { context, killedSave, saves, failCall } = await original()
  await saveCluster(context, { ...AND_START, name: 'good' }).then(() => undoInterruptedSave(context))
  await killedSave()
  const unfinished = (await saves()).find(({ name }) => name === 'shop')
  const said = await down('pr-42')
  expect(said).toMatch(new RegExp(`${unfinished?.id} is incomplete.*delete-saved: shop`))
  expect(said).not.toContain('delete-saved: good')
  expect(await down('good')).toMatch(/good is a saved cluster.*delete-saved: good/)
  failCall('DescribeImages', () => new AwsFault('UnauthorizedOperation', 'not allowed'))
  expect(await down('good')).not.toContain('delete-saved')
})
