import { AuthorizeSecurityGroupIngressCommand, CreateSecurityGroupCommand } from '@aws-sdk/client-ec2'
import { CreateLoadBalancerCommand as CreateClassicBalancerCommand } from '@aws-sdk/client-elastic-load-balancing'
import {
  CreateListenerCommand,
  CreateLoadBalancerCommand,
  CreateTargetGroupCommand,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import {
  AddRoleToInstanceProfileCommand,
  CreateInstanceProfileCommand,
  CreateRoleCommand,
  PutRolePolicyCommand,
} from '@aws-sdk/client-iam'
import { CreateActivationCommand } from '@aws-sdk/client-ssm'
import { expect, test } from '@jest/globals'
import { AwsFault, type Handler } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { terminateInstances } from '../../../src/platform/aws/instances.ts'
import { registerTargets } from '../../../src/platform/balancer/target-groups.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import type { Log } from '../../../src/runtime/log.ts'
import {
  addHybridNode,
  addVolume,
  createdByController,
  createdByKubernetes,
} from '../../phases/attachments.ts'
import { tearDown } from '../../phases/removal.ts'
import { wrapHandlers } from '../../simulator/account/wrap-handlers.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const OURS = [{ Key: 'rke2-action:cluster', Value: 'pr-42' }]

test('resources that the cluster created are deleted with it, and those of others are kept', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  await createdByKubernetes(context.aws, world, 'pr-42')
  addVolume(world, 'vol-0bbbbbbbbbbbbbbb1', { 'kubernetes.io/cluster/pr-42': 'shared' })
  addVolume(world, 'vol-0bbbbbbbbbbbbbbb2', { 'kubernetes.io/cluster/pr-421': 'owned' })
  addVolume(world, 'vol-0bbbbbbbbbbbbbbb3', {
    'kubernetes.io/cluster/pr-42': 'owned',
    'aws:eks:cluster-name': 'pr-42',
  })
  addVolume(world, 'vol-0bbbbbbbbbbbbbbb4', {
    'kubernetes.io/cluster/pr-42': 'owned',
    'rke2-action:cluster': 'other',
  })
  const { removed, residue } = await tearDown(context)
  expect(removed).toMatchObject({
    'load balancers': expect.arrayContaining(['a1', 'pr-42-rke2']),
    'classic load balancers': ['c1'],
    'target groups': expect.arrayContaining(['k8s-a1', 'pr-42-6443', 'pr-42-9345']),
    'security groups': expect.arrayContaining(['k8s-elb-a1', 'k8s-elb-c1', 'pr-42-nodes', 'pr-42-balancer']),
    volumes: ['vol-0aaaaaaaaaaaaaaa1'],
  })
  expect(Object.values(residue).flat()).toEqual([])
  expect([...world.volumes.keys()].map((id) => id.slice(-2))).toEqual(['b1', 'b2', 'b3', 'b4'])
  expect([...world.securityGroups.values()].map(({ name }) => name)).toEqual(['default'])
})

test('a classic load balancer with another cluster’s tag is kept', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  const others: Record<string, Record<string, string>> = {
    shared: { 'kubernetes.io/cluster/pr-42': 'shared' },
    alike: { 'kubernetes.io/cluster/pr-421': 'owned' },
    eks: { 'kubernetes.io/cluster/pr-42': 'owned', 'aws:eks:cluster-name': 'pr-42' },
    theirs: { 'kubernetes.io/cluster/pr-42': 'owned', 'rke2-action:cluster': 'other' },
    none: {},
  }
  for (const [LoadBalancerName, tags] of Object.entries(others)) {
    await context.aws.classicElb.send(
      new CreateClassicBalancerCommand({
        LoadBalancerName,
        Listeners: [{ Protocol: 'TCP', LoadBalancerPort: 80, InstancePort: 80 }],
        Subnets: [...world.network.subnets.keys()],
      }),
    )
    world.tags.set(world.classicBalancers.get(LoadBalancerName)?.arn ?? '', tags)
  }
  const { removed } = await tearDown(context)
  expect(removed['classic load balancers']).toEqual([])
  expect([...world.classicBalancers.keys()]).toEqual(Object.keys(others))
})

