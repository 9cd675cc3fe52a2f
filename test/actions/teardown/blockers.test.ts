import { expect, test } from '@jest/globals'
import { permissions } from '../../../src/decisions/permissions/all-permissions.ts'
import { rolePolicy } from '../../../src/decisions/permissions/role-policy.ts'
import { ONE, running, type start } from '../../operations/running.ts'
import { addVolume } from '../../phases/attachments.ts'
import { createRole } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'

type Played = Awaited<ReturnType<typeof start>>

const RoleName = 'rke2-shop-eu-west-1'
const PolicyDocument = JSON.stringify({ Statement: { Effect: 'Allow', Action: 's3:*', Resource: '*' } })
const PROMISE = /sweep deletes (it|them)/

const addInline = ({ call }: Played) =>
  call('iam', 'PutRolePolicy', { RoleName, PolicyName: 'theirs', PolicyDocument })

async function launch({ call, world }: Played, more = {}): Promise<string> {
  const [{ imageId: ImageId }] = world.instances.values()
  const request = { ImageId, InstanceType: 't3.large', MinCount: 1, MaxCount: 1, ...more }
  return (await call('ec2', 'RunInstances', request))[0].Instances[0].InstanceId
}

const nodesGroup = ({ world }: Played) =>
  [...world.securityGroups.values()].find(({ name }) => name === 'shop-nodes').id

/** What a colleague has done, the options of the cluster, and how. That returns the command which undoes it. */
const BLOCKERS: [string, string, (played: Played) => Promise<string>][] = [
  [
    'a managed policy on the role',
    ONE,
    async ({ call }) => {
      const [{ Policy }] = await call('iam', 'CreatePolicy', { PolicyName: 'theirs', PolicyDocument })
      await call('iam', 'AttachRolePolicy', { RoleName, PolicyArn: Policy.Arn })
      return `aws iam detach-role-policy --role-name ${RoleName}`
    },
  ],
  [
    'an instance profile with the role',
    ONE,
    async ({ call }) => {
      await call('iam', 'CreateInstanceProfile', { InstanceProfileName: 'theirs' })
      await call('iam', 'AddRoleToInstanceProfile', { InstanceProfileName: 'theirs', RoleName })
      return `aws iam remove-role-from-instance-profile --role-name ${RoleName} --instance-profile-name theirs`
    },
  ],
  [
    'a rule that refers to the security group',
    ONE,
    async (played) => {
      const [{ GroupId }] = await played.call('ec2', 'CreateSecurityGroup', {
        GroupName: 'db',
        Description: 'x',
      })
      const IpPermissions = [{ IpProtocol: '-1', UserIdGroupPairs: [{ GroupId: nodesGroup(played) }] }]
      await played.call('ec2', 'AuthorizeSecurityGroupIngress', { GroupId, IpPermissions })
      return `aws ec2 revoke-security-group-ingress --group-id ${GroupId}`
    },
  ],
  [
    'an instance with the security group',
    ONE,
    async (played) => {
      const id = await launch(played, { SecurityGroupIds: [nodesGroup(played)] })
      return `aws ec2 modify-network-interface-attribute --network-interface-id ${played.world.instances.get(id).interfaceId}`
    },
  ],
  [
    'an instance in the VPC',
    `${ONE} --create-vpc`,
    async (played) => {
      const [{ subnetId: SubnetId }] = played.world.instances.values()
      return `aws ec2 terminate-instances --instance-ids ${await launch(played, { SubnetId })}`
    },
  ],
  [
    'an instance with a volume',
    ONE,
    async (played) => {
      const id = 'vol-0aaaaaaaaaaaaaaa1'
      addVolume(
        played.world,
        id,
        { 'rke2-action:cluster': 'shop', 'rke2-action:expires-at': '2027-01-01T00:00:00Z' },
        await launch(played),
      )
      return `aws ec2 detach-volume --volume-id ${id}`
    },
  ],
  [
    'a load balancer with a target group',
    '--servers 1 --agents 0',
    async ({ call, world }) => {
      const [ListenerArn] = world.listeners.keys()
      await call('elbv2', 'DeleteListener', { ListenerArn })
      const [TargetGroupArn] = world.targetGroups.keys()
      const Subnets = [...world.network.subnets.keys()]
      const [made] = await call('elbv2', 'CreateLoadBalancer', { Name: 'theirs', Type: 'network', Subnets })
      const { LoadBalancerArn } = made.LoadBalancers[0]
      const DefaultActions = [{ Type: 'forward', TargetGroupArn }]
      await call('elbv2', 'CreateListener', { LoadBalancerArn, Protocol: 'TCP', Port: 80, DefaultActions })
      return `aws elbv2 describe-listeners --load-balancer-arn ${LoadBalancerArn}`
    },
  ],
]

