import { expect, test } from '@jest/globals'
import { IMAGES } from '../../../local-cloud/src/simulated-aws/world/image.ts'
import { ONE } from '../../operations/running.ts'
import { addBucket } from '../../phases/add-bucket.ts'
import { addVolume } from '../../phases/attachments.ts'
import { createRole, MAIN, PULL_REQUEST } from '../../security/stack.ts'
import { withStack } from '../../security/with-stack.ts'

// What the sweep of the main role does about whatever a pull request can leave. security/jobs.test.ts has what it can't create.

const FOREVER = '9999-12-31T23:59:59Z'
const BOUNDARY = 'arn:aws:iam::123456789012:policy/PullRequestBoundary'
const ANYTHING = { Statement: { Effect: 'Allow', Action: '*', Resource: '*' } }
const tagsOf = (cluster: string, expiry: string) => [
  { Key: 'rke2-action:cluster', Value: cluster },
  { Key: 'rke2-action:expires-at', Value: expiry },
]

const ALONE = '--servers 1 --agents 0 --balancer none --checks api'
const LEASE = { run: '1', repository: 'a/b', since: FOREVER, state: 'working', seconds: 60, process: '' }

/** An account in which a pull request has created the cluster pr-1. */
async function withPullRequest(options: string, PullRequestHours = '24') {
  const played = await withStack({}, { PullRequestHours })
  played.actAs(PULL_REQUEST)
  const up = await played.run(`up pr-1 ${ALONE} ${options}`)
  // Its role can't lock machines, but the cluster stays, and is tagged as protected.
  if (options.includes('--protect')) expect(up).toFailWith('protection-refused')
  else expect(up.exitCode).toBe(0)
  return { ...played, up }
}

/** The clusters that a sweep of the main role deletes 25 hours from now. */
async function sweptTomorrow({ wait, actAs, ok }) {
  await wait('25h')
  actAs(MAIN)
  return JSON.parse((await ok('sweep --json')).outputs['swept'])
}

const writeLease = ({ call }, Value: string) =>
  call('ssm', 'PutParameter', { Name: '/rke2-action/lease.pr-1/9', Type: 'String', Value })

async function createOwnProfile({ iam }) {
  await createRole(iam, 'nodes', [ANYTHING])
  await iam('CreateInstanceProfile', { InstanceProfileName: 'nodes' })
  await iam('AddRoleToInstanceProfile', { InstanceProfileName: 'nodes', RoleName: 'nodes' })
}

test('a sweep deletes a pull request’s old cluster in spite of protect and an endless lease', async () => {
  const played = await withPullRequest('--protect')
  await writeLease(played, JSON.stringify({ ...LEASE, seconds: 1e9 }))
  expect(await sweptTomorrow(played)).toEqual(['pr-1'])
  const { roles, parameters } = played.world
  expect(
    [...played.names(), ...roles.keys(), ...parameters.keys()].filter((name) => /pr-1/.test(name)),
  ).toEqual([])
})

test('a sweep deletes a pull request’s old cluster in spite of locks, a hold and an unreadable lease', async () => {
  const played = await withPullRequest('--ttl 30d')
  const { instances, tags, parameters } = played.world
  for (const { instanceId: id } of played.machines()) {
    instances.set(id, { ...instances.get(id), terminationProtected: true, stopProtected: true })
    tags.set(id, { ...tags.get(id), 'rke2-action:hold-until': 'forever' })
  }
  await writeLease(played, 'mine')
  expect([await sweptTomorrow(played), played.names(), parameters.size]).toEqual([['pr-1'], [], 0])
})

test('a sweep deletes a pull request’s security group that has no machines', async () => {
  const played = await withStack()
  const TagSpecifications = [{ ResourceType: 'security-group', Tags: tagsOf('pr-3', FOREVER) }]
  await played.call('ec2', 'CreateSecurityGroup', { GroupName: 'pr-3', Description: 'x', TagSpecifications })
  expect(await sweptTomorrow(played)).toEqual(['pr-3'])
})

test.each([
  ['a user', undefined],
  ['the main role', MAIN],
])('a sweep spares an old cluster that %s has named like a pull request’s', async (_, role) => {
  const played = await withStack()
  played.actAs(role)
  await played.ok(`up pr-1 ${ALONE} --protect`)
  expect([await sweptTomorrow(played), played.names().length]).toEqual([[], 1])
  expect((await played.ok('list')).text).not.toContain('whatever its tags say')
})

