import { CreateTagsCommand, DeleteTagsCommand } from '@aws-sdk/client-ec2'
import {
  AddRoleToInstanceProfileCommand,
  CreateInstanceProfileCommand,
  CreateRoleCommand,
  GetInstanceProfileCommand,
} from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { acquireLease } from '../../../src/context/acquire-lease.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { withLease } from '../../../src/context/with-lease.ts'
import { idsOf } from '../../../src/decisions/state/nodes.ts'
import { sweepMarkdown } from '../../../src/features/sweep/sweep.ts'
import { sweep } from '../../../src/features/sweep/sweep-clusters.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { terminateInstances } from '../../../src/platform/aws/instances.ts'
import { findSecurityGroups } from '../../../src/platform/aws/security-groups.ts'
import type { Clock } from '../../../src/runtime/clock.ts'
import { addVolume, createdByKubernetes } from '../../phases/attachments.ts'
import { removalOf } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const HOUR = 3600_000

/** A sweep `later` milliseconds from now. */
const sweepOf = (
  context: Context,
  { later = 0, ...more }: { later?: number; dryRun?: boolean; timeout?: number } = {},
) =>
  sweep(removalOf(context, { clock: { ...context.clock, now: () => context.clock.now() + later }, ...more }))

const decisions = ({ clusters }: Awaited<ReturnType<typeof sweepOf>>) =>
  clusters.map(({ name, decision, removed }) => `${name} ${decision}${removed ? ', deleted' : ''}`)

test('deletes only expired clusters, a dry run none, and both report the owner', async () => {
  const { context, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  const over = contextOf({ 'cluster-name': 'over', ttl: 1 })
  await runPhases(clusterPhases, context)
  await runPhases(clusterPhases, { ...over, run: { id: '42-1', repository: 'acme/shop' } })
  const dry = await sweepOf(context, { later: HOUR, dryRun: true })
  expect(decisions(dry)).toEqual(['over remove', 'pr-42 keep'])
  expect((await over.nodes()).servers).toHaveLength(1)
  const swept = await sweepOf(context, { later: HOUR })
  expect(decisions(swept)).toEqual(['over remove, deleted', 'pr-42 keep'])
  expect(swept.failures).toEqual([])
  expect(swept.clusters[0]).toMatchObject({ run: '42-1', repository: 'acme/shop' })
  expect(swept.clusters[0]?.resourceNames['instances']).toHaveLength(2)
  // Prices of the local cloud: two t3.large for an hour at 0.12, and a load balancer at 0.03.
  expect(sweepMarkdown(swept, false)).toMatch(
    /\| over \| deleted \|.*acme\/shop https:\/\/github.com\/acme\/shop\/actions\/runs\/42\/attempts\/1 \| 0\.27 \| 2 instances, 1 load balancer, /,
  )
  expect((await over.nodes()).servers).toHaveLength(0)
  expect((await context.nodes()).servers).toHaveLength(1)
})

test('load balancers that Kubernetes created are deleted with the cluster, and reported', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  await createdByKubernetes(context.aws, world, 'pr-42')
  const swept = await sweepOf(context, { later: HOUR })
  expect([decisions(swept), swept.failures]).toEqual([['pr-42 remove, deleted'], []])
  expect(swept.clusters[0]?.resourceNames).toMatchObject({
    'load balancers': expect.arrayContaining(['a1', 'pr-42-rke2']),
    'classic load balancers': ['c1'],
  })
  expect(sweepMarkdown(swept, false)).toContain('2 load balancers, 1 classic load balancer, ')
  expect([world.loadBalancers.size, world.classicBalancers.size]).toEqual([0, 0])
})

