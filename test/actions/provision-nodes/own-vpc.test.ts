import { CreateSecurityGroupCommand, RunInstancesCommand } from '@aws-sdk/client-ec2'
import { CreateLoadBalancerCommand } from '@aws-sdk/client-elastic-load-balancing-v2'
import { expect, test } from '@jest/globals'
import { AwsFault, type Handlers } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { World } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { chooseMachines } from '../../../src/actions/provision-nodes/choose-machines.ts'
import { ensureNetwork } from '../../../src/actions/provision-nodes/ensure-network.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { sweep } from '../../../src/features/sweep/sweep-clusters.ts'
import { deleteLoadBalancer } from '../../../src/platform/balancer/network-balancer.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { provisionError } from '../../phases/provision-error.ts'
import { removalOf, tearDown } from '../../phases/removal.ts'
import { aroundHandlers } from '../../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const OWN = { 'create-vpc': true }

/** The number of resources of each kind, without the default VPC and its resources. */
const ownResources = ({ network: { vpcs, subnets, gateways, routeTables } }: World) => ({
  vpcs: vpcs.size - 1,
  subnets: subnets.size - 3,
  gateways: gateways.size - 1,
  // A VPC brings its main table.
  tables: [...routeTables.values()].filter(({ main }) => !main).length,
})
const NOTHING = { vpcs: 0, subnets: 0, gateways: 0, tables: 0 }
const ALL = { vpcs: 1, subnets: 3, gateways: 1, tables: 1 }

test('creates machines in the cluster’s own VPC, in three zones, and deletes all of it', async () => {
  const { context, nextRun, world, calls } = await fakeCluster({ ...OWN, agents: 0 })
  await runPhases([provisionNodes], context)
  expect(ownResources(world)).toEqual(ALL)
  const { servers } = await context.nodes()
  expect(servers.every(({ privateIp }) => privateIp.startsWith('10.40.'))).toBe(true)
  expect(new Set(servers.map(({ zone }) => zone)).size).toBe(3)
  for (const id of [...world.network.vpcs.keys(), ...world.network.subnets.keys()].filter((one) =>
    world.tags.has(one),
  ))
    expect(world.tags.get(id)).toMatchObject({ 'rke2-action:cluster': 'pr-42' })
  const createCalls = [...calls].filter(([name]) => /^(Create|Attach|Associate)/.test(name))
  await runPhases([provisionNodes], await nextRun())
  expect([...calls].filter(([name]) => /^(Create|Attach|Associate)/.test(name))).toEqual(createCalls)
  const { removed, residue } = await tearDown(context)
  expect(removed).toMatchObject({ VPCs: [expect.anything()], 'internet gateways': [expect.anything()] })
  expect(removed['subnets']).toHaveLength(3)
  expect(Object.values(residue).flat()).toEqual([])
  expect(ownResources(world)).toEqual(NOTHING)
  expect(residue).toMatchObject({ 'internet gateways': [], subnets: [], 'route tables': [], VPCs: [] })
})

/** The first attempt loses its runner at the n-th call that changes the network, once that call has taken effect. */
const failingAt = (at: number, changes: string[]) => (_: World, handlers: Handlers) =>
  aroundHandlers(handlers, async ({ service, operation }, __, work) => {
    const answer = await work()
    if (
      service === 'ec2' &&
      /^(Create|Attach|Associate|Modify)/.test(operation) &&
      changes.push(operation) === at
    )
      throw new AwsFault('Killed', 'the runner is gone')
    return answer
  })

const build = async (context: Context) =>
  ensureNetwork(context, (await chooseMachines(context)).network, { 'rke2-action:cluster': 'pr-42' })

// CreateVpc, 3 × CreateSubnet, 3 × ModifySubnetAttribute, gateway and its attachment, table, route, 3 × association.
const CHANGES = 14

test('creating the VPC takes fourteen calls', async () => {
  const changes: string[] = []
  const { context } = await fakeCluster(OWN, failingAt(0, changes))
  await build(context)
  expect(changes).toHaveLength(CHANGES)
})

// A runner that is gone before a call leaves what the call before it left.
test.each(Array.from({ length: CHANGES }, (_, at) => at + 1))(
  'killed after call %i: the next run continues, and teardown leaves nothing',
  async (at) => {
    const changes: string[] = []
    const { context, world } = await fakeCluster(OWN, failingAt(at, changes))
    await expect(build(context)).rejects.toThrow('the runner is gone')
    const { vpcId, subnets } = await build(context)
    expect(ownResources(world)).toEqual(ALL)
    const table = [...world.network.routeTables.values()].find((one) => one.vpcId === vpcId && !one.main)
    expect(new Set(table?.associations.values())).toEqual(new Set(subnets.map(({ id }) => id)))
    expect(table?.routes.map(({ gatewayId }) => gatewayId.split('-')[0])).toEqual(['local', 'igw'])
    expect(subnets.map(({ id }) => world.network.subnets.get(id)?.publicAddresses)).toEqual([
      true,
      true,
      true,
    ])
    await tearDown(context)
    expect(ownResources(world)).toEqual(NOTHING)
  },
)

test.each(['CreateVpc', 'CreateInternetGateway', 'CreateRouteTable', 'CreateSubnet'])(
  'a lost response of %s: nothing is created twice',
  async (operation) => {
    const { context, world } = await fakeCluster(OWN)
    world.faults.inject({ name: `lose-answer:${operation}`, count: 1 })
    const { vpcId, subnets } = await build(context)
    expect((await build(context)).vpcId).toBe(vpcId)
    expect(subnets.map((subnet) => subnet.vpcId)).toEqual([vpcId, vpcId, vpcId])
    expect(ownResources(world)).toMatchObject({ vpcs: 1, gateways: 1 })
    await tearDown(context)
    expect(ownResources(world)).toEqual(NOTHING)
  },
)