test.each(BLOCKERS)('%s stops down and sweep at once, with its command', async (_, options, block) => {
  const played = await running(`${options} --ttl 1h`)
  const command = await block(played)
  for (const line of ['down shop', 'sweep']) {
    const result = await played.run(line)
    expect(result.endedAt - result.startedAt).toBeLessThan(15_000)
    expect(result).toFailWith('deletion-blocked', command)
    expect(result.text).not.toMatch(PROMISE)
    expect([played.names('shop'), played.world.parameters.size]).toEqual([[], 0])
    await played.wait('2h')
  }
})

test('an inline policy stops down at once, and stays until the sweep that down announces', async () => {
  const played = await running(`${ONE} --ttl 1h`)
  await addInline(played)
  const result = await played.run('down shop')
  expect(result.endedAt - result.startedAt).toBeLessThan(15_000)
  expect(result).toFailWith('role-in-use', `delete-role-policy --role-name ${RoleName} --policy-name theirs`)
  expect([...played.world.roles.get(RoleName).inline.keys()]).toEqual(['theirs'])
  expect(result.text).toMatch(/free of charge\. A scheduled sweep/)
  await played.wait('2h')
  await played.ok('sweep')
  expect(played.world.roles.size).toBe(0)
})

test('another role in the cluster’s instance profile stops down at once', async () => {
  const { call, run } = await running()
  await createRole((operation, input) => call('iam', operation, input), 'theirs', [])
  await call('iam', 'RemoveRoleFromInstanceProfile', { InstanceProfileName: RoleName, RoleName })
  await call('iam', 'AddRoleToInstanceProfile', { InstanceProfileName: RoleName, RoleName: 'theirs' })
  const result = await run('down shop')
  expect(result.endedAt - result.startedAt).toBeLessThan(15_000)
  expect(result).toFailWith('role-in-use', `--role-name theirs --instance-profile-name ${RoleName}`)
})

test('a role that may not list policies waits only until IAM is consistent', async () => {
  const played = await withStack()
  await createRole(played.iam, 'cleanup', [rolePolicy(permissions, 'teardown')])
  await played.ok(`up shop ${ONE}`)
  await addInline(played)
  played.actAs('cleanup')
  const result = await played.run('down shop')
  expect(result.endedAt - result.startedAt).toBeLessThan(75_000)
  expect(result).toFailWith('role-in-use', 'aws iam list-role-policies', 'aws iam delete-role-policy')
})

test('a conflict that IAM only reports for a while is waited out', async () => {
  const { fail, ok, time, world } = await running()
  const until = time.now() + 30_000
  fail('iam', 'DeleteRole', 'DeleteConflict', () => time.now() < until)
  await ok('down shop')
  expect(world.roles.size).toBe(0)
})

test('down waits for an instance in the VPC that its owner has just terminated', async () => {
  const played = await running(`${ONE} --create-vpc`)
  const { world, time, call, ok } = played
  const [{ subnetId: SubnetId }] = world.instances.values()
  const id = await launch(played, { SubnetId })
  const instance = world.instances.get(id)
  world.instances.set(id, { ...instance, state: 'shutting-down' })
  time.after(40_000, () => {
    world.instances.set(id, instance)
    void call('ec2', 'TerminateInstances', { InstanceIds: [id] })
  })
  await ok('down shop')
})

test('down does not wait for what a load balancer holds that it may not delete', async () => {
  const { fail, run } = await running('--servers 1 --agents 0 --create-vpc')
  fail('elbv2', 'DeleteLoadBalancer', 'AccessDenied')
  const { text, startedAt, endedAt } = await run('down shop')
  expect(endedAt - startedAt).toBeLessThan(15_000)
  expect(text).toContain('Costs continue for 1 load balancer until shop is deleted')
})

test('a sweep is announced for what has only the tags of Kubernetes, as the roles stay', async () => {
  const { fail, run, world, time } = await running()
  addVolume(
    world,
    'vol-0aaaaaaaaaaaaaaa1',
    { 'kubernetes.io/cluster/shop': 'owned' },
    [...world.instances.keys()][0],
    time.now(),
  )
  fail('ec2', 'DeleteVolume', 'UnauthorizedOperation')
  expect((await run('down shop')).text).toMatch(/for 1 volume until shop is deleted.*sweep tries again/)
})
