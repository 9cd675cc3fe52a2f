import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { listClusters } from '../../../src/features/list/list-clusters.ts'
import { listLines, listOutput, listsOf } from '../../../src/features/list/tables.ts'
import { inviteWith } from '../../../src/features/own-machines/invite-machines.ts'
import { clusterPhases } from '../../../src/operations/run-start.ts'
import { terminateInstances } from '../../../src/platform/aws/instances.ts'
import { storeSettings } from '../../../src/settings/store-settings.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const HOUR = 3_600_000

test('shows size, version, age, end, cost and run of each cluster', async () => {
  const { context, contextOf, amend } = await fakeCluster({ servers: 1, agents: 2 })
  expect(await listClusters(context)).toEqual([])
  const shop = contextOf({ 'cluster-name': 'shop', servers: 1, agents: 0, ttl: 3600 })
  await runPhases(clusterPhases, context)
  await runPhases(clusterPhases, { ...shop, run: { id: '42-1', repository: 'acme/shop' } })
  // Upgraded by hand: its tags still have the version that it was installed with.
  const [upgraded] = (await context.nodes()).servers
  amend('find-applied', ({ machine }) => ({
    versions: machine.instanceId === upgraded?.instanceId ? ['v1.36.3+rke2r1'] : [],
  }))
  const later = Date.now() + 2 * HOUR
  const found = await listClusters({ ...context, clock: { ...context.clock, now: () => later } })
  expect(listsOf(found, [], later).flatMap(listLines)).toEqual([
    expect.stringMatching(/^NAME +TOPOLOGY +SERVERS +AGENTS +STATUS +RKE2 +AGE +EXPIRES +USD +CREATED BY$/),
    expect.stringMatching(
      /^pr-42 +cloud +1 +2 +running +v1\.36\.3\+rke2r1 +(2 h|1\d\d min) +in (2 h|1\d\d min) +0\.78 +\S+@\S+$/,
    ),
    expect.stringMatching(
      /^shop +cloud +1 +0 +running +v1\.35\.4\+rke2r1 +\S+ \S+ +expired +0\.30 +https:\/\/github\.com\/acme\/shop\/actions\/runs\/42\/attempts\/1$/,
    ),
  ])
  expect(listOutput(found, 'eu-west-1')[1]).toMatchObject({
    name: 'shop',
    usd: '0.30',
    repository: 'acme/shop',
  })
})

test('a cluster whose machines have shut down is still there; a role that only verifies sees machines', async () => {
  const { context, failCall } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases(clusterPhases, context)
  failCall('DescribeParameters', () => new AwsFault('AccessDeniedException', 'not authorized'))
  expect(await listClusters(context)).toMatchObject([{ servers: 1, createdAt: Number.NaN }])
  const { servers } = await context.nodes()
  await terminateInstances(
    context.aws.ec2,
    servers.map(({ instanceId }) => instanceId),
  )
  expect(await listClusters(context)).toMatchObject([{ name: 'pr-42', servers: 0 }])
})

test('a cluster of own machines is found without EC2', async () => {
  const cluster = await fakeCluster()
  const context = await cluster.nextRun({ topology: 'edge', servers: 1, agents: 0 })
  await runPhases([inviteWith({})], context)
  await storeSettings(context)
  await cluster.join('hv-1', 'server')
  expect(await listClusters(context)).toMatchObject([{ name: 'pr-42', topology: 'edge' }])
})

test('own machines without stored settings, a mesh or a load balancer have the topology that a run finds', async () => {
  const cluster = await fakeCluster({ machines: 'own', servers: 1, agents: 0 })
  await runPhases([inviteWith({})], cluster.context)
  await cluster.join('hv-1', 'server')
  await runPhases(clusterPhases, cluster.context)
  expect((await cluster.nextRun()).spec.topology).toBe('cloud')
  expect(await listClusters(cluster.context)).toMatchObject([{ servers: 1, topology: 'cloud' }])
})

test('a cluster whose servers don’t answer is named', async () => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases(clusterPhases, context)
  amend('find-applied', () => ({ expiresAt: 'unreadable' }))
  const warnings = []
  await listClusters({ ...context, log: { ...context.log, warning: (text) => warnings.push(text) } })
  expect(warnings).toEqual([expect.stringMatching(/^pr-42: no server answered/)])
})
