import { afterEach, expect, test } from '@jest/globals'
import { authorityOf } from '../../../local-cloud/src/simulated-aws/services/authority.ts'
import { AwsFault, type Handlers } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { World } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import { startWireServer, type WireServer } from '../../../local-cloud/test/simulated-aws/wire/wire-server.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import type { MachineChange, PlanRow } from '../../../src/decisions/machines/plan.ts'
import { estimateCost } from '../../../src/features/plan/estimate-cost.ts'
import { type ClusterPlan, planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { obstaclesOf, planMarkdown } from '../../../src/features/plan/plan-markdown.ts'
import { cutPower } from '../../../src/platform/aws/instance-power.ts'
import { addImage } from '../../phases/add-image.ts'
import { makeSubnetsPrivate } from '../../phases/make-subnets-private.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

/** All resources of the account as text, to detect any change. */
const holdings = ({ instances, volumes, interfaces, securityGroups, loadBalancers, ...rest }: World) =>
  JSON.stringify(
    [
      instances,
      volumes,
      interfaces,
      securityGroups,
      loadBalancers,
      rest.listeners,
      rest.targetGroups,
      rest.roles,
    ]
      .concat([rest.profiles, rest.parameters, rest.tags, rest.clientTokens, rest.commands] as never)
      .map((map) => [...map]),
  )

const READS = /:(Describe|Get|List|Simulate)/

const of = ({ resources }: ClusterPlan, change: MachineChange) =>
  resources.filter((one) => one.change === change)

const namesOf = (resources: readonly PlanRow[]) => resources.map(({ name }) => name)

test('a new cluster is planned, and nothing is created', async () => {
  const { context, world } = await fakeCluster({ servers: 3, agents: 4 })
  const before = holdings(world)
  const plan = await planCluster(context)
  expect(holdings(world)).toBe(before)
  // These calls had DryRun set, as the account has not changed.
  expect(new Set([...world.calls.keys()].filter((call) => !READS.test(call)))).toEqual(
    new Set(['ec2:CreateSecurityGroup', 'ec2:RunInstances']),
  )
  expect(plan.calls).toEqual(
    [
      'ec2:CreateSecurityGroup pr-42-nodes',
      'ec2:CreateSecurityGroup pr-42-balancer',
      'ec2:RunInstances server t3.large',
      'ec2:RunInstances agent t3.large',
    ].map((call) => ({ call, allowed: true, refusal: '' })),
  )
  expect(obstaclesOf(plan)).toEqual([])
  expect(plan.exists).toBe(false)
  expect(plan.zones).toEqual([
    { zone: 'eu-west-1a', servers: 1, agents: 2 },
    { zone: 'eu-west-1b', servers: 1, agents: 1 },
    { zone: 'eu-west-1c', servers: 1, agents: 1 },
  ])
  expect(plan.resources.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'security group pr-42-nodes',
    'security group pr-42-balancer',
    'network load balancer pr-42-rke2',
    'target group and listener pr-42-6443',
    'target group and listener pr-42-9345',
    'role rke2-pr-42-eu-west-1',
    'instance profile rke2-pr-42-eu-west-1',
    'role rke2-pr-42-euwest1-a',
    'instance profile rke2-pr-42-euwest1-a',
    'parameter /rke2-action/pr-42/token',
    'parameter /rke2-action/pr-42/agent-token',
    'parameter /rke2-action/pr-42/kubeconfig',
    'instance pr-42-server-1',
    'instance pr-42-server-2',
    'instance pr-42-server-3',
    '2 instances pr-42-agents',
    'instance pr-42-agent-3',
    'instance pr-42-agent-4',
  ])
  expect(of(plan, 'create')).toHaveLength(18)
  expect(plan.resources[15]).toEqual({
    kind: '2 instances',
    name: 'pr-42-agents',
    change: 'create',
    detail: expect.stringContaining('t3.large with 30 GiB gp3'),
  })
  expect(planMarkdown(plan)).toContain('this would create the new cluster pr-42')
})