test('leftovers without an expiry are marked first, and deleted by a later sweep', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases(clusterPhases, context)
  await terminateInstances(context.aws.ec2, idsOf((await context.nodes()).servers))
  await context.clock.sleep(HOUR, context.signal)
  for (const [id, { 'rke2-action:expires-at': _, ...tags }] of world.tags) world.tags.set(id, tags)
  expect(decisions(await sweepOf(context, { later: 100 * HOUR, dryRun: true }))).toEqual(['pr-42 mark'])
  const marked = await sweepOf(context)
  expect(decisions(marked)).toEqual(['pr-42 mark'])
  expect(sweepMarkdown(marked, false)).toContain('| marked |')
  expect(decisions(await sweepOf(context))).toEqual(['pr-42 keep'])
  // A resource that was created after the mark, so the cluster is in use.
  const [group] = await findSecurityGroups(context.aws.ec2, { cluster: 'pr-42' })
  const Resources = [group?.id ?? '']
  await context.aws.ec2.send(new DeleteTagsCommand({ Resources, Tags: [{ Key: 'rke2-action:marked-at' }] }))
  expect(decisions(await sweepOf(context, { later: HOUR }))).toEqual(['pr-42 mark'])
  expect(decisions(await sweepOf(context, { later: HOUR + 1000 }))).toEqual(['pr-42 keep'])
  expect(decisions(await sweepOf(context, { later: 2 * HOUR }))).toEqual(['pr-42 remove, deleted'])
})

test('a hold on any resource keeps the whole cluster until its date', async () => {
  const { lines, context, amend } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  const [group] = await findSecurityGroups(context.aws.ec2, { cluster: 'pr-42' })
  const hold = (Value: string) =>
    context.aws.ec2.send(
      new CreateTagsCommand({
        Resources: [group?.id ?? ''],
        Tags: [{ Key: 'rke2-action:hold-until', Value }],
      }),
    )
  const moved: string[] = []
  amend('move-expiry', ({ settings }) => void moved.push(settings['EXPIRES_AT']))
  const until = Date.now() + 5 * HOUR
  await hold(new Date(until).toISOString())
  expect(decisions(await sweepOf(context, { dryRun: true }))).toEqual(['pr-42 keep'])
  expect(moved).toEqual([])
  expect(decisions(await sweepOf(context, { later: 4 * HOUR }))).toEqual(['pr-42 keep'])
  // Otherwise its machine would have shut down long ago.
  expect(moved).toEqual([String(Math.ceil(until / 1000))])
  expect(lines.join('\n')).toContain('1 machine of pr-42 will shut down at')
  await hold('forever')
  expect(decisions(await sweepOf(context, { later: 999 * HOUR }))).toEqual(['pr-42 keep'])
  await hold(new Date(Date.now() + 5 * HOUR).toISOString())
  expect(decisions(await sweepOf(context, { later: 6 * HOUR }))).toEqual(['pr-42 remove, deleted'])
})

test('a cluster that can’t be deleted does not stop the others', async () => {
  const { context, contextOf, world } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  const other = contextOf({ 'cluster-name': 'other' })
  await runPhases(clusterPhases, other)
  await runPhases(clusterPhases, context)
  const [balancer] = [...world.loadBalancers.values()].filter(({ name }) => name === 'other-rke2')
  if (!balancer) throw new Error('there is no balancer')
  world.loadBalancers.set(balancer.arn, {
    ...balancer,
    attributes: { ...balancer.attributes, 'deletion_protection.enabled': 'true' },
  })
  const swept = await sweepOf(context, { later: HOUR, timeout: 3 })
  expect(decisions(swept)).toEqual(['other remove', 'pr-42 remove, deleted'])
  expect(swept.failures).toHaveLength(1)
})

test.each<[string, string, string[]]>([
  ['could hide a hold keeps the cluster', 'DescribeLoadBalancers', ['running']],
  ['could not have a hold does not', 'DescribeActivations', []],
])('a failed search is reported; one that %s', async (_, operation, alive) => {
  const { context, world, failCall } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  failCall(operation, () => new AwsFault('AccessDenied', `not authorized to ${operation}`))
  const { failures } = await sweepOf(context, { later: HOUR })
  expect(failures.map(String).join('\n')).toMatch(/could not list the .*: not authorized to Describe/)
  const states = [...world.instances.values()].map(({ state }) => state)
  expect(states.filter((state) => state !== 'terminated')).toEqual(alive)
})

