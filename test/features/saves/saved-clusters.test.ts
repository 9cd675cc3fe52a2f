import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { cluster as rootAction } from '../../../src/actions/cluster/definition.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { names } from '../../../src/decisions/state/names.ts'
import { listSaves } from '../../../src/features/list/list.ts'
import { sweepImages } from '../../../src/features/machine-images/sweep-images.ts'
import { resumeOriginal } from '../../../src/features/saves/resume-original.ts'
import { saveCluster } from '../../../src/features/saves/save-cluster.ts'
import { upPlanner } from '../../../src/operations/plan-start.ts'
import { runStart } from '../../../src/operations/run-start.ts'
import { readSecret } from '../../../src/platform/aws/parameters.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { copyFaults, settingsForCopies } from '../../../src/settings/resolve/copy-settings.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { runningOf } from '../../simulator/nodes/machine.ts'

const SHOP = { name: 'shop', lifetime: 86_400 }
const COPY = { 'cluster-name': 'copy', from: 'shop' }

const up = async (context: Context) =>
  runStart(context, await upPlanner.plan(context, {}, { chosen: {}, names: [] }))
const nodesOf = async (context: Context) => Object.values(await context.nodes()).flat()
const later = (context: Context, hours: number) => ({
  ...context,
  clock: { ...context.clock, now: () => Date.now() + hours * 3_600_000 },
})

async function original(settings: Record<string, unknown> = {}) {
  const cluster = await fakeCluster()
  await up(await cluster.nextRun({ servers: 1, agents: 1, balancer: 'none', ...settings }))
  return { ...cluster, context: await cluster.nextRun() }
}

test('a copy has the names, addresses and token of its original, stays with its save, and needs it no more once it runs', async () => {
  const { context, nextRun, world } = await original()
  const first = await saveCluster(context, SHOP)
  await resumeOriginal(context, first)
  await expect(nextRun({ ...COPY, from: 'shpo' })).rejects.toFailWith('save-missing', 'shpo')
  // The load balancer would get the first address of each subnet, which the machines need.
  await provisionNodes.run(await nextRun({ ...COPY, balancer: 'nlb' }))
  await resumeOriginal(context, await saveCluster(later(context, 1), SHOP))
  const copy = await nextRun({ 'cluster-name': 'copy' })
  expect(copy.copy?.id).toBe(first.id)
  await up(copy)
  const same = (await nodesOf(context)).map(({ name, privateIp, zone }) => ({ name, privateIp, zone }))
  expect(await nodesOf(copy)).toMatchObject(same)
  const { ssm } = context.aws
  expect(await readSecret(ssm, names.token('copy'))).toBe(await readSecret(ssm, names.token('pr-42')))
  expect(await listSaves(context)).toMatchObject([
    { status: 'replaced' },
    { status: 'ready', servers: 1, agents: 1, gib: 60, usdPerMonth: expect.closeTo(3, 0) },
  ])

  const sweepAfter = async (hours: number) =>
    (await sweepImages({ ...later(context, hours), timeout: 20, dryRun: false }, [])).map(
      ({ removed }) => removed,
    )
  expect([await sweepAfter(1.5), await sweepAfter(3), await sweepAfter(26)]).toEqual([
    [false, false],
    [true, false],
    [true],
  ])
  expect(listExistingResources(world).filter(({ tags }) => tags['rke2-action:saved'])).toEqual([])
  await up(await nextRun({ ...COPY, agents: 2 }))
  expect((await nodesOf(copy)).at(-1)?.name).toBe('pr-42-agent-2')
})