test('resources of the AWS Load Balancer Controller are deleted with the cluster, and another cluster’s are kept', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  await createdByController(context.aws, world, 'pr-42')
  const create = (name: string, tags: Record<string, string>) =>
    context.aws.ec2.send(
      new CreateSecurityGroupCommand({
        GroupName: name,
        Description: 'of the controller',
        TagSpecifications: [
          {
            ResourceType: 'security-group',
            Tags: Object.entries(tags).map(([Key, Value]) => ({ Key, Value })),
          },
        ],
      }),
    )
  await create('k8s-other', { 'elbv2.k8s.aws/cluster': 'pr-421' })
  await create('k8s-ours', { 'elbv2.k8s.aws/cluster': 'pr-42', 'rke2-action:cluster': 'other' })
  const { removed, residue } = await tearDown(context)
  expect(removed).toMatchObject({
    'load balancers': expect.arrayContaining(['b1', 'pr-42-rke2']),
    'target groups': expect.arrayContaining(['k8s-b1']),
    'security groups': expect.arrayContaining(['k8s-elb-b1']),
  })
  expect(Object.values(residue).flat()).toEqual([])
  expect([...world.loadBalancers.keys(), ...world.targetGroups.keys()]).toEqual([])
  expect([...world.securityGroups.values()].map(({ name }) => name)).toEqual([
    'default',
    'k8s-other',
    'k8s-ours',
  ])
})

test('a load balancer of a controller with another cluster name is reported once and kept', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  await createdByController(context.aws, world, 'pr-42', 'shop')
  const { residue } = await tearDown(context)
  expect(Object.values(residue).flat()).toEqual([])
  const [left] = [...world.loadBalancers.values()]
  expect(left?.name).toBe('b1')
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([
    expect.stringMatching(
      /not deleted.*: b1, k8s-b1. Could send traffic to the machines of pr-42.*another cluster may need/,
    ),
  ])
  expect(lines.join('\n')).toContain(
    `\n  aws elbv2 delete-load-balancer --load-balancer-arn ${left?.arn} --region eu-west-1\n`,
  )
  expect(lines.join('\n')).not.toContain('nothing is left')
})

/** A cluster whose machine is a target of a controller with another cluster name. No security group shows that. */
async function targetedByController() {
  const cluster = await fakeCluster({ servers: 1, agents: 0 })
  const { context, world } = cluster
  await provisionNodes.run(context)
  const { elb } = context.aws
  const { instanceId, vpcId: VpcId, subnetId } = (await context.nodes()).servers[0]
  const Tags = [{ Key: 'elbv2.k8s.aws/cluster', Value: 'web' }]
  const create = async (Name: string) =>
    (await elb.send(new CreateTargetGroupCommand({ Name, Protocol: 'TCP', Port: 30080, VpcId, Tags })))
      .TargetGroups[0].TargetGroupArn
  const group = await create('k8s-web')
  await create('k8s-elsewhere')
  await registerTargets(elb, group, [instanceId])
  await elb.send(new CreateLoadBalancerCommand({ Name: 'web', Type: 'network', Subnets: [subnetId], Tags }))
  const balancer = [...world.loadBalancers.values()].find(({ name }) => name === 'web').arn
  const DefaultActions = [{ Type: 'forward', TargetGroupArn: group }]
  await elb.send(
    new CreateListenerCommand({ LoadBalancerArn: balancer, Protocol: 'TCP', Port: 80, DefaultActions }),
  )
  return { ...cluster, group, balancer }
}

test('target groups of another controller that point at the machines are named with their load balancer, and kept', async () => {
  const { context, world, lines, group, balancer } = await targetedByController()
  await tearDown(context)
  const warnings = lines.filter((line) => line.startsWith('warning'))
  expect(warnings).toEqual([expect.stringContaining(': web, k8s-web. ')])
  expect(warnings[0]).toContain(`--load-balancer-arn ${balancer} --region eu-west-1
  aws elbv2 delete-target-group --target-group-arn ${group} --region eu-west-1`)
  expect([world.loadBalancers.size, world.targetGroups.size]).toEqual([1, 2])
})

test('a role that may not read targets deletes the cluster, and says what it could not check', async () => {
  const { context, lines, failCall } = await targetedByController()
  failCall('DescribeTargetHealth', () => new AwsFault('AccessDenied', 'You may not'))
  expect(Object.values((await tearDown(context)).residue).flat()).toEqual([])
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([])
  expect(lines.join('\n')).toMatch(/could not check whether other target groups .* You may not/)
})

test('the machines of a copy are called the copy’s, as they have the names of the original', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const [id] = world.instances.keys()
  world.tags.set(id, { ...world.tags.get(id), 'rke2-action:node-prefix': 'staging' })
  expect((await tearDown(context)).removed['instances']).toEqual([`pr-42’s copy of staging-server-1 (${id})`])
  expect(lines.join('\n')).not.toMatch(/(?<!copy of )staging-server-1/)
})