test('an expired cluster that a run is working on is kept', async () => {
  const { context, lines } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  const { aws, clock, log, signal } = context
  const other = { cluster: 'pr-42', aws, log, signal, run: { id: '42-1', repository: 'acme/shop' } }
  const options = { onBusy: 'fail', timeout: 20, idleSeconds: 9000 } as const
  // The lease needs the same clock as the sweep.
  const then: Clock = { ...clock, now: () => clock.now() + 60_000 }
  await withLease({ ...other, clock: then }, options, async () => {
    const { clusters, failures } = await sweepOf(context, { later: 60_000 })
    expect([clusters.map(({ decision, removed }) => [decision, removed]), failures]).toEqual([
      [['keep', false]],
      [],
    ])
  })
  expect(lines.join('\n')).toMatch(
    /pr-42 stays: pr-42 is in use by another run: .*runs\/42\/attempts\/1 has been working on it/,
  )
  expect(lines.join('\n')).not.toContain('pr-42 is deleted')
  expect(decisions(await sweepOf(context, { later: 60_000 }))).toEqual(['pr-42 remove, deleted'])
  expect(lines.join('\n')).toContain('pr-42 is deleted')
})

test('without permission to read prices a sweep works, and the cost is unknown', async () => {
  const { context, failCall } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  failCall(
    'GetProducts',
    () => new AwsFault('AccessDeniedException', 'User: x is not authorized to perform this'),
  )
  const swept = await sweepOf(context, { later: HOUR })
  expect(sweepMarkdown(swept, false)).toContain(
    '| unknown: the role of this run may not read AWS’s price list',
  )
  expect(swept.clusters[0]?.removed).toBe(true)
})

test('CSI volumes without a cluster tag are reported once for all clusters of a sweep', async () => {
  const { context, contextOf, world, lines } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  for (const one of [context, contextOf({ 'cluster-name': 'other' })]) {
    await runPhases(clusterPhases, one)
    await terminateInstances(one.aws.ec2, [...world.instances.keys()])
  }
  addVolume(world, 'vol-0ddddddddddddddd1', { 'ebs.csi.aws.com/cluster': 'true' })
  expect(decisions(await sweepOf(context, { later: HOUR }))).toEqual([
    'other remove, deleted',
    'pr-42 remove, deleted',
  ])
  expect(lines.filter((line) => line.includes('vol-0ddddddddddddddd1. Created by'))).toHaveLength(1)
})

test('a cluster whose machines are terminated is reported with their cost, never with zero', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0, ttl: 1 })
  await runPhases(clusterPhases, context)
  const launchedAt = Date.now() - 10 * HOUR
  for (const [id, one] of world.instances) world.instances.set(id, { ...one, launchedAt })
  for (const [arn, one] of world.loadBalancers)
    world.loadBalancers.set(arn, { ...one, createdAt: launchedAt })
  await terminateInstances(context.aws.ec2, [...world.instances.keys()])
  const dryRun = { later: 10 * HOUR, dryRun: true }
  // Prices of the local cloud: a t3.large at 0.12 for ten hours, and a load balancer at 0.03 for twenty.
  expect(sweepMarkdown(await sweepOf(context, dryRun), true)).toContain('| 1.80 |')
  for (const id of world.instances.keys()) world.instances.delete(id)
  const withoutMachines = await sweepOf(context, dryRun)
  expect(sweepMarkdown(withoutMachines, true)).toContain(
    '| 0.60 excluding machines: AWS no longer shows them |',
  )
  expect(lines.at(-1)).toMatch(/cost so far, in USD: 0.60 excluding machines: AWS no longer shows them$/)
  world.loadBalancers.clear()
  expect(sweepMarkdown(await sweepOf(context, dryRun), true)).toContain(
    '| unknown: AWS no longer shows them |',
  )
})

