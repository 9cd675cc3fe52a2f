import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { makeSubnetsPrivate } from '../../phases/make-subnets-private.ts'
import { provisionError } from '../../phases/provision-error.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const SMALL = { servers: 1, agents: 1 }

// RunInstances is also called with DryRun.
const createCalls = (calls: ReadonlyMap<string, number>) =>
  [...calls.keys()].filter((call) => /^(Create|Put|Authorize|Add)/.test(call))

const quotaCalls = (calls: ReadonlyMap<string, number>) =>
  [...calls.keys()].filter((call) => /Quota|GetAccountSummary|DescribeVolumes/.test(call))

const RANGES = Array.from({ length: 30 }, (_, at) => `203.0.113.${at}/32`)

test.each<[string, number, Record<string, unknown>, RegExp]>([
  [
    'L-69A177A2',
    0,
    {},
    /^network load balancers: .* is 0, 0 are in use, and 1 more .*\n→ .*delete unused clusters/,
  ],
  ['L-B22855CB', 1, {}, /^target groups: .* is 1, 0 are in use, and 2 more/],
  ['L-E79EC296', 2, {}, /^security groups: .* is 2, 1 are in use, and 2 more/],
  [
    'L-0EA8095F',
    60,
    { 'allowed-cidrs': RANGES },
    /^inbound rules .* is 60, 0 .* 62 more .*\n→ .*allowed-cidrs/,
  ],
  [
    'L-7A658B76',
    1,
    { 'volume-size': 600 },
    /^GiB of gp3 volumes: .* 1024, 0 .* 1200 more .*\n→ .*volume-size/,
  ],
  ['L-FE177D64', 0, {}, /^IAM roles: .* is 0, 0 are in use, and 2 more .*\n→ .*instance-profile/],
  ['L-6E65F664', 0, {}, /^instance profiles: .* is 0, 0 are in use, and 2 more/],
  ['L-F678F1CE', 1, { 'create-vpc': true }, /^VPCs: .* is 1, 1 are in use, and 1 more .*\n→ .*vpc-id/],
  ['L-A4707A72', 1, { 'create-vpc': true }, /^internet gateways: .* is 1, 1 are in use, and 1 more/],
  ['L-34B43A08', 1, { 'agent-capacity-type': 'spot' }, /^vCPUs of running spot standard .* 2 more/],
])('quota %s of %i is reported before anything is created', async (code, value, settings, expected) => {
  const { world, context, calls } = await fakeCluster({ ...SMALL, ...settings })
  world.quotas.set(code, value)
  const error = await provisionError(context)
  expect(error).toFailWith('quota-exceeded', expected, code, 'Nothing was changed')
  expect(createCalls(calls)).toEqual([])
})

test.each([
  ['L-29B6F2EB', 'interface endpoints per VPC', 2],
  ['L-1B52E74A', 'gateway endpoints', 1],
])('quota %s includes endpoints that will be created', async (code, name, needed) => {
  const artifacts = 'https://mirror.s3.eu-west-1.amazonaws.com/rke2'
  const settings = { ...SMALL, 'create-endpoints': true, 'artifact-url': artifacts }
  const { world, context, calls } = await fakeCluster(settings)
  makeSubnetsPrivate(world)
  world.quotas.set(code, 0)
  expect(await provisionError(context)).toFailWith(
    'quota-exceeded',
    new RegExp(`^${name}: .* 0, 0 .* ${needed} more`),
  )
  expect(createCalls(calls)).toEqual([])
})

test.each(['L-29B6F2EB', 'L-1B52E74A'])(
  'the local cloud enforces the quota %s of endpoints',
  async (code) => {
    const artifacts = 'https://mirror.s3.eu-west-1.amazonaws.com/rke2'
    const { world, context } = await fakeCluster({
      ...SMALL,
      'create-endpoints': true,
      'artifact-url': artifacts,
    })
    makeSubnetsPrivate(world)
    // The quota falls after the check has read it.
    const quotaOf = world.quotas.get.bind(world.quotas)
    world.quotas.get = (asked) => (asked === code && world.securityGroups.size > 1 ? 0 : quotaOf(asked))
    expect(describeError(await provisionError(context))).toContain('maximum number of VPC endpoints')
  },
)

test('all quotas that would be exceeded are reported at once', async () => {
  const { world, context, calls } = await fakeCluster(SMALL)
  world.quotas.set('L-1216C47A', 3).set('L-69A177A2', 0).set('L-FE177D64', 0)
  const message = describeError(await provisionError(context))
  expect(message.match(/the limit is/g)).toHaveLength(3)
  expect(message).toMatch(
    /\(ec2, L-1216C47A\), or .*; \(elasticloadbalancing, L-69A177A2\), or .*; \(iam, L-FE177D64\)/,
  )
  expect(createCalls(calls)).toEqual([])
})

test('no quota is read when no machine is missing', async () => {
  const { context, calls } = await fakeCluster(SMALL)
  await runPhases([provisionNodes], context)
  // With a missing machine the calls must appear, or the check below would prove nothing.
  expect(quotaCalls(calls)).toEqual(
    expect.arrayContaining(['GetServiceQuota', 'GetAccountSummary', 'DescribeVolumes']),
  )
  calls.clear()
  await runPhases([provisionNodes], context)
  expect(quotaCalls(calls)).toEqual([])
})

test('resources of an interrupted run are not counted twice', async () => {
  const { world, context, contextOf } = await fakeCluster({ servers: 1, agents: 0 })
  await runPhases([provisionNodes], context)
  for (const [code, value] of [
    ['L-69A177A2', world.loadBalancers.size],
    ['L-B22855CB', world.targetGroups.size],
    ['L-E79EC296', world.securityGroups.size],
    ['L-FE177D64', world.roles.size],
    ['L-6E65F664', world.profiles.size],
  ] as const)
    world.quotas.set(code, value)
  await runPhases([provisionNodes], contextOf({ agents: 1 }))
  expect(world.instances.size).toBe(2)
})

test('without permission to read quotas the run goes on and says so; then AWS’s own error has a hint', async () => {
  const { world, context, lines, failCall } = await fakeCluster(SMALL)
  const denied = (action: string) => () =>
    new AwsFault('AccessDenied', `User: x is not authorized to perform: ${action}`, { status: 403 })
  failCall('GetServiceQuota', denied('servicequotas:GetServiceQuota'))
  failCall('GetAccountSummary', denied('iam:GetAccountSummary'))
  world.quotas.set('L-FE177D64', 0)
  expect(await provisionError(context)).toFailWith(
    'aws-refused',
    'RolesPerAccount',
    /→ .*IAM roles.*instance-profile/,
  )
  expect(lines.join('\n')).toMatch(
    /some quotas could not be checked: .*allow servicequotas:GetServiceQuota.*; .*allow iam:GetAccountSummary/,
  )
})
