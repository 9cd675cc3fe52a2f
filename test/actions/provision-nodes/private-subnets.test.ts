import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { onlineInstances } from '../../../src/platform/aws/managed-nodes.ts'
import { makeSubnetsPrivate } from '../../phases/make-subnets-private.ts'
import { provisionError } from '../../phases/provision-error.ts'
import { tearDown } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const createCalls = (calls: ReadonlyMap<string, number>) =>
  [...calls.keys()].filter((call) => /^(Create|Run|Put|Authorize)/.test(call))

const WITH = { servers: 1, agents: 0, 'min-zones': 1, 'create-endpoints': true }

test('private subnets without egress are rejected by name, with what is missing, before anything is created', async () => {
  const { context, world, calls } = await fakeCluster({ agents: 0 })
  makeSubnetsPrivate(world)
  expect(await provisionError(context)).toFailWith(
    'network-unreachable',
    /(subnet-\w+,? ){3}.*ssm, ssmmessages/,
    'create-endpoints: true',
  )
  expect(createCalls(calls)).toEqual([])
})

test('a proxy that needs a login does not replace the endpoints for the SSM agent', async () => {
  const { context, world } = await fakeCluster({
    agents: 0,
    'node-proxy': 'http://ci:hunter2@proxy.corp:3128',
  })
  makeSubnetsPrivate(world)
  expect(await provisionError(context)).toFailWith(
    'network-unreachable',
    'create-endpoints: true',
    'needs a login',
  )
})

test('an internet gateway is no egress for a machine without a public address', async () => {
  const { context, world, calls } = await fakeCluster({ agents: 0 })
  const [gateway] = world.network.gateways.keys()
  makeSubnetsPrivate(world, gateway)
  expect(await provisionError(context)).toFailWith(
    'network-unreachable',
    'NAT gateway',
    '--map-public-ip-on-launch --subnet-id subnet-',
  )
  expect(createCalls(calls)).toEqual([])
})

test('behind a NAT gateway no endpoints are needed', async () => {
  const { context, world, calls } = await fakeCluster({ servers: 1, agents: 0 })
  makeSubnetsPrivate(world, 'nat-0123456789abcdef0')
  await runPhases([provisionNodes], context)
  expect(calls.has('DescribeVpcEndpoints')).toBe(false)
})

test('an ordinary VPC: its isolated subnets are left alone, and the log names those that are used', async () => {
  const { context, contextOf, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  const { subnets, routeTables } = world.network
  const [table] = [...routeTables.values()]
  const given = [...subnets.values()]
  // Their ids come first.
  const isolated = given.map((one, at) => ({
    ...one,
    id: `subnet-00000000${at}`,
    cidr: `172.31.${128 + 16 * at}.0/20`,
    publicAddresses: false,
    isDefault: false,
  }))
  for (const one of isolated) subnets.set(one.id, one)
  const associations = new Map(isolated.map(({ id }) => [`rtbassoc-${id}`, id]))
  const local = table?.routes.filter(({ gatewayId }) => gatewayId === 'local') ?? []
  if (table)
    routeTables.set('rtb-0isolated', {
      ...table,
      id: 'rtb-0isolated',
      main: false,
      associations,
      routes: local,
    })
  await runPhases([provisionNodes], context)
  const used = () => [...new Set([...world.instances.values()].map(({ subnetId }) => subnetId))]
  expect(given.map(({ id }) => id)).toEqual(expect.arrayContaining(used()))
  expect(lines.join('\n')).toMatch(
    /vpc-\w+ has 6 subnets: using the public subnets subnet-.* Set subnet-ids to choose others/,
  )
  // New private subnets don't move a cluster that exists.
  if (table)
    routeTables.set('rtb-0isolated', {
      ...table,
      id: 'rtb-0isolated',
      main: false,
      associations,
      routes: [{ destination: '0.0.0.0/0', gatewayId: 'nat-1' }],
    })
  await runPhases([provisionNodes], contextOf({ agents: 1 }))
  expect(given.map(({ id }) => id)).toEqual(expect.arrayContaining(used()))
})

test('endpoints of another network, behind a transit gateway, are only a warning', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  makeSubnetsPrivate(world)
  for (const table of world.network.routeTables.values())
    world.network.routeTables.set(table.id, {
      ...table,
      routes: [...table.routes, { destination: '10.0.0.0/8', gatewayId: 'tgw-0123456789abcdef0' }],
    })
  await runPhases([provisionNodes], context)
  expect(lines.join('\n')).toMatch(
    /They may reach endpoints in another network through tgw-0123456789abcdef0/,
  )
  expect(world.network.endpoints.size).toBe(0)
})

