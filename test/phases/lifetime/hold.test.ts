import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { World } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { findAll, tagFound } from '../../../src/actions/teardown/find-resources.ts'
import { teardown } from '../../../src/actions/teardown/teardown.ts'
import { teardownUnlessKept } from '../../../src/actions/teardown/teardown-unless-kept.ts'
import type { Context } from '../../../src/context/context.ts'
import { runSteps } from '../../../src/context/phase.ts'
import { NEVER } from '../../../src/decisions/state/expiry.ts'
import { timeTag } from '../../../src/decisions/state/tags.ts'
import { reportRunningCluster } from '../../../src/operations/delete-with-job.ts'
import { holdOnFailure } from '../../../src/phases/lifetime/hold.ts'
import { terminateInstances } from '../../../src/platform/aws/instances.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { failing } from '../../simulator/nodes/script.ts'
import { removalOf } from '../removal.ts'

const withHold = (context, work) => runSteps([work, ...holdOnFailure(context)])
const fails = () => Promise.reject(new Error('the work failed'))

/** The different expiries in the cluster's tags. Listeners don't count: they are deleted with their load balancer. */
const times = ({ tags }: World) => [
  ...new Set(
    [...tags]
      .filter(([id]) => !id.includes(':listener/'))
      .flatMap(([, { 'rke2-action:expires-at': time }]) => (time ? [time] : [])),
  ),
]

async function provisioned(more: Record<string, unknown>) {
  const setUp = await fakeCluster({ servers: 1, agents: 1, ttl: 60, ...more })
  const moved: string[] = []
  setUp.amend('move-expiry', ({ machine }) => void moved.push(machine.instanceId))
  await provisionNodes.run(setUp.context)
  return { ...setUp, moved }
}

test('hold-on-failure moves every tag and every timer, and prints how to connect to the machines', async () => {
  const { context, world, lines, moved } = await provisioned({ 'hold-on-failure': 7200 })
  const wanted = Date.now() + 7200_000
  await expect(withHold(context, fails)).rejects.toThrow('the work failed')
  const [until = '', ...others] = times(world)
  expect(others).toEqual([])
  expect(Date.parse(until)).toBeGreaterThanOrEqual(wanted)
  const ids = [...world.instances.keys()]
  expect(new Set(moved)).toEqual(new Set(ids))
  for (const id of ids)
    expect(lines.join('\n')).toContain(`aws ssm start-session --target ${id} --region eu-west-1  # pr-42-`)
  expect(lines.join('\n')).toContain(`pr-42 is kept until ${until}`)
})

test.each<[string, Record<string, unknown>, (context: Context) => Context]>([
  ['without hold-on-failure', {}, (context) => context],
  ['cancelled', { 'hold-on-failure': 7200 }, (context) => ({ ...context, signal: AbortSignal.abort() })],
])('a failure %s moves no expiry', async (_, settings, as) => {
  const { context, world, moved } = await provisioned(settings)
  const before = times(world)
  await expect(withHold(as(context), fails)).rejects.toThrow('the work failed')
  expect([times(world), moved]).toEqual([before, []])
})

test('a later expiry is kept', async () => {
  const { context, world, lines, moved } = await provisioned({ ttl: 9000, 'hold-on-failure': 7200 })
  const before = times(world)
  await expect(withHold(context, fails)).rejects.toThrow('the work failed')
  expect([times(world), moved]).toEqual([before, []])
  expect(lines.join('\n')).toContain('aws ssm start-session --target i-')
})

test('a machine that does not answer is reported, and does not stop the others', async () => {
  const { context, lines, scripts } = await provisioned({ 'hold-on-failure': 7200 })
  scripts['move-expiry'] = failing('no space left on device')
  await expect(withHold(context, fails)).rejects.toThrow('the work failed')
  expect(lines.join('\n')).toContain(
    'pr-42-server-1, pr-42-agent-1 did not respond, and will shut down at the previous expiry',
  )
})

test('after a cancel all existing resources get one expiry, and are reported', async () => {
  const { context, world, lines } = await provisioned({})
  const [until = ''] = times(world)
  const [group] = [...world.securityGroups.values()].filter(({ name }) => name === 'pr-42-nodes')
  world.tags.set(group?.id ?? '', {
    ...world.tags.get(group?.id ?? ''),
    'rke2-action:expires-at': timeTag(Date.now() - 1000),
  })
  const summaries: string[] = []
  await reportRunningCluster(
    context,
    { summary: async (text) => void summaries.push(text) },
    'was interrupted',
  )
  expect(times(world)).toEqual([until])
  expect(lines.join('\n')).toContain(
    `exist and cost money until ${until}: 2 instances, 1 load balancer, 2 target groups`,
  )
  expect(summaries).toHaveLength(1)
})

test('after a cancel without resources there is no warning', async () => {
  const { context, lines } = await fakeCluster()
  await reportRunningCluster(
    context,
    { summary: () => Promise.reject(new Error('no summary')) },
    'was interrupted',
  )
  expect(lines.join('\n')).toMatch(/info .*pr-42 has no resources/)
})

test('a failure before anything exists holds nothing', async () => {
  const { context, lines } = await fakeCluster({ 'hold-on-failure': 7200 })
  await expect(withHold(context, fails)).rejects.toThrow('the work failed')
  expect(lines).toEqual([])
})

test('after a failure, a protected cluster is reported without advice to delete it', async () => {
  const { context, lines } = await provisioned({})
  await tagFound(context.aws, await findAll(context.aws, { cluster: 'pr-42' }), {
    'rke2-action:expires-at': timeTag(NEVER),
  })
  await reportRunningCluster(context, { summary: () => Promise.reject(new Error('no summary')) }, 'failed')
  expect(lines.at(-1)).toMatch(/^warning .*pr-42 is protected, so its resources are kept: 2 instances/)
})

