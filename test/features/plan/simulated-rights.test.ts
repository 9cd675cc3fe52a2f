import { CreatePolicyCommand } from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import { policySource } from '../../../src/decisions/permissions/policy-source.ts'
import { rolePolicy } from '../../../src/decisions/permissions/role-policy.ts'
import { planCluster } from '../../../src/features/plan/plan-cluster.ts'
import { obstaclesOf, planMarkdown } from '../../../src/features/plan/plan-markdown.ts'
import { withoutRefuted } from '../../../src/features/plan/simulate-rights.ts'
import { assumePolicies, assumeRole, asUser, permissionsOf } from '../../phases/role-session.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

/** A plan with the permissions of the deploy policy, except these. */
async function planWithout(...actions: string[]) {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  asUser(world)
  await assumeRole(
    world,
    'deploy',
    permissionsOf('deploy').filter(({ action }) => !actions.includes(action)),
  )
  return planCluster(contextOf())
}

test('with the generated policy no permission is missing, and the plan names the policy', async () => {
  const plan = await planWithout()
  expect(plan.rights).toEqual({ policies: ['deploy'], denied: [], unclear: [] })
  expect(planMarkdown(plan)).toContain(
    'Every permission of policies/deploy.json that a run needs is granted. Permissions for teardown and sweep were not checked.',
  )
})

test('the simulation uses the tags of the launch, for policies that require them', async () => {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1, tags: ['team=web'] })
  asUser(world)
  const needsTeam = (right) => ({
    ...right,
    condition: { ...right.condition, Null: { ...right.condition?.Null, 'aws:RequestTag/team': 'false' } },
  })
  const rights = permissionsOf('deploy').map((right) =>
    right.action === 'ec2:RunInstances' && right.resource.includes('instance/') ? needsTeam(right) : right,
  )
  await assumeRole(world, 'deploy', rights)
  expect((await planCluster(contextOf())).rights).toEqual({ policies: ['deploy'], denied: [], unclear: [] })
})

test('policies of a company that depend on region, encryption or caller don’t look like missing permissions', async () => {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  const deny = (NotAction: string, Condition: object) => ({
    Effect: 'Deny',
    NotAction,
    Resource: '*',
    Condition,
  })
  const company = [
    deny('iam:*', { StringNotEquals: { 'aws:RequestedRegion': ['eu-central-1', 'eu-west-1'] } }),
    deny('sts:*', { BoolIfExists: { 'aws:SecureTransport': 'false' } }),
    deny('sts:*', { ArnNotLike: { 'aws:PrincipalArn': 'arn:aws:iam::*:role/ci-*' } }),
  ]
  const documents = [
    rolePolicy(permissionsOf('deploy'), 'deploy'),
    { Version: '2012-10-17', Statement: company },
  ]
  await assumePolicies(
    world,
    documents.map((one) => JSON.stringify(one)),
  )
  expect((await planCluster(contextOf())).rights).toEqual({ policies: ['deploy'], denied: [], unclear: [] })
})

test('a permission that DryRun confirms is not reported as missing', () => {
  const denied = ['ec2:RunInstances', 'iam:PassRole'].map((action) => ({
    action,
    resource: '*',
    byBoundary: false,
  }))
  const rights = { policies: ['deploy'], denied, unclear: [] }
  const run = (allowed) => ({ call: 'ec2:RunInstances server t3.large', allowed })
  expect(withoutRefuted(rights, [run(true)])).toEqual({ ...rights, denied: denied.slice(1) })
  expect(withoutRefuted(rights, [run(true), run(undefined)])).toEqual(rights)
  expect(withoutRefuted(rights, [])).toEqual(rights)
})

test('the permission to launch is unknown until the security group exists', async () => {
  const plan = await planWithout()
  expect(obstaclesOf(plan)).toEqual([])
  const launches = plan.calls.filter(({ call }) => call.startsWith('ec2:RunInstances'))
  expect(launches.map(({ allowed }) => allowed)).toEqual([undefined, undefined])
  expect(planMarkdown(plan)).toContain(
    '| ❔ | ec2:RunInstances server t3.large | unknown until the security group exists',
  )
})

test('a launch that is refused for another reason than its security group is an obstacle', async () => {
  const plan = await planWithout('ec2:RunInstances')
  expect(obstaclesOf(plan)).toContainEqual(
    expect.stringMatching(
      /^ec2:RunInstances server t3\.large and .* are refused: UnauthorizedOperation: .*image\//,
    ),
  )
})