test('an attached volume without a cluster tag is reported and kept', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const [machine] = world.instances.keys()
  const claim = {
    'kubernetes.io/created-for/pvc/name': 'data',
    'kubernetes.io/created-for/pvc/namespace': 'shop',
  }
  addVolume(world, 'vol-0ccccccccccccccc1', claim, machine)
  addVolume(world, 'vol-0ccccccccccccccc2', { 'kubernetes.io/cluster/pr-42': 'owned' }, machine)
  addVolume(world, 'vol-0ccccccccccccccc3', {})
  await tearDown(context)
  expect([...world.volumes.keys()]).toEqual(['vol-0ccccccccccccccc1', 'vol-0ccccccccccccccc3'])
  const warnings = lines.filter((line) => line.startsWith('warning'))
  expect(warnings).toHaveLength(1)
  expect(warnings[0]).toContain('vol-0ccccccccccccccc1 (claim shop/data). Was attached to a machine of pr-42')
  expect(warnings[0]).toContain(
    '\n  aws ec2 delete-volume --volume-id vol-0ccccccccccccccc1 --region eu-west-1',
  )
})

test('detached CSI volumes are reported after the machines shut themselves down', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  await terminateInstances(context.aws.ec2, [...world.instances.keys()])
  const byDriver = { 'ebs.csi.aws.com/cluster': 'true', CSIVolumeName: 'pvc-1' }
  addVolume(world, 'vol-0ddddddddddddddd1', byDriver)
  addVolume(world, 'vol-0ddddddddddddddd2', byDriver, undefined, Date.now() - 3600_000)
  addVolume(world, 'vol-0ddddddddddddddd3', { ...byDriver, 'kubernetes.io/cluster/other': 'owned' })
  addVolume(world, 'vol-0ddddddddddddddd4', { ...byDriver, 'rke2-action:cluster': 'other' })
  addVolume(world, 'vol-0ddddddddddddddd5', byDriver, 'i-0aaaaaaaaaaaaaaaa')
  addVolume(world, 'vol-0ddddddddddddddd6', {})
  await tearDown(context)
  expect(world.volumes.size).toBe(6)
  const warnings = lines.filter((line) => line.startsWith('warning'))
  expect(warnings).toHaveLength(1)
  expect(warnings[0]).toMatch(/vol-0d+1. Created by an EBS CSI driver since \S+Z, not attached/)
  expect(warnings[0]?.match(/aws ec2 delete-volume .*/g)).toEqual([
    'aws ec2 delete-volume --volume-id vol-0ddddddddddddddd1 --region eu-west-1',
  ])
})

test('snapshots with the cluster’s tag are reported and not deleted', async () => {
  const { context, world, lines, failCall } = await fakeCluster({ servers: 1, agents: 0 })
  const create = (id: string, tags: Record<string, string>) => {
    world.snapshots.set(id, { id, volumeId: 'vol-0ffffffffffffffff', sizeGib: 8, startedAt: 0 })
    world.tags.set(id, tags)
  }
  create('snap-0aaaaaaaaaaaaaaa1', { 'kubernetes.io/cluster/pr-42': 'owned' })
  create('snap-0aaaaaaaaaaaaaaa2', { 'kubernetes.io/cluster/pr-421': 'owned' })
  create('snap-0aaaaaaaaaaaaaaa3', { 'kubernetes.io/cluster/pr-42': 'owned', 'rke2-action:cluster': 'other' })
  await tearDown(context)
  expect(world.snapshots.size).toBe(3)
  expect(lines.filter((line) => line.startsWith('warning'))).toEqual([
    expect.stringMatching(
      /0.40 USD a month.*with the tag kubernetes.io\/cluster\/pr-42 .*:\n {2}aws ec2 delete-snapshot --snapshot-id snap-0a+1 --region eu-west-1$/,
    ),
  ])
  failCall('DescribeSnapshots', () => new AwsFault('AccessDenied', 'not authorized'))
  await tearDown(context)
  expect(lines.join('\n')).toContain(
    'snapshots of pr-42 may remain, because they could not be listed: not authorized',
  )
})

test('when the age of a cluster is unknown, all detached CSI volumes are reported', async () => {
  const { context, world, lines } = await fakeCluster({ servers: 1, agents: 0 })
  addVolume(world, 'vol-0ddddddddddddddd1', { 'ebs.csi.aws.com/cluster': 'true' }, undefined, 0)
  await tearDown(context)
  expect(lines.join('\n')).toMatch(/warning .*vol-0d+1. Created by an EBS CSI driver, not attached/)
})