test('a failed save is put back; an interrupted one is put back by up, or finished by save', async () => {
  const { context, fleet, world, lines } = await original()
  const expectAsBefore = async () => {
    const nodes = await nodesOf(context)
    expect(nodes.filter(({ state, saving }) => state !== 'running' || saving)).toEqual([])
    expect([runningOf(fleet).length, world.snapshots.size, await listSaves(context)]).toEqual([2, 0, []])
  }
  const interrupt = async () => {
    const controller = new AbortController()
    const waiting = (what: string) => what === 'snapshots' && controller.abort(new Error('cancelled'))
    const cancelled = { ...context, signal: controller.signal, log: { ...context.log, waiting } }
    // So that the images are still without snapshots on a busy machine.
    Object.assign(world, { speed: 15 })
    await expect(saveCluster(cancelled, SHOP)).rejects.toThrow('cancelled')
    Object.assign(world, { speed: 200 })
    expect(await listSaves(context)).toMatchObject([{ status: 'incomplete' }])
  }
  world.faults.inject({ name: 'image-fails', count: 1 })
  await expect(saveCluster(context, SHOP)).rejects.toFailWith('save-failed', 'create the image')
  await expectAsBefore()
  await interrupt()
  await up(context)
  await expectAsBefore()
  await interrupt()
  await saveCluster(context, SHOP)
  expect(lines).toContainEqual(expect.stringContaining('resuming the interrupted save'))
  expect(await listSaves(context)).toMatchObject([{ status: 'ready' }])
})

test('all that can’t be copied is named before anything is stopped', async () => {
  const { context, fleet, amend, nextRun } = await original({ 'agent-capacity-type': 'spot' })
  amend('find-belongings', () => ({ ebsVolumes: ['pvc-1'], balancers: ['shop/web'] }))
  const refusal = (spec: object) =>
    saveCluster({ ...context, spec: { ...context.spec, ...spec } }, SHOP).catch(describeError)
  expect(await refusal({})).toMatch(/pr-42-agent-1: .*spot.*\n.*pvc-1: EBS.*\n.*shop\/web: load balancers/)
  expect(await refusal({ cloudProvider: 'aws', storage: 'ebs' })).toMatch(
    /cloud-provider: aws.*\n.*storage: ebs/,
  )
  expect(await refusal({ machines: 'own' })).toContain('your own machines')
  const foreign = await nextRun({ 'cluster-name': 'by-terraform' })
  expect(await saveCluster(foreign, SHOP).catch(describeError)).toContain(
    'Only clusters created by rke2-action',
  )
  expect(runningOf(fleet).length).toBe(2)
})

test('a copy inherits neither the network nor the bucket of its original, and refuses what its disks contradict', () => {
  const kept = {
    servers: 1,
    'load-balancer': 'internet-facing',
    'vpc-id': 'vpc-01234567',
    'backup-to': 's3://acme',
    'rke2-config': { 'etcd-s3': true, debug: true },
  }
  const own = { from: 'shop', 'vpc-cidr': '172.31.0.0/16' }
  const settings = settingsForCopies(kept, own)
  expect(settings).toEqual({
    ...own,
    servers: 1,
    'create-vpc': true,
    'rke2-config': { debug: true },
    'rke2-server-config': {},
    'rke2-agent-config': {},
  })
  const source = { name: 'shop', settings: JSON.stringify(settings), rke2Version: 'v1.35.4+rke2r1' }
  const wrong = { servers: 3, 'load-balancer': 'internet-facing', 'rke2-version': 'v1.36' }
  expect(
    copyFaults({ ...wrong, from: 'shop', ttl: 60, hubble: true }, source).map(({ input }) => input),
  ).toEqual(Object.keys(wrong))
})

test('from with the name of the original is refused, and teardown: always does not delete that', async () => {
  const { context } = await original({ agents: 0 })
  const inputs = () =>
    parseInputs(rootAction.inputs, { 'cluster-name': 'pr-42', from: 'shop', teardown: 'always' })
  const { io } = stepIo()
  await expect(rootAction.run(inputs(), io)).rejects.toFailWith('cluster-exists', 'copy of shop')
  await rootAction.post?.(io, { inputs, ended: true, jobStatus: 'failure' })
  expect(await nodesOf(context)).toMatchObject([{ state: 'running' }])
})