test('a permission that the simulator can’t evaluate is not reported as granted', async () => {
  const plan = await planWithout()
  const unclear = [{ action: 'ec2:RunInstances', keys: ['aws:SourceVpc'] }]
  const markdown = planMarkdown({ ...plan, rights: { policies: ['deploy'], denied: [], unclear } })
  expect(markdown).toContain('The simulator can’t evaluate `ec2:RunInstances` (depends on aws:SourceVpc).')
  expect(markdown).toContain('Every other permission of policies/deploy.json that a run needs is granted.')
})

test('with create-vpc the network policy is checked too', async () => {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1, 'create-vpc': true })
  asUser(world)
  await assumeRole(world, 'network', permissionsOf('network'))
  const plan = await planCluster(contextOf())
  expect(plan.rights).toEqual({ policies: ['deploy', 'network'], denied: [], unclear: [] })
  expect(planMarkdown(plan)).toContain(
    'of policies/deploy.json and policies/network.json that a run needs is granted.',
  )
})

test('missing permissions that DryRun can’t try are reported with their resource', async () => {
  const plan = await planWithout('iam:PassRole', 'elasticloadbalancing:CreateListener', 'ssm:SendCommand')
  expect('denied' in plan.rights && plan.rights.denied.map(({ action }) => action).toSorted()).toEqual([
    'elasticloadbalancing:CreateListener',
    'iam:PassRole',
    'ssm:SendCommand',
    'ssm:SendCommand',
  ])
  expect(obstaclesOf(plan)).toContain(
    'iam:PassRole on arn:aws:iam::123456789012:role/rke2-action/rke2-pr-42-eu-west-1 is not allowed, according to IAM’s simulator',
  )
  expect(planMarkdown(plan)).toContain(
    '| ❌ `ssm:SendCommand` | `arn:aws:ssm:eu-west-1::document/AWS-RunShellScript` |',
  )
})

test('without permission to simulate the plan names that permission, and uses DryRun alone', async () => {
  const plan = await planWithout('iam:SimulatePrincipalPolicy')
  expect(plan.rights).toEqual({ unknown: expect.stringContaining('allow iam:SimulatePrincipalPolicy') })
  expect(plan.calls.some(({ allowed }) => allowed === false)).toBe(false)
  expect(planMarkdown(plan)).toContain('### Permissions, checked with IAM’s simulator: unknown')
})

const NAMED = 'iam::*:role/rke2-*'

test.each([
  ['may look at itself', '*', { policies: ['deploy'], denied: [], unclear: [] }],
  ['may not', NAMED, { unknown: expect.stringMatching(/path is not \/ .*\. Allow iam:GetRole on the role/) }],
])('a role below a path that %s', async (_, on, rights) => {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  const narrowed = permissionsOf('deploy').map((right) =>
    right.action === 'iam:GetRole' ? { ...right, resource: on } : right,
  )
  await assumeRole(world, 'deploy', narrowed, '/ci/github/')
  expect((await planCluster(contextOf())).rights).toEqual(rights)
})

test('a denial by the caller’s permissions boundary is reported as such', async () => {
  const { world, contextOf } = await fakeCluster({ servers: 1, agents: 1 })
  asUser(world)
  const { iam } = contextOf().aws
  const document =
    '{"Statement":[{"Effect":"Allow","Action":"*","Resource":"*"},{"Effect":"Deny","Action":"iam:CreateRole","Resource":"*"}]}'
  const { Policy: made } = await iam.send(
    new CreatePolicyCommand({ PolicyName: 'limit', PolicyDocument: document }),
  )
  await assumeRole(world, 'deploy', permissionsOf('deploy'))
  const [name, role] = [...world.roles].find(([one]) => one.startsWith('ci-')) ?? []
  if (!name || !role) throw new Error('no role')
  world.roles.set(name, { ...role, permissionsBoundary: made?.Arn })
  const { rights } = await planCluster(contextOf())
  expect(rights).toEqual({
    policies: ['deploy'],
    denied: [
      { action: 'iam:CreateRole', resource: expect.stringContaining('role/rke2-action/'), byBoundary: true },
    ],
    unclear: [],
  })
})

test.each([
  ['arn:aws:sts::1:assumed-role/ci/run', { arn: 'arn:aws:iam::1:role/ci', role: 'ci' }],
  ['arn:aws-us-gov:sts::1:assumed-role/ci/run', { arn: 'arn:aws-us-gov:iam::1:role/ci', role: 'ci' }],
  ['arn:aws-cn:iam::1:user/division/bob', { arn: 'arn:aws-cn:iam::1:user/division/bob' }],
  ['arn:aws:iam::1:root', undefined],
])('the policies of %s', (caller, source) => {
  expect(policySource(caller)).toEqual(source)
})