test('a run creates what was planned, and the next plan is empty', async () => {
  const { context, world, contextOf } = await fakeCluster({ servers: 3, agents: 1 })
  const planned = await planCluster(context)
  await runPhases([provisionNodes], context)
  const after = await planCluster(context)
  // The first server creates the kubeconfig.
  expect(namesOf(of(after, 'create'))).toEqual(['/rke2-action/pr-42/kubeconfig'])
  const names = [...[...world.securityGroups.values()].map(({ name }) => name), ...world.roles.keys()]
  for (const name of names.filter((one) => one !== 'default'))
    expect(planned.resources.map((one) => one.name)).toContain(name)
  expect(planned.launches.map(({ name, zones }) => `${name} ${zones[0]}`).toSorted()).toEqual(
    (await context.nodes()).servers
      .concat((await context.nodes()).agents)
      .map(({ name, zone }) => `${name} ${zone}`)
      .toSorted(),
  )
  const other = contextOf({ servers: 3, agents: 0, 'server-instance-type': ['m6i.large'] })
  await cutPower(context.aws.ec2, (await context.nodes()).servers[0]?.instanceId ?? '')
  const different = await planCluster(other)
  expect(namesOf(of(different, 'extra'))).toEqual(['pr-42-agent-1'])
  expect(namesOf(of(different, 'start'))).toEqual(['pr-42-server-1'])
  expect(planMarkdown(different)).toContain('t3.large in eu-west-1b, running; m6i.large was requested')
})

test('an invalid setting causes the same error as in a run', async () => {
  const { context } = await fakeCluster({ 'server-instance-type': ['z9.large'] })
  await expect(planCluster(context)).rejects.toFailWith('instance-type-unusable', 'z9.large')
})

test('the cost is that of the price list until expires-at', async () => {
  const { context } = await fakeCluster({ servers: 3, agents: 3, ttl: 4 * 3600 })
  const { cost: estimate } = await planCluster(context)
  const { cost } = estimate as Extract<typeof estimate, { cost: unknown }>
  // Prices of the local cloud: t3.large 0.12, GB-month 0.1, load balancer 0.03, address 0.006.
  expect(cost.lines.map(({ what, quantity, usdPerUnit }) => [what, quantity, usdPerUnit])).toEqual([
    ['t3.large', 6, 0.12],
    ['gp3 volumes', 180, 0.1],
    ['network load balancer', 1, 0.03],
    ['public IPv4 addresses', 6, 0.006],
  ])
  const hourly = 6 * 0.12 + (180 * 0.1) / 730 + 0.03 + 6 * 0.006
  expect(cost.usdPerHour).toBeCloseTo(hourly, 9)
  expect(cost.usdUntilExpiry).toBeCloseTo(4 * hourly, 2)
})

const charged = async (context: Context, estimate = estimateCost(context)) => {
  const estimated = (await estimate) as Extract<Awaited<typeof estimate>, { cost: unknown }>
  return Object.fromEntries(estimated.cost.lines.map(({ what, quantity }) => [what, quantity]))
}

test('an internet-facing load balancer has an address in each zone', async () => {
  const settings = {
    'load-balancer': 'internet-facing',
    'allowed-cidrs': ['203.0.113.7/32'],
    'create-vpc': true,
  }
  const { context } = await fakeCluster({ ...settings, servers: 3, agents: 1 })
  expect(await charged(context)).toMatchObject({ 'public IPv4 addresses': 4 + 3 })
  expect(
    await charged(
      context,
      planCluster(context).then(({ cost }) => cost),
    ),
  ).toEqual(await charged(context))
})

test('in private subnets the cost includes created endpoints, before and after, and no addresses', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 1, 'create-endpoints': true })
  makeSubnetsPrivate(world)
  const before = await charged(
    context,
    planCluster(context).then(({ cost }) => cost),
  )
  expect(before).toMatchObject({ 'interfaces of VPC endpoints': 6 })
  expect(before).not.toHaveProperty('public IPv4 addresses')
  expect(await charged(context)).toEqual(before)
  await runPhases([provisionNodes], context)
  expect(await charged(context)).toEqual(before)
})

/** Services that deny every call, at their own endpoint, which the SDK allows to set. */
const denying: WireServer[] = []
async function deny(world: World, handlers: Handlers, variable: string) {
  const server = await startWireServer(handlers, { authority: authorityOf(world) })
  denying.push(server)
  process.env[variable] = server.endpoint
}
afterEach(async () => {
  for (const name of ['PRICING', 'SERVICE_QUOTAS']) delete process.env[`AWS_ENDPOINT_URL_${name}`]
  for (const server of denying.splice(0)) await server.close()
})

const failCall = () => {
  throw new AwsFault('AccessDeniedException', 'User: x is not authorized to perform this')
}

test('without permission to read prices the cost is unknown', async () => {
  const { context, world } = await fakeCluster()
  await deny(world, { pricing: { GetProducts: failCall } }, 'AWS_ENDPOINT_URL_PRICING')
  const plan = await planCluster(context)
  expect(plan.cost).toEqual({
    unknown: 'the role of this run may not read AWS’s price list: allow pricing:GetProducts',
  })
  expect(planMarkdown(plan)).toContain('### Cost: unknown')
  expect(planMarkdown(plan)).not.toContain('USD')
})