test('an internet-facing load balancer behind a NAT gateway is rejected', async () => {
  const { context, world, calls } = await fakeCluster({
    servers: 1,
    agents: 0,
    'load-balancer': 'internet-facing',
    'allowed-cidrs': ['203.0.113.0/24'],
  })
  makeSubnetsPrivate(world, 'nat-0123456789abcdef0')
  expect(await provisionError(context)).toFailWith('network-unreachable', 'internet-facing', /→ .*subnet-ids/)
  expect(createCalls(calls)).toEqual([])
})

test('create-endpoints creates exactly the endpoints that machines need to answer', async () => {
  const { context, contextOf, world, lines, calls } = await fakeCluster(WITH)
  makeSubnetsPrivate(world)
  const planned = await planCluster(context)
  expect(
    planned.resources
      .filter(({ kind }) => kind === 'VPC endpoint')
      .map(({ change, name }) => `${change} ${name}`),
  ).toEqual(['ssm', 'ssmmessages'].map((one) => `create com.amazonaws.eu-west-1.${one}`))
  await runPhases([provisionNodes], context)
  const endpoints = [...world.network.endpoints.values()]
  expect(endpoints.map(({ service, subnetIds, state }) => [service, subnetIds.length, state])).toEqual(
    ['ssm', 'ssmmessages'].map((one) => [`com.amazonaws.eu-west-1.${one}`, 3, 'available']),
  )
  expect(lines.join('\n')).toContain('VPC endpoints in subnet-')
  const [node] = (await context.nodes()).servers
  const isKnown = async () => (await onlineInstances(context.aws.ssm, [node?.instanceId ?? ''])).size === 1
  expect(await isKnown()).toBe(true)
  for (const endpoint of endpoints) {
    world.network.endpoints.delete(endpoint.id)
    expect(await isKnown()).toBe(false)
    world.network.endpoints.set(endpoint.id, endpoint)
  }
  const before = calls.get('CreateVpcEndpoint')
  await runPhases([provisionNodes], contextOf())
  expect(calls.get('CreateVpcEndpoint')).toBe(before)
  const { removed, residue } = await tearDown(context)
  expect(removed['VPC endpoints']).toHaveLength(2)
  expect(removed['security groups']).toContain('pr-42-endpoints')
  expect(Object.values(residue).flat()).toEqual([])
  expect(world.network.endpoints.size).toBe(0)
})

test('soon after a teardown, the next cluster waits until the private DNS names are free', async () => {
  const { context, world, lines } = await fakeCluster(WITH)
  makeSubnetsPrivate(world)
  const message = 'private-dns-enabled cannot be set because there is already a conflicting DNS domain for …'
  world.faults.inject({ name: 'refuse:CreateVpcEndpoint/InvalidParameter', count: 3, message })
  await runPhases([provisionNodes], context)
  expect(world.network.endpoints.size).toBe(2)
  expect(lines.join('\n')).toContain('conflicting DNS domain')
})

const BUCKET = { 'artifact-url': 'https://mirror.s3.eu-west-1.amazonaws.com/rke2' }