test('a sweep terminates an old machine that is tagged pr-*, and spares the young cluster that this matches', async () => {
  const { call, wait, actAs, ok, machines } = await withStack()
  const TagSpecifications = [{ ResourceType: 'instance', Tags: tagsOf('pr-*', FOREVER) }]
  const launch = { ImageId: IMAGES[0].id, InstanceType: 't3.large', MinCount: 1, MaxCount: 1 }
  await call('ec2', 'RunInstances', { ...launch, DisableApiTermination: true, TagSpecifications })
  await wait('25h')
  actAs(PULL_REQUEST)
  await ok(`up pr-young ${ALONE} --ttl 30d`)
  actAs(MAIN)
  await ok('sweep')
  expect(machines().map(({ cluster }) => cluster)).toEqual(['pr-young'])
})

test('with PullRequestHours 0, a sweep deletes nothing by its age', async () => {
  expect(await sweptTomorrow(await withPullRequest('--ttl 30d', '0'))).toEqual([])
})

test('a sweep without the stack’s role deletes nothing by its age', async () => {
  const { wait, actAs, ok } = await withPullRequest('--ttl 30d')
  await wait('25h')
  actAs()
  expect((await ok('sweep --json')).outputs['swept']).toBe('[]')
})

test('up, list and a dry run announce the deletion by age', async () => {
  const { up, wait, actAs, ok, names } = await withPullRequest('--protect')
  expect(up.text).toMatch(/after 24 hours.*PullRequestHours/)
  actAs(MAIN)
  expect((await ok('list')).text).toContain('pr-1: whatever its tags say')
  await wait('25h')
  expect((await ok('sweep --dry-run')).text).toMatch(/pr-1 is deleted \(dry run.*PullRequestHours is 24/)
  expect(names()).toHaveLength(1)
})

test('a sweep deletes stray roles and profiles below our path once they have expired or are too old', async () => {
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
  const played = await withPullRequest('--ttl 30d')
  await played.wait('25h')
  await writeLease(played, JSON.stringify(LEASE))
  played.actAs(MAIN)
  await played.ok('sweep')
  expect(played.names()).toHaveLength(1)
})

test('a sweep deletes a pull request’s old load balancer in spite of its deletion protection', async () => {
  const played = await withStack()
  played.actAs(PULL_REQUEST)
  await played.ok('up pr-1 --servers 1 --agents 0 --ttl 30d --checks api')
  const [LoadBalancerArn] = played.world.loadBalancers.keys()
  const Attributes = [{ Key: 'deletion_protection.enabled', Value: 'true' }]
  await played.call('elbv2', 'ModifyLoadBalancerAttributes', { LoadBalancerArn, Attributes })
  expect([await sweptTomorrow(played), played.world.loadBalancers.size]).toEqual([['pr-1'], 0])
})

test('a sweep deletes old buckets and parameters of pull requests by their names, whatever their tags say', async () => {
  const { actAs, ok, wait, world, call, time } = await withPullRequest('--protect')
  actAs(MAIN)
  await ok(`up pr-main ${ALONE} --protect`)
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
})

test('a pr- cluster with the user’s instance profile is spared while it has a machine, and can’t be protected', async () => {
  const played = await withStack()
  await createOwnProfile(played)
  await played.refused(`up pr-demo ${ALONE} --protect --instance-profile nodes`, 'protect-with-profile')
  await played.ok(`up pr-demo ${ALONE} --ttl 30d --instance-profile nodes`)
  await played.refused('up pr-demo --protect', 'protect-with-profile')
  expect([await sweptTomorrow(played), played.names().length]).toEqual([[], 1])
  expect(played.world.parameters.has('/rke2-action/pr-demo/token')).toBe(true)
})

test.each([
  'demo --protect --instance-profile nodes',
  'pr-other --protect',
  'pr-other --instance-profile nodes',
])('plan %s is accepted', async (options) => {
  const played = await withStack()
  await createOwnProfile(played)
  expect((await played.run(`plan ${options} ${ONE}`)).exitCode).toBe(0)
})
