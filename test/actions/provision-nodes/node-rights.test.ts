import {
  AddRoleToInstanceProfileCommand,
  CreateInstanceProfileCommand,
  CreatePolicyCommand,
  CreateRoleCommand,
  PutRolePolicyCommand,
} from '@aws-sdk/client-iam'
import { expect, test } from '@jest/globals'
import { AwsFault } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { checkNodeRights } from '../../../src/actions/provision-nodes/check-node-rights.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import type { Context } from '../../../src/context/context.ts'
import { runPhases } from '../../../src/context/phase.ts'
import { nodePolicy } from '../../../src/decisions/permissions/node-policy.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { provisionError } from '../../phases/provision-error.ts'
import { tearDown } from '../../phases/removal.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const TRUST =
  '{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}}'
const PLACE = { cluster: 'pr-42', region: 'eu-west-1', account: '123456789012', partition: 'aws' }
const BOUNDARY = 'arn:aws:iam::123456789012:policy/limit'
const SMALL = { servers: 1, agents: 0 }

/** Creates the user's own instance profile, with a role that has these permissions, or without a role. */
async function ownProfile({ aws: { iam } }: Context, policy: string | undefined): Promise<void> {
  const names = { InstanceProfileName: 'own', RoleName: 'own' }
  await iam.send(new CreateInstanceProfileCommand({ InstanceProfileName: 'own' }))
  if (policy === undefined) return
  await iam.send(new CreateRoleCommand({ RoleName: 'own', AssumeRolePolicyDocument: TRUST }))
  await iam.send(new PutRolePolicyCommand({ RoleName: 'own', PolicyName: 'p', PolicyDocument: policy }))
  await iam.send(new AddRoleToInstanceProfileCommand(names))
}

const limit = ({ aws: { iam } }: Context, PolicyDocument: string) =>
  iam.send(new CreatePolicyCommand({ PolicyName: 'limit', PolicyDocument }))

const allowing = (...Action: string[]) =>
  JSON.stringify({ Statement: { Effect: 'Allow', Action, Resource: '*' } })

test.each<[string, Record<string, unknown>, (context: Context) => Promise<unknown>, RegExp]>([
  [
    'a missing profile',
    { 'instance-profile': 'own' },
    async () => {},
    /instance-profile: own does not exist in this account/,
  ],
  [
    'a profile without a role',
    { 'instance-profile': 'own' },
    (context) => ownProfile(context, undefined),
    /instance-profile: own has no role\n→ .*add-role-to-instance-profile/,
  ],
  [
    'a role without the permissions of the SSM agent',
    { 'instance-profile': 'own' },
    (context) =>
      ownProfile(context, allowing('ssm:GetParameter', 'ssm:PutParameter', 'ssm:AddTagsToResource')),
    /instance-profile: the role arn:aws:iam::123456789012:role\/own does not allow ssm:UpdateInstanceInformation, ssmmessages:CreateControlChannel, ssmmessages:OpenControlChannel\n→ .*node\.json/,
  ],
  [
    'a role that may not store the kubeconfig',
    { 'instance-profile': 'own' },
    (context) =>
      ownProfile(context, allowing('ssm:UpdateInstanceInformation', 'ec2messages:*', 'ssm:GetParameter')),
    /does not allow ssm:PutParameter, ssm:AddTagsToResource/,
  ],
  [
    'a role that may not create EBS volumes, which storage needs',
    { 'instance-profile': 'own', storage: 'ebs' },
    (context) => ownProfile(context, nodePolicy(PLACE)),
    /does not allow ec2:CreateVolume, ec2:AttachVolume, ec2:DetachVolume\n→ .*node-ebs\.json/,
  ],
  [
    'a missing boundary',
    { 'permissions-boundary': BOUNDARY },
    async () => {},
    /permissions-boundary: the policy arn:aws:iam::123456789012:policy\/limit does not exist/,
  ],
  [
    'a boundary that denies',
    { 'permissions-boundary': BOUNDARY },
    (context) =>
      limit(
        context,
        '{"Statement":[{"Effect":"Allow","Action":"*","Resource":"*"},{"Effect":"Deny","Action":"ssm:*","Resource":"*"}]}',
      ),
    /permissions-boundary: arn:\S+\/limit does not allow ssm:UpdateInstanceInformation, ssm:GetParameter/,
  ],
  [
    'a public image without the SSM agent',
    { image: 'ami-0a1b2c3d4e5f60005' },
    async () => {},
    /image: ami-0a1b2c3d4e5f60005 \(debian-12-amd64-\S+\) does not include the SSM agent\n→ Use ubuntu-24\.04/,
  ],
])('%s: one error that names the input, and nothing is created', async (_, settings, before, expected) => {
  const { context, calls } = await fakeCluster({ ...SMALL, ...settings })
  await before(context)
  calls.clear()
  expect(describeError(await provisionError(context))).toMatch(expected)
  expect([...calls.keys()].filter((call) => /^(Create|Run|Put|Authorize|Add)/.test(call))).toEqual([])
})

