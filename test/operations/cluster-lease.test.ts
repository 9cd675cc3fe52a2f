import { expect, test } from '@jest/globals'
import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'
import { provisionNodes } from '../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../src/context/context.ts'
import { withLease } from '../../src/context/with-lease.ts'
import { tagKeys } from '../../src/decisions/state/tags.ts'
import { endJob } from '../../src/operations/end-job.ts'
import { startRecord, withClusterLease } from '../../src/operations/with-cluster-lease.ts'
import { cutPower } from '../../src/platform/aws/instance-power.ts'
import { runIdentity } from '../../src/platform/github/run-identity.ts'
import { fakeCluster } from '../simulator/fake-cluster.ts'
import { stepIo } from './step-io.ts'

/** A cluster that a step of `run` created, and the post step of a cancelled step of this run. */
async function cancelled(run: Context['run']) {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  const { aws, clock, log, signal } = context
  const lease = { cluster: 'pr-42', aws, clock, log, signal, run }
  await withLease(lease, { onBusy: 'fail', timeout: 20, idleSeconds: 600 }, () => provisionNodes.run(context))
  const { io, summaries } = stepIo()
  startRecord(context.spec, io)({ heldLease: true })
  await endJob({ ...io, log }, { ended: false })
  return { world, lines, summaries }
}

const stamped = ({ tags }: World) => [...tags.values()].filter((of) => tagKeys.cancelledAt in of)
const leases = ({ parameters }: World) => [...parameters.keys()].filter((name) => name.includes('/lease.'))

test('after a cancelled step the post step tags the cluster, reports it, and releases the lease', async () => {
  const { world, lines, summaries } = await cancelled(runIdentity(stepIo().io.env))
  expect(stamped(world)).not.toEqual([])
  expect(lines.join('\n')).toMatch(/warning .*The run was interrupted\. These resources of pr-42 exist/)
  expect([summaries.length, leases(world)]).toEqual([1, []])
})

test('after a step that was cancelled while waiting, another run’s cluster is not changed', async () => {
  const { world, lines, summaries } = await cancelled({ id: '501-1', repository: 'acme/shop' })
  expect(stamped(world)).toEqual([])
  expect(lines.join('\n')).not.toContain('run teardown')
  expect(lines.join('\n')).toMatch(/notice .*does not hold the lease on pr-42/)
  expect([summaries, leases(world)]).toEqual([[], ['/rke2-action/lease.pr-42/1']])
})

test.each([
  ['held until the post step', true, ['/rke2-action/lease.pr-42/1']],
  ['free without a post step', false, []],
])('after a step the cluster is %s', async (_, hasPostStep, expected) => {
  const { context, world } = await fakeCluster()
  await withClusterLease(context.spec, stepIo({}, { hasPostStep }).io, async () => {})
  expect(leases(world)).toEqual(expected)
})

test('a cluster on which another run has a drill is not touched, nor deleted afterwards', async () => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 1 })
  await provisionNodes.run(context)
  const { agents } = await context.nodes()
  await cutPower(context.aws.ec2, agents[0]?.instanceId ?? '')
  const by = 'https://github.example/acme/shop/actions/runs/7'
  let until = 40
  amend('drill-find', () => ({
    run: '1',
    holder: { by, process: '' },
    stopped: false,
    until: until++,
    now: 1,
  }))
  const { io, state } = stepIo()
  const work = async () => expect('called').toBe('not called')
  await expect(withClusterLease(context.spec, io, work)).rejects.toFailWith('cluster-busy', by, 'drills')
  expect((await context.nodes()).agents.map(({ state: power }) => power)).not.toContain('running')
  expect([...state.values()].join()).not.toContain('"heldLease":true')
})