test('quotas that would be exceeded are reported with the current use', async () => {
  const { context, world, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  await runPhases([provisionNodes], context)
  world.quotas.set('L-1216C47A', 8).set('L-69A177A2', 1)
  const more = await planCluster(contextOf({ servers: 3, agents: 1 }))
  expect(obstaclesOf(more)).toEqual([])
  const tooMany = await planCluster(contextOf({ servers: 3, agents: 2 }))
  expect(obstaclesOf(tooMany)).toEqual([
    'vCPUs of running on-demand standard (A, C, D, H, I, M, R, T, Z) instances: 4 of 8 are in use and 6 more are needed. Request an increase in Service Quotas (ec2, L-1216C47A), or use fewer machines (servers, agents), or smaller ones (server-instance-type, agent-instance-type)',
  ])
  const another = await planCluster(contextOf({ 'cluster-name': 'pr-43', servers: 1, agents: 0 }))
  expect(obstaclesOf(another)).toEqual([
    'network load balancers: 1 of 1 are in use and 1 more are needed. Request an increase in Service Quotas (elasticloadbalancing, L-69A177A2), or delete unused clusters',
  ])
  expect(planMarkdown(another)).toContain('| ❌ | network load balancers | 1 | 1 | 1 |')
})

test('spot machines have their own quota', async () => {
  const { contextOf, world } = await fakeCluster({ servers: 1, 'agent-capacity-type': 'spot' })
  world.quotas.set('L-1216C47A', 2).set('L-34B43A08', 6)
  expect(obstaclesOf(await planCluster(contextOf({ agents: 3 })))).toEqual([])
  expect(obstaclesOf(await planCluster(contextOf({ agents: 4 })))).toEqual([
    expect.stringMatching(
      /^vCPUs of running spot standard .*: 0 of 6 are in use and 8 more .*L-34B43A08\), or set agent-capacity-type/,
    ),
  ])
})

test('without permission to read some quotas the plan says so', async () => {
  const { context, world } = await fakeCluster()
  await deny(world, { servicequotas: { GetServiceQuota: failCall } }, 'AWS_ENDPOINT_URL_SERVICE_QUOTAS')
  const plan = await planCluster(context)
  // IAM has its own quotas.
  expect(plan.quotas).toEqual({
    quotas: [
      expect.objectContaining({ name: 'IAM roles', value: 1000, used: 0, needed: 2 }),
      expect.objectContaining({ name: 'instance profiles', value: 1000, used: 0, needed: 2 }),
    ],
    unknown: expect.stringContaining('allow servicequotas:GetServiceQuota'),
  })
  expect(planMarkdown(plan)).toContain('Other quotas are unknown: the role of this run may not read quotas')
})

test('without permission to read any quota they are unknown', async () => {
  const { context, world, failCall: deny1 } = await fakeCluster({ 'instance-profile': 'own' })
  deny1('GetInstanceProfile', () => new AwsFault('AccessDenied', 'not authorized', { status: 403 }))
  await deny(world, { servicequotas: { GetServiceQuota: failCall } }, 'AWS_ENDPOINT_URL_SERVICE_QUOTAS')
  const plan = await planCluster(context)
  expect(plan.quotas).toEqual({ unknown: expect.stringContaining('allow servicequotas:GetServiceQuota') })
  expect(planMarkdown(plan)).toContain('### Quotas: unknown')
})

test('a launch that EC2 would refuse is an obstacle, and so is a missing permission', async () => {
  const { context, failCall: deny } = await fakeCluster({ 'instance-profile': 'no-such-profile' })
  deny('GetInstanceProfile', () => new AwsFault('AccessDenied', 'not authorized', { status: 403 }))
  const plan = await planCluster(context)
  expect(plan.calls.filter(({ refusal }) => refusal).map(({ call, allowed }) => [call, allowed])).toEqual([
    ['ec2:RunInstances server t3.large', true],
    ['ec2:RunInstances agent t3.large', true],
  ])
  expect(obstaclesOf(plan)[0]).toMatch(
    /InvalidParameterValue: .*no-such-profile.*Invalid IAM Instance Profile/,
  )
})

test('a plan says that new machines start from an image of bake-image', async () => {
  const { world, context } = await fakeCluster({ servers: 1, agents: 0 })
  const id = addImage(world, {})
  const plan = await planCluster(context)
  expect(plan.images[0]).toMatchObject({ id, baked: { from: 'ubuntu-24.04' } })
  expect(planMarkdown(plan)).toContain(`New machines start from ${id}, with RKE2 preinstalled by bake-image.`)
})

test('an existing load balancer is listed with the scheme that it has', async () => {
  const { context, contextOf } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const open = contextOf({ 'load-balancer': 'internet-facing', 'allowed-cidrs': ['203.0.113.7/32'] })
  expect(planMarkdown(await planCluster(open))).toContain('internal, cross-zone')
})