test.each([
  [nodePolicy(PLACE), false],
  [allowing('ssm:*', 'ssmmessages:*'), true],
])('a profile of the user’s own that reads other clusters gets a warning: %#', async (policy, isWide) => {
  const { context, lines } = await fakeCluster({ servers: 1, agents: 1, 'instance-profile': 'own' })
  await ownProfile(context, policy)
  await checkNodeRights(context)
  expect(lines.join()).toContain('the agents share it with the servers')
  expect(lines.join().includes('may read the parameters of other clusters')).toBe(isWide)
})

test('the user’s own profile with the permissions of policies/node.json is accepted', async () => {
  const { context, world } = await fakeCluster({ ...SMALL, 'instance-profile': 'own' })
  await ownProfile(context, nodePolicy(PLACE))
  await runPhases([provisionNodes], context)
  expect([...world.instances.values()].map(({ profileName }) => profileName)).toEqual(['own'])
})

test.each(['ssmmessages', 'ec2messages'])(
  'a profile that allows commands through %s alone is accepted',
  async (channel) => {
    const { context } = await fakeCluster({ ...SMALL, 'instance-profile': 'own' })
    await ownProfile(context, allowing('ssm:*', `${channel}:*`))
    await runPhases([provisionNodes], context)
  },
)

/** The permissions of nodes with a condition on all statements, or on those for parameters. */
const onCondition = (key: string, value: string, which: 'all' | 'parameters') =>
  nodePolicy(PLACE).replaceAll(
    which === 'all' ? /"Effect"/g : /"Effect"(?=[^}]*PutParameter)/g,
    `"Condition":{"StringEquals":{"${key}":"${value}"}},"Effect"`,
  )

test('permissions with a condition that IAM’s simulator can’t evaluate are accepted and reported', async () => {
  const { context, world, lines } = await fakeCluster({ ...SMALL, 'instance-profile': 'own' })
  await ownProfile(context, onCondition('aws:ResourceTag/team', 'a', 'parameters'))
  await runPhases([provisionNodes], context)
  expect(world.instances.size).toBe(1)
  expect(lines.join('\n')).toContain(
    'instance-profile: IAM’s simulator cannot tell whether nodes may call ssm:PutParameter, because that depends on aws:ResourceTag/team',
  )
})

test.each([
  ['eu-west-1', undefined],
  ['us-east-1', /does not allow ssm:UpdateInstanceInformation/],
])('permissions in %s alone are evaluated, as the region of nodes is known', async (region, expected) => {
  const { context, lines } = await fakeCluster({ ...SMALL, 'instance-profile': 'own' })
  await ownProfile(context, onCondition('aws:RequestedRegion', region, 'all'))
  if (expected) expect(await provisionError(context)).toFailWith('node-role-insufficient', expected)
  else await runPhases([provisionNodes], context)
  expect(lines.join('\n')).not.toContain('cannot tell')
})

test('the created role has the boundary and is deleted with the cluster; the boundary is not', async () => {
  const { context, world } = await fakeCluster({ ...SMALL, 'permissions-boundary': BOUNDARY })
  await limit(context, allowing('ssm:*', 'ec2messages:*', 'ssmmessages:*'))
  await runPhases([provisionNodes], context)
  expect([...world.roles.values()].map(({ permissionsBoundary }) => permissionsBoundary)).toEqual([
    BOUNDARY,
    BOUNDARY,
  ])
  await tearDown(context)
  expect([world.roles.size, world.policies.size]).toEqual([0, 1])
})

test('without permission to query IAM the profile is not checked, and a machine that never answers is reported with likely causes', async () => {
  const settings = { ...SMALL, 'instance-profile': 'own', timeout: 3 }
  const { context, lines, failCall } = await fakeCluster(settings)
  await ownProfile(context, allowing('ssm:GetParameter'))
  failCall('SimulatePrincipalPolicy', () => new AwsFault('AccessDenied', 'not authorized', { status: 403 }))
  expect(await provisionError(context)).toFailWith(
    'timeout',
    / 3 s .*SSM agents of 1 /,
    'instance-profile, permissions-boundary',
  )
  expect(lines.join('\n')).toMatch(/instance-profile could not be checked: not authorized/)
})

test('with a private image without the SSM agent the machines never answer', async () => {
  const { context } = await fakeCluster({ ...SMALL, image: 'ami-0a1b2c3d4e5f60006', timeout: 3 })
  expect(await provisionError(context)).toFailWith('timeout', /→ .*SSM agent.*\(image\)/)
  const { residue } = await tearDown(context)
  expect(Object.values(residue).flat()).toEqual([])
})