test('after a failure, resources that are free of charge are no warning', async () => {
  const { context, lines, world } = await provisioned({ balancer: 'none' })
  await terminateInstances(context.aws.ec2, [...world.instances.keys()])
  await context.clock.sleep(5000)
  await reportRunningCluster(context, { summary: () => Promise.reject(new Error('no summary')) }, 'failed')
  expect(lines.at(-1)).toMatch(/^notice .*These resources of pr-42 exist, free of charge: .*security group/)
})

test('a hold stops this run’s own teardown, and no other', async () => {
  const { context, lines } = await provisioned({ 'hold-on-failure': 7200 })
  const as = (id: string) => removalOf(context, { onlyOwn: false, run: { id, repository: 'acme/shop' } })
  await expect(withHold({ ...context, run: as('42-1').run }, fails)).rejects.toThrow('the work failed')
  const kept = await teardownUnlessKept(as('42-1'))
  expect(kept.residue['instances']).toHaveLength(2)
  expect(lines.join('\n')).toMatch(
    /notice .*pr-42 stays: hold-on-failure of this run keeps it until 20.*Costs continue for \d instances? until .* at 20/,
  )
  const { residue } = await teardownUnlessKept(as('42-2'))
  expect(residue['instances']).toEqual([])
})

test('a hold lasts as long as hold-on-failure says, not as long as the cluster’s ttl', async () => {
  const { context, lines } = await provisioned({ ttl: 7200, 'hold-on-failure': 3600 })
  const run = { id: '42-1', repository: 'acme/shop' }
  await expect(withHold({ ...context, run }, fails)).rejects.toThrow('the work failed')

  const clock = { ...context.clock, now: () => Date.now() + 3700_000 }
  const late = removalOf(context, { clock, onlyOwn: false, run })
  expect((await teardownUnlessKept(late)).residue['instances']).toEqual([])
  expect(lines.join('\n')).not.toContain('hold-on-failure of this run keeps it')
})

test.each([
  ['of the same run', '42-1', 0],
  ['of another run', '43-1', 2],
])('after a later step %s that succeeds (%s), %s of two held machines are left', async (_, id, left) => {
  const { context } = await provisioned({ 'hold-on-failure': 7200 })
  const runOf = (id: string) => ({ id, repository: 'acme/shop' })
  await expect(withHold({ ...context, run: runOf('42-1') }, fails)).rejects.toThrow('the work failed')
  await withHold({ ...context, run: runOf(id) }, async () => {})
  const own = removalOf(context, { onlyOwn: false })
  const { residue } = await teardownUnlessKept({ ...own, run: runOf('42-1') })
  expect(residue['instances']).toHaveLength(left)
})

test('a success without an earlier hold changes no tags', async () => {
  const { context, calls } = await provisioned({ 'hold-on-failure': 7200 })
  calls.clear()
  await withHold(context, async () => {})
  expect([...calls.keys()].filter((name) => !name.includes('Describe'))).toEqual([])
})

test('a failed search for a hold is reported, and does not stop the deletion of machines', async () => {
  const { context, world, lines, failCall } = await provisioned({ 'hold-on-failure': 7200 })
  const as = (id: string) => removalOf(context, { onlyOwn: false, run: { id, repository: 'acme/shop' } })
  await expect(withHold({ ...context, run: as('42-1').run }, fails)).rejects.toThrow('the work failed')
  failCall(
    'DescribeActivations',
    () => new AwsFault('AccessDeniedException', 'not authorized to DescribeActivations'),
  )
  expect((await teardownUnlessKept(as('42-1'))).residue['instances']).toHaveLength(2)
  expect(lines.join('\n')).toMatch(/notice .*pr-42 stays: hold-on-failure/)
  await expect(teardownUnlessKept(as('42-2'))).rejects.toThrow()
  const states = [...world.instances.values()].map(({ state }) => state)
  expect(states.filter((state) => state !== 'terminated')).toEqual([])
})

test.each([
  ['none', false],
  ['acme/shop', true],
])('a teardown by a run of repository %s checks for a hold first: %s', async (repository, looks) => {
  const { context, calls } = await fakeCluster()
  const own = removalOf(context, { onlyOwn: false })
  const callsOf = async (work: Promise<unknown>) => {
    calls.clear()
    await work
    return [...calls.values()].reduce((all, one) => all + one, 0)
  }
  const bare = await callsOf(teardown(own))
  const asked = await callsOf(teardownUnlessKept({ ...own, run: { id: '42-1', repository } }))
  expect(asked > bare).toBe(looks)
})

test('the ttl of an expired cluster restarts with the next run', async () => {
  const { nextRun, world, lines, moved } = await provisioned({})
  for (const [id, tags] of world.tags)
    if (tags['rke2-action:expires-at'])
      world.tags.set(id, { ...tags, 'rke2-action:expires-at': '2026-01-01T00:00:00Z' })
  const wanted = Date.now() + 5000 * 1000
  await provisionNodes.run(await nextRun({ ttl: 5000 }))
  const [until = '', ...others] = times(world)
  expect(others).toEqual([])
  expect(Date.parse(until)).toBeGreaterThanOrEqual(wanted)
  expect(moved).toHaveLength(2)
  expect(lines.join('\n')).toContain(
    `pr-42 expired at 2026-01-01T00:00:00Z. With the new ttl, it expires at ${until}`,
  )
})