test.each(
  [
    ...['CreateSubnet', 'ModifySubnetAttribute', 'AttachInternetGateway'],
    ...['CreateRoute', 'AssociateRouteTable'],
  ]
    .map((operation) => `not-found:${operation}`)
    .concat(
      ['DescribeVpcs', 'DescribeSubnets', 'DescribeInternetGateways', 'DescribeRouteTables'].map(
        (operation) => `stale:${operation}`,
      ),
    ),
)('%s, as EC2 is eventually consistent: every resource is created once', async (name) => {
  const { context, world } = await fakeCluster(OWN)
  world.faults.inject({ name, count: 2 })
  await build(context)
  expect(ownResources(world)).toEqual(ALL)
  expect(world.faults.pending().filter((fault) => fault.count === 2)).toEqual([])
})

test('a sweep deletes the VPC of an expired cluster, and no other', async () => {
  const { context, contextOf, world } = await fakeCluster({ ...OWN, agents: 0, servers: 1, ttl: 1 })
  await runPhases([provisionNodes], context)
  const more = { 'cluster-name': 'pr-43', 'vpc-cidr': '10.50.0.0/16', ttl: 9999 }
  await runPhases([provisionNodes], contextOf(more))
  const now = () => Date.now() + 3_600_000
  const { failures } = await sweep({ ...removalOf(context), clock: { ...context.clock, now } })
  expect(failures).toEqual([])
  expect([...world.network.vpcs.values()].map(({ cidr }) => cidr)).toEqual(['172.31.0.0/16', '10.50.0.0/16'])
})

test('resources of others in the VPC are reported at once with the command that deletes them', async () => {
  const { context, world } = await fakeCluster(OWN)
  const { vpcId, subnets } = await build(context)
  const { ec2, elb } = context.aws
  const { Instances = [] } = await ec2.send(
    new RunInstancesCommand({
      ImageId: 'ami-0a1b2c3d4e5f60001',
      InstanceType: 't3.large',
      MinCount: 1,
      MaxCount: 1,
      SubnetId: subnets[0]?.id,
    }),
  )
  const { GroupId } = await ec2.send(
    new CreateSecurityGroupCommand({ GroupName: 'theirs', Description: 'of others', VpcId: vpcId }),
  )
  const { LoadBalancers = [] } = await elb.send(
    new CreateLoadBalancerCommand({
      Name: 'shop',
      Type: 'network',
      Scheme: 'internal',
      Subnets: subnets.map(({ id }) => id),
    }),
  )
  const began = Date.now()
  const failure = describeError(await tearDown(context, 60).catch((error: unknown) => error))
  expect(Date.now() - began).toBeLessThan(60_000)
  for (const command of [
    `ec2 terminate-instances --instance-ids ${Instances[0]?.InstanceId}`,
    `ec2 delete-security-group --group-id ${GroupId}`,
    `elbv2 delete-load-balancer --load-balancer-arn ${LoadBalancers[0]?.LoadBalancerArn}`,
  ]) {
    expect(failure).toContain(`\n  aws ${command} --region eu-west-1`)
  }
  expect(failure.match(/\n {2}aws /g)).toHaveLength(3)
  expect([...world.instances.values()].map(({ state }) => state)).toEqual([
    expect.stringMatching(/pending|running/),
  ])
})

test('a cluster alone in its VPC has no dependents, also after an interrupted teardown', async () => {
  const { context, lines } = await fakeCluster({ ...OWN, servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  const balancer = await context.balancer()
  await deleteLoadBalancer(context.aws.elb, balancer?.arn ?? '')
  await tearDown(context)
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([])
})

test('the plan lists what a run creates, and nothing after the run', async () => {
  const { context } = await fakeCluster({ ...OWN, servers: 1, agents: 0 })
  const planned = await planCluster(context)
  const network = (plan: typeof planned, change: string) =>
    plan.resources
      .filter((one) => one.change === change && /VPC|subnet|gateway|route/.test(one.kind))
      .map(({ kind, name }) => `${kind} ${name}`)
  const all = [
    'VPC pr-42-vpc',
    'subnet pr-42-vpc eu-west-1a',
    'subnet pr-42-vpc eu-west-1b',
    'subnet pr-42-vpc eu-west-1c',
    'internet gateway pr-42-vpc',
    'route table pr-42-vpc',
  ]
  expect(network(planned, 'create')).toEqual(all)
  expect(planned.calls).toEqual([{ call: 'ec2:CreateVpc 10.40.0.0/16', allowed: true, refusal: '' }])
  await runPhases([provisionNodes], context)
  expect(network(await planCluster(context), 'keep')).toEqual(all)
})

test('when the VPC quota is reached, one error names the input and the quota, and nothing is created', async () => {
  const { context, world, calls, failCall } = await fakeCluster(OWN)
  world.quotas.set('L-F678F1CE', 1)
  // With permission to read the quota the error comes before anything is created.
  failCall('GetServiceQuota', () => new AwsFault('AccessDeniedException', 'no'))
  const error = await provisionError(context)
  expect(error).toFailWith('aws-refused', 'L-F678F1CE', 'vpc-id')
  expect([...calls.keys()].filter((call) => /^(Create|Put|Authorize)/.test(call))).toEqual(['CreateVpc'])
  expect([ownResources(world), world.instances.size]).toEqual([NOTHING, 0])
})

test("an existing cluster can't move to another VPC", async () => {
  const { context, contextOf, world } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  const error = await provisionError(contextOf(OWN))
  expect(error).toFailWith('vpc-mismatch', /pr-42-server-1 .*vpc-\w+/, /→ .*vpc-id/)
  expect(ownResources(world)).toEqual(NOTHING)
})
