import { expect, test } from '@jest/globals'
import { addBucket } from '../../phases/add-bucket.ts'
import { addVolume } from '../../phases/attachments.ts'
import { createRole, MAIN, PULL_REQUEST } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'
import { ONE } from '../running.ts'

// What the sweep of the main role does about whatever a pull request can leave. security/jobs.test.ts has what it can't create.

const FOREVER = '9999-12-31T23:59:59Z'
const BOUNDARY = 'arn:aws:iam::123456789012:policy/PullRequestBoundary'
const ANYTHING = { Statement: { Effect: 'Allow', Action: '*', Resource: '*' } }
const tagsOf = (cluster: string, expiry: string) => [
  { Key: 'rke2-action:cluster', Value: cluster },
  { Key: 'rke2-action:expires-at', Value: expiry },
]

test('it ends the clusters of pull requests by their age, and no cluster that somebody else gave such a name', async () => {
  const { actAs, ok, run, wait, machines, world, call, iam, update } = await withStack(
    {},
    { PullRequestHours: '0' },
  )
  const clusters = () =>
    [...new Set(machines().map(({ cluster }) => cluster))].toSorted((a, b) => a.localeCompare(b))
  await createRole(iam, 'nodes', [ANYTHING])
  await iam('CreateInstanceProfile', { InstanceProfileName: 'nodes' })
  await iam('AddRoleToInstanceProfile', { InstanceProfileName: 'nodes', RoleName: 'nodes' })
  await ok(`up pr-profile ${ONE} --protect --instance-profile nodes`)
  await ok(`up pr-user ${ONE} --protect`)
  actAs(MAIN)
  await ok(`up pr-main ${ONE} --protect`)
  actAs(PULL_REQUEST)
  await ok(`up pr-1 ${ONE} --protect`)
  await ok(`up pr-2 ${ONE} --ttl 30d`)
  // It can launch machines with both protections, set any tag at the launch, and write any lease.
  for (const { instanceId: id } of machines('pr-2')) {
    world.instances.set(id, { ...world.instances.get(id), terminationProtected: true, stopProtected: true })
    world.tags.set(id, { ...world.tags.get(id), 'rke2-action:hold-until': 'forever' })
  }
  const lease = { run: '1', repository: 'a/b', since: FOREVER, state: 'working', seconds: 1e9, process: '' }
  for (const [cluster, Value] of [
    ['pr-1', JSON.stringify(lease)],
    ['pr-2', 'mine'],
  ])
    await call('ssm', 'PutParameter', { Name: `/rke2-action/lease.${cluster}/9`, Type: 'String', Value })
  const TagSpecifications = [{ ResourceType: 'security-group', Tags: tagsOf('pr-3', FOREVER) }]
  await call('ec2', 'CreateSecurityGroup', { GroupName: 'pr-3', Description: 'x', TagSpecifications })
  // No cluster has this name, and in a filter of EC2 it would match all the others.
  const { imageId: ImageId } = world.instances.get(machines('pr-1')[0].instanceId)
  const misnamed = [{ ResourceType: 'instance', Tags: tagsOf('pr-*', FOREVER) }]
  const launch = { ImageId, InstanceType: 't3.large', MinCount: 1, MaxCount: 1, DisableApiTermination: true }
  const [{ Instances }] = await call('ec2', 'RunInstances', { ...launch, TagSpecifications: misnamed })

  await wait('25h')
  actAs(MAIN)
  expect((await run('sweep --json')).outputs['swept']).toBe('[]')
  await update({ PullRequestHours: '24' })
  actAs(PULL_REQUEST)
  expect((await ok(`up pr-young ${ONE} --protect`)).text).toMatch(/after 24 hours.*PullRequestHours/)
  // Only the role of the stack has the order.
  actAs()
  expect((await run('sweep --json')).outputs['swept']).toBe('[]')
  actAs(MAIN)
  const overruled = (await ok('list')).text.match(/pr-\w+(?=: whatever its tags say)/g)
  expect(overruled?.toSorted((a, b) => a.localeCompare(b))).toEqual(['pr-1', 'pr-2', 'pr-young'])
  expect((await ok('sweep --dry-run')).text).toMatch(/pr-1 is deleted \(dry run.*PullRequestHours is 24/)
  expect(clusters()).toContain('pr-1')
  expect((await ok('sweep --json')).outputs['swept']).toBe('["pr-1","pr-2","pr-3"]')
  expect(world.instances.get(Instances[0].InstanceId).state).toBe('terminated')
  expect(clusters()).toEqual(['pr-main', 'pr-profile', 'pr-user', 'pr-young'])
  expect([...world.roles.keys(), ...world.parameters.keys()].filter((name) => /pr-\d/.test(name))).toEqual([])
})

test('it finds the roles and profiles below our path, with all inline policies', async () => {
  const { actAs, ok, wait, world, iam, time } = await withStack()
  const soon = new Date(time.now() + 3_600_000).toISOString()
  const Path = '/rke2-action/'
  const role = (name: string, Tags: object[], more = {}) =>
    createRole(iam, name, [ANYTHING, ANYTHING], { Path, Tags, ...more })
  const profile = async (InstanceProfileName: string, Tags: object[], RoleName?: string) => {
    await iam('CreateInstanceProfile', { InstanceProfileName, Path, Tags })
    if (RoleName) await iam('AddRoleToInstanceProfile', { InstanceProfileName, RoleName })
  }
  const left = () =>
    [...world.roles.keys(), ...world.profiles.keys()].filter((name) => !name.startsWith('ci-'))
  const ofPullRequest = { PermissionsBoundary: BOUNDARY }
  await role('rke2-pr-1-eu-west-1', tagsOf('pr-1', soon), ofPullRequest)
  await profile('rke2-pr-1-holder', tagsOf('pr-1', FOREVER), 'rke2-pr-1-eu-west-1')
  await role('rke2-shop-extra', tagsOf('shop', soon))
  await profile('rke2-shop-extra', tagsOf('shop', soon), 'rke2-shop-extra')
  await profile('rke2-gone-eu-west-1', tagsOf('gone', soon))
  await role('rke2-pr-outsider', tagsOf('pr-1', FOREVER), ofPullRequest)
  await role('rke2-pr-2-xx-nowhere-1', tagsOf('pr-2', soon), ofPullRequest)
  await role('rke2-pr-hidden', [{ Key: 'RKE2-ACTION:CLUSTER', Value: 'pr-1' }], ofPullRequest)
  // Another region's sweep decides about the first two. The others are not ours, or have not expired.
  await role('rke2-shop-us-east-1', tagsOf('shop', soon))
  await profile('rke2-shop-us-east-1', tagsOf('shop', soon), 'rke2-shop-us-east-1')
  await role('rke2-pr-untagged', [])
  await role('rke2-elsewhere', tagsOf('shop', soon), { Path: '/' })
  await role('rke2-shop-kept', tagsOf('shop', FOREVER))
  const staying = [
    'rke2-shop-us-east-1',
    'rke2-pr-untagged',
    'rke2-elsewhere',
    'rke2-shop-kept',
    'rke2-shop-us-east-1',
  ]

  actAs(MAIN)
  await wait('2h')
  const before = left()
  expect((await ok('sweep --dry-run')).text).toContain('the role rke2-shop-extra is deleted (dry run')
  expect(left()).toEqual(before)
  await ok('sweep')
  expect(left().filter((name) => !staying.includes(name))).toEqual([
    'rke2-pr-outsider',
    'rke2-pr-2-xx-nowhere-1',
    'rke2-pr-hidden',
    'rke2-pr-1-holder',
  ])
  await wait('23h')
  await ok('sweep')
  expect(left()).toEqual(staying)
})

test('what a pull request has tagged with an invalid name is deleted once it is too old, but not in a dry run', async () => {
  const { actAs, ok, refused, fail, wait, world, time } = await withStack({}, { PullRequestHours: '24' })
  addVolume(world, 'vol-0ddddddddddddddd1', { 'rke2-action:cluster': 'pr-No_Name' }, undefined, time.now())
  actAs(MAIN)
  await ok('sweep')
  await wait('25h')
  await ok('sweep --dry-run')
  const recover = fail('ec2', 'DeleteVolume', 'Blocked')
  await refused('sweep', 'aws-refused')
  recover()
  addVolume(world, 'vol-0ddddddddddddddd2', { 'rke2-action:cluster': 'shop' }, undefined, time.now())
  await ok('sweep')
  expect([...world.volumes.keys()]).toEqual(['vol-0ddddddddddddddd2'])
})

test('a cluster that is too old stays while a run has a valid lease on it', async () => {
  const { actAs, ok, call, wait, names } = await withStack({}, { PullRequestHours: '24' })
  actAs(PULL_REQUEST)
  await ok(`up pr-1 ${ONE} --ttl 30d`)
  await wait('25h')
  const lease = { run: '1', repository: 'a/b', since: FOREVER, state: 'working', seconds: 60, process: '' }
  await call('ssm', 'PutParameter', {
    Name: '/rke2-action/lease.pr-1/9',
    Type: 'String',
    Value: JSON.stringify(lease),
  })
  actAs(MAIN)
  await ok('sweep')
  expect(names()).toHaveLength(2)
})

test('it deletes a locked load balancer, and buckets and parameters whatever their tags and keys', async () => {
  const { actAs, ok, wait, world, call, time } = await withStack()
  actAs(MAIN)
  await ok(`up pr-main ${ONE} --protect`)
  actAs(PULL_REQUEST)
  await ok('up pr-1 --servers 1 --agents 0 --protect')
  const [LoadBalancerArn] = world.loadBalancers.keys()
  const Attributes = [{ Key: 'deletion_protection.enabled', Value: 'true' }]
  await call('elbv2', 'ModifyLoadBalancerAttributes', { LoadBalancerArn, Attributes })
  for (const cluster of ['pr-1', 'pr-2', 'pr-main', 'prod']) {
    const bucket = addBucket(world, cluster, { 'rke2-action:cluster': 'pr-1' })
    bucket.objects.set('x-an/rke2-action.tmp/large', {
      body: Buffer.from('x'),
      etag: '""',
      modified: new Date(0),
    })
    await call('ssm', 'PutParameter', { Name: `/rke2-action/${cluster}/junk`, Type: 'String', Value: 'x' })
  }
  await wait('25h')
  Object.assign(addBucket(world, 'pr-young', {}), { createdAt: time.now() })
  actAs(MAIN)
  await ok('sweep')
  const left = [...world.buckets.keys(), ...world.parameters.keys()].filter((name) => /-an$|junk/.test(name))
  expect(left.map((name) => /pr(-[a-z0-9]+|od)/.exec(name)[0])).toEqual([
    'pr-main',
    'prod',
    'pr-young',
    'pr-main',
    'prod',
  ])
  expect(world.loadBalancers.size).toBe(0)
})

test('a cluster that only its machines tell from a pull request’s is warned about, and spared while it has one', async () => {
  const { actAs, ok, wait, world, iam, names } = await withStack()
  await createRole(iam, 'nodes', [ANYTHING])
  await iam('CreateInstanceProfile', { InstanceProfileName: 'nodes' })
  await iam('AddRoleToInstanceProfile', { InstanceProfileName: 'nodes', RoleName: 'nodes' })
  const warningOf = async (line: string) => /.*last machine.*/.exec((await ok(`${line} ${ONE}`)).text)?.[0]
  expect(await warningOf('up pr-demo --protect --instance-profile nodes')).toContain(
    'even if it is protected',
  )
  expect(await warningOf('plan demo --protect --instance-profile nodes')).toBeUndefined()
  expect(await warningOf('plan pr-other --protect')).toBeUndefined()
  expect(await warningOf('plan pr-other --instance-profile nodes')).toBeUndefined()
  await wait('25h')
  actAs(MAIN)
  await ok('sweep')
  expect(names()).toHaveLength(2)
  expect(world.parameters.has('/rke2-action/pr-demo/token')).toBe(true)
})