test('deletes activations, and deregisters their machines', async () => {
  const { context, world } = await fakeCluster()
  const trust = {
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', Principal: { Service: 'ssm.amazonaws.com' }, Action: 'sts:AssumeRole' }],
  }
  await context.aws.iam.send(
    new CreateRoleCommand({ RoleName: 'hybrid', AssumeRolePolicyDocument: JSON.stringify(trust) }),
  )
  const activate = (Tags: typeof OURS) =>
    context.aws.ssm.send(new CreateActivationCommand({ IamRole: 'hybrid', Tags }))
  const { ActivationId: id = '' } = await activate(OURS)
  await activate([{ Key: 'rke2-action:cluster', Value: 'other' }])
  const nodeId = 'mi-0123456789abcdef0'
  addHybridNode(world, { nodeId, activationId: id, cluster: 'pr-42' })
  const { removed } = await tearDown(context)
  expect(removed).toMatchObject({ activations: [id], 'hybrid nodes': [`edge-1 (${nodeId})`] })
  expect(world.activations.size).toBe(1)
  expect(world.registrations.size).toBe(0)
})

test('a kind that can’t be deleted does not stop the others, and is reported with a hint', async () => {
  const { context, world, failCall } = await fakeCluster({ servers: 1, agents: 0 }, undefined)
  await provisionNodes.run(context)
  failCall('DeleteTargetGroup', () => new AwsFault('AccessDenied', 'not authorized to DeleteTargetGroup'))
  const failure = await tearDown(context).catch((error: unknown) => error)
  expect(failure).toFailWith('deletion-failed', /target groups: .*DeleteTargetGroup\n→ .*role/)
  expect(failure).toFailWith('resources-left', 'pr-42-6443', 'pr-42-9345')
  expect(describeError(failure)).not.toMatch(/instances:|security groups:|parameters:/)
  expect([world.roles.size, world.parameters.size, world.securityGroups.size]).toEqual([0, 0, 1])
})

test('a security group that somebody else’s rule references is reported with the rule’s group', async () => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const nodes = [...world.securityGroups.values()].find(({ name }) => name === 'pr-42-nodes')
  const { GroupId } = await context.aws.ec2.send(
    new CreateSecurityGroupCommand({ GroupName: 'database', Description: 'of somebody else' }),
  )
  await context.aws.ec2.send(
    new AuthorizeSecurityGroupIngressCommand({
      GroupId,
      IpPermissions: [
        { IpProtocol: 'tcp', FromPort: 5432, ToPort: 5432, UserIdGroupPairs: [{ GroupId: nodes?.id }] },
      ],
    }),
  )
  const failure = await tearDown(context, 4).catch((error: unknown) => error)
  const command = `aws ec2 revoke-security-group-ingress --group-id ${GroupId} --ip-permissions 'IpProtocol=tcp,FromPort=5432,ToPort=5432,UserIdGroupPairs=[{GroupId=${nodes?.id}}]' --region eu-west-1`
  expect(failure).toFailWith('deletion-blocked', `${GroupId} (database)`, command)
  expect(failure).toFailWith('resources-left', 'pr-42-nodes')
})

test('credentials that expire during a teardown are reported once, with what to do', async () => {
  const { context, failCall } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const over = () => new AwsFault('ExpiredToken', 'The security token included in the request is expired')
  // The credentials expire from here on, so only the first resources are deleted.
  const log: Log = {
    ...context.log,
    info: (line) => {
      if (!line.startsWith('terminating')) return
      for (const operation of ['DescribeLoadBalancers', 'DescribeParameters', 'DescribeVolumes'])
        failCall(operation, over)
    },
  }
  const failure = (await tearDown({ ...context, log }).catch((error: unknown) => error)) as Error
  expect(failure).toFailWith('credentials-rejected', 'expired', /→ .*teardown/)
})

/** EC2 lists no machine until `isShown` returns true for a call of the teardown. */
async function withLateMachine(isShown: (operation: string, input: unknown) => boolean) {
  let hides = false
  const cluster = await fakeCluster({ servers: 1, agents: 0 }, (_, handlers) => {
    const watched = wrapHandlers(handlers, (input, { operation }) => {
      if (isShown(operation, input)) hides = false
    })
    const ec2 = watched.ec2 ?? {}
    const show: Handler = (input, call) => ec2['DescribeInstances']?.(input, call)
    const DescribeInstances: Handler = (input, call) => (hides ? { Reservations: [] } : show(input, call))
    return { ...watched, ec2: { ...ec2, DescribeInstances } }
  })
  await provisionNodes.run(cluster.context)
  hides = true
  return cluster
}