test('leases of killed runs are deleted once nothing else exists and all have expired', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  const { aws, clock, log, signal } = context
  const own = { cluster: 'pr-42', aws, clock, log, signal, run: { id: '42-1', repository: 'acme/shop' } }
  await acquireLease(own, { onBusy: 'fail', timeout: 20 })
  expect([...world.parameters.keys()]).toEqual(['/rke2-action/lease.pr-42/1'])
  expect(await sweepOf(context, { later: 60_000 })).toEqual({
    clusters: [],
    leases: [],
    images: [],
    roles: [],
    doubtful: [],
    failures: [],
  })
  const dry = await sweepOf(context, { later: HOUR, dryRun: true })
  expect([dry.leases, world.parameters.size]).toEqual([['pr-42'], 1])
  const swept = await sweepOf(context, { later: HOUR })
  expect([swept.leases, swept.failures, world.parameters.size]).toEqual([['pr-42'], [], 0])
  expect(sweepMarkdown(swept, false)).toContain('Only expired leases remain, which cost nothing: pr-42')
})

test('an expired lease is kept after a failed search', async () => {
  const { context, world, failCall } = await fakeCluster({ servers: 1, agents: 0 })
  const { aws, clock, log, signal, run } = context
  await acquireLease({ cluster: 'pr-42', aws, clock, log, signal, run }, { onBusy: 'fail', timeout: 20 })
  failCall('DescribeActivations', () => new AwsFault('AccessDenied', 'not authorized'))
  expect((await sweepOf(context, { later: HOUR })).leases).toEqual([])
  expect(world.parameters.size).toBe(1)
})

test('a sweep whose credentials are rejected reports that once', async () => {
  const { context } = await fakeCluster()
  process.env['AWS_SECRET_ACCESS_KEY'] = 'wrong'
  await expect(sweepOf(context)).rejects.toFailWith('listing-failed', 'instances')
})

test('a sweep of a region without clusters says so', async () => {
  const { context, lines } = await fakeCluster()
  await sweepOf(context)
  expect(lines.join('\n')).toContain('no clusters were found in eu-west-1')
})

test('an expired instance profile without a cluster is deleted, but not in a dry run', async () => {
  const { context } = await fakeCluster()
  const Tags = Object.entries({ cluster: 'gone', 'expires-at': '2020-01-01T00:00:00Z' }).map(
    ([key, Value]) => ({ Key: `rke2-action:${key}`, Value }),
  )
  await context.aws.iam.send(
    new CreateInstanceProfileCommand({ InstanceProfileName: 'stray', Path: '/rke2-action/', Tags }),
  )
  const found = []
  for (const dryRun of [true, false, true])
    found.push((await sweepOf(context, { later: HOUR, dryRun })).roles.length)
  expect(found).toEqual([1, 1, 0])
})

test('a dry run leaves the role in an expired instance profile', async () => {
  const { context } = await fakeCluster()
  const { iam } = context.aws
  const [InstanceProfileName, RoleName, Path] = ['stray', 'mine', '/rke2-action/']
  const Tags = Object.entries({ cluster: 'gone', 'expires-at': '2020-01-01T00:00:00Z' }).map(
    ([key, Value]) => ({ Key: `rke2-action:${key}`, Value }),
  )
  const AssumeRolePolicyDocument = JSON.stringify({
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', Principal: { Service: 'ec2.amazonaws.com' }, Action: 'sts:AssumeRole' }],
  })
  await iam.send(new CreateRoleCommand({ RoleName, Path, AssumeRolePolicyDocument }))
  await iam.send(new CreateInstanceProfileCommand({ InstanceProfileName, Path, Tags }))
  await iam.send(new AddRoleToInstanceProfileCommand({ InstanceProfileName, RoleName }))
  expect((await sweepOf(context, { later: HOUR, dryRun: true })).roles).toHaveLength(1)
  const { InstanceProfile } = await iam.send(new GetInstanceProfileCommand({ InstanceProfileName }))
  expect(InstanceProfile?.Roles).toMatchObject([{ RoleName }])
})