test('a mirror in S3 gets a gateway endpoint, whose routes are deleted with the cluster', async () => {
  const { context, world } = await fakeCluster({ ...WITH, ...BUCKET })
  makeSubnetsPrivate(world)
  await runPhases([provisionNodes], context)
  const routes = () => [...world.network.routeTables.values()].flatMap((table) => table.routes)
  expect(routes().map(({ destination }) => destination)).toEqual([
    '172.31.0.0/16',
    expect.stringMatching(/^pl-/),
  ])
  expect([...world.network.endpoints.values()].map(({ kind }) => kind)).toContain('Gateway')
  const { residue } = await tearDown(context)
  expect(Object.values(residue).flat()).toEqual([])
  expect(routes()).toHaveLength(1)
})

test('endpoints whose creation got no response are reused by the retry', async () => {
  const { context, world, calls } = await fakeCluster({ ...WITH, ...BUCKET })
  makeSubnetsPrivate(world)
  world.faults.inject({ name: 'lose-answer:CreateVpcEndpoint', count: 3 })
  await runPhases([provisionNodes], context)
  expect(world.faults.pending()).toEqual([])
  expect(calls.get('CreateVpcEndpoint')).toBeGreaterThan(3)
  const services = [...world.network.endpoints.values()].map(({ service }) => service.split('.').at(-1))
  expect(services).toHaveLength(3)
  expect(new Set(services)).toEqual(new Set(['s3', 'ssm', 'ssmmessages']))
})

test('without create-endpoints a mirror in S3 is reported as unreachable', async () => {
  const { context, contextOf, world } = await fakeCluster(WITH)
  makeSubnetsPrivate(world)
  await runPhases([provisionNodes], context)
  for (const id of world.network.endpoints.keys()) world.tags.delete(id)
  for (const group of world.securityGroups.values())
    world.securityGroups.set(group.id, {
      ...group,
      rules: group.rules.map((rule) => ({ ...rule, peer: { cidr: '0.0.0.0/0' } })),
    })
  expect(await provisionError(contextOf({ ...BUCKET, 'create-endpoints': false }))).toFailWith(
    'network-unreachable',
    /artifact-url: .*rtb-.*S3/,
    /→ .*create-endpoints/,
  )
})

test('a VPC without private DNS is reported with the command that fixes it', async () => {
  const { context, world, calls } = await fakeCluster(WITH)
  makeSubnetsPrivate(world)
  for (const vpc of world.network.vpcs.values())
    world.network.vpcs.set(vpc.id, { ...vpc, dnsHostnames: false })
  expect(await provisionError(context)).toFailWith('network-unreachable', '--enable-dns-hostnames')
  expect(createCalls(calls)).toEqual([])
})

test("endpoints of another cluster don't count as egress, nor do those whose security group blocks the nodes", async () => {
  const { context, contextOf, world, calls } = await fakeCluster(WITH)
  makeSubnetsPrivate(world)
  await runPhases([provisionNodes], contextOf({ 'cluster-name': 'other' }))
  const before = createCalls(calls).map((call) => calls.get(call))
  expect(await provisionError(context)).toFailWith('endpoint-unusable', /vpce-\w+ \(\S+ssm\) .*cluster other/)
  for (const id of world.network.endpoints.keys()) world.tags.delete(id)
  // Their security group allows the nodes of the other cluster only.
  expect(await provisionError(context)).toFailWith(
    'endpoint-unusable',
    /security groups .*ssm\).*172\.31\.0\.0\/20/,
  )
  const group = [...world.securityGroups.values()].find(({ name }) => name === 'other-endpoints')
  if (!group) throw new Error('no group')
  const rules = group.rules.map((rule) =>
    rule.direction === 'ingress' ? { ...rule, peer: { cidr: '172.31.0.0/16' } } : rule,
  )
  expect(createCalls(calls).map((call) => calls.get(call))).toEqual(before)
  world.securityGroups.set(group.id, { ...group, rules })
  await runPhases([provisionNodes], context)
})