test.each<[string, (operation: string, input: unknown) => boolean]>([
  ['while it blocks its security group', (operation) => operation === 'DeleteSecurityGroup'],
  // This call looks for the holder of the group at the end of the wait.
  [
    'after all waits',
    (operation, input) =>
      operation === 'DescribeNetworkInterfaces' && JSON.stringify(input).includes('"group-id"'),
  ],
])('a machine that EC2 lists late is terminated too: %s', async (_, isShown) => {
  const { context, world } = await withLateMachine(isShown)
  const { removed, residue } = await tearDown(context, 15)
  expect(removed['instances']).toEqual([expect.stringMatching(/^pr-42-server-1 /)])
  expect(Object.values(residue).flat()).toEqual([])
  expect([...world.instances.values()].filter(({ state }) => state !== 'terminated')).toEqual([])
  expect([...world.securityGroups.values()].map(({ name }) => name)).toEqual(['default'])
})

const ACCESS = 'rke2-pr-42-eu-west-1'

test.each<[string, { role: boolean; profile: boolean }]>([
  ['neither is tagged', { role: false, profile: false }],
  ['only the role is tagged', { role: true, profile: false }],
  ['only the profile is tagged', { role: false, profile: true }],
])('a role or profile with the cluster’s name but without its tag is kept: %s', async (_, own) => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  const { iam } = context.aws
  const both = { InstanceProfileName: ACCESS, RoleName: ACCESS }
  const tagged = (isOwn: boolean) => (isOwn ? { Tags: OURS } : {})
  const trust = { AssumeRolePolicyDocument: '{"Statement":[]}' }
  await iam.send(new CreateRoleCommand({ RoleName: ACCESS, ...trust, ...tagged(own.role) }))
  await iam.send(new CreateInstanceProfileCommand({ InstanceProfileName: ACCESS, ...tagged(own.profile) }))
  await iam.send(new AddRoleToInstanceProfileCommand(both))
  await tearDown(context)
  expect([world.roles.size, world.profiles.size]).toEqual([own.role ? 0 : 1, own.profile ? 0 : 1])
  const kept = [...world.profiles.values()].map(({ roleName }) => roleName)
  if (!own.role && !own.profile) expect(kept).toEqual([ACCESS])
})

test('retries a profile that IAM still lists with a role', async () => {
  let conflicts = 2
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 }, (_, handlers) =>
    wrapHandlers(handlers, (_, { operation }) => {
      if (operation === 'DeleteInstanceProfile' && conflicts-- > 0)
        throw new AwsFault('DeleteConflict', 'Cannot delete entity, must remove roles first.')
    }),
  )
  await provisionNodes.run(context)
  await tearDown(context)
  expect([world.roles.size, world.profiles.size]).toEqual([0, 0])
})

test('a role with additional attachments is reported with the command that removes them', async () => {
  const { context } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  const own = { PolicyName: 'own', PolicyDocument: '{"Statement":[]}' }
  await context.aws.iam.send(new PutRolePolicyCommand({ RoleName: ACCESS, ...own }))
  const failure = await tearDown(context, 4).catch((error: unknown) => error)
  expect(failure).toFailWith('role-in-use', `delete-role-policy --role-name ${ACCESS} --policy-name own`)
  expect(failure).toFailWith('resources-left', `role ${ACCESS}\n→`)
})

test.each([
  'DescribeInstances',
  'TerminateInstances',
  'DeleteLoadBalancer',
  'DescribeSecurityGroups',
  'DeleteRole',
])('an outage of %s is waited out, and nothing is left', async (operation) => {
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run(context)
  world.faults.inject({ name: `error-before:${operation}`, count: 8 })
  const { residue } = await tearDown(context)
  expect(world.faults.pending()).toEqual([])
  expect(Object.values(residue).flat()).toEqual([])
  expect([world.loadBalancers.size, world.roles.size, world.securityGroups.size]).toEqual([0, 0, 1])
})

test('deleted resources that AWS still lists for a while don’t count as leftovers', async () => {
  let stale = 5
  const { context, world } = await fakeCluster({ servers: 1, agents: 0 }, (world, handlers) => {
    const iam = handlers.iam ?? {}
    let shown: unknown
    const GetRole: Handler = async (input, call) => {
      if (world.roles.size || !shown || stale-- <= 0) shown = await iam['GetRole']?.(input, call)
      return shown
    }
    return { ...handlers, iam: { ...iam, GetRole } }
  })
  await provisionNodes.run(context)
  const { residue } = await tearDown(context)
  expect([stale <= 0, world.roles.size]).toEqual([true, 0])
  expect(Object.values(residue).flat()).toEqual([])
})
