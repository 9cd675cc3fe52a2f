import { expect, test } from '@jest/globals'
import { after, ONE, running } from '../../operations/running.ts'
import { addBucket } from '../../phases/add-bucket.ts'
import { addOutboundCycle } from '../../phases/attachments.ts'

const deny = ({ world }, ...NotAction: string[]) =>
  Object.assign(world, { userPolicy: { Statement: [{ Effect: 'Allow', NotAction, Resource: ['*'] }] } })

const BALANCED = '--servers 1 --agents 0'

test('a cluster that waits delays no other, and the summary says what remains', async () => {
  const { fail, world, wait, run, before, time } = await after(
    ...['a', 'b', 'c'].map((name) => `up ${name} ${name === 'c' ? BALANCED : ONE} --checks api`),
  )
  await wait('2d')
  const isStuck = ({ GroupId }) => /^[ab]-/.test(world.securityGroups.get(GroupId).name)
  fail('ec2', 'DeleteSecurityGroup', 'DependencyViolation', isStuck)
  let deletedAt = Number.NaN
  before('elbv2', 'DeleteLoadBalancer', () => {
    deletedAt = time.now()
  })
  const { startedAt, endedAt, outputs } = await run('sweep --timeout 1m --json')
  expect(deletedAt - startedAt).toBeLessThan(10_000)
  expect(endedAt - startedAt).toBeLessThan(90_000)
  expect([outputs['swept'], outputs['kept']]).toEqual(['["c"]', '["a","b"]'])
  expect(JSON.parse(outputs['report'])[0].found).toMatchObject({
    'security groups': ['a-nodes'],
    parameters: [],
  })
})

test('outbound rules that name each other are revoked, or named at once if the role may not', async () => {
  const played = await running(BALANCED)
  addOutboundCycle(played.world, 'shop')
  await played.wait('2d')
  const repair = played.fail('ec2', 'RevokeSecurityGroupEgress', 'UnauthorizedOperation')
  const refused = await played.run('sweep --timeout 1m')
  expect(refused.text).toContain('aws ec2 revoke-security-group-egress --group-id')
  expect(refused.endedAt - refused.startedAt).toBeLessThan(15_000)
  repair()
  await played.ok('sweep')
  expect(played.world.securityGroups.size).toBe(1)
})

test('somebody else’s outbound rule is named at once, and stays', async () => {
  const { call, world, run } = await running()
  const nodes = [...world.securityGroups.values()].find(({ name }) => name === 'shop-nodes')
  const [{ GroupId }] = await call('ec2', 'CreateSecurityGroup', { GroupName: 'db', Description: 'x' })
  const IpPermissions = [{ IpProtocol: '-1', UserIdGroupPairs: [{ GroupId: nodes.id }] }]
  await call('ec2', 'AuthorizeSecurityGroupEgress', { GroupId, IpPermissions })
  const result = await run('down shop --timeout 1m')
  expect(result).toFailWith('deletion-blocked', `revoke-security-group-egress --group-id ${GroupId}`)
})

test('a cluster that can’t be read is listed as kept, and with a teardown once it has expired', async () => {
  const played = await running()
  played.fail('ec2', 'DescribeVpcEndpoints', 'UnauthorizedOperation')
  expect((await played.run('sweep')).text).not.toContain('down shop')
  await played.wait('2d')
  const result = await played.run('sweep --json')
  expect(result).toFailWith('listing-failed', 'nothing of shop was deleted', 'down shop')
  expect(result.outputs['kept']).toBe('["shop"]')
})

test('each sweep fails while it may not read the bucket of an expired cluster', async () => {
  const played = await running()
  addBucket(played.world, 'shop')
  await played.wait('2d')
  deny(played, 's3:GetBucketTagging')
  for (const _ of ['with the cluster', 'alone']) {
    const result = await played.run('sweep --json')
    expect(result).toFailWith('listing-failed', 'the bucket of shop remains')
    expect([result.outputs['swept'], result.outputs['kept']]).toEqual(['[]', '["shop"]'])
  }
})

test('archives in the user’s bucket that a sweep may not delete are found by the next', async () => {
  const played = await running()
  await played.ok('load shop ./first.tar --images-bucket s3://acme/ci')
  await played.wait('2d')
  deny(played, 's3:DeleteObject')
  expect(await played.run('sweep')).toFailWith('resources-left', 'image-archives')
  deny(played, 'ec2:RunInstances')
  await played.ok('sweep')
  expect([played.account.bucket.objects.size, played.world.parameters.size]).toEqual([0, 0])
})

test.each(['pr-1;$(id)', 'Shop (keep)'])(
  'a tag %s, which is no cluster’s name, only causes a warning',
  async (name) => {
    const { world, wait, ok } = await running(BALANCED)
    const id = 'sg-0aaaaaaaaaaaaaaaa'
    world.securityGroups.set(id, { ...[...world.securityGroups.values()][0], id, name: 'stray', rules: [] })
    world.tags.set(id, { 'rke2-action:cluster': name, 'rke2-action:expires-at': '2020-01-01T00:00:00Z' })
    await wait('2d')
    expect((await ok('list')).text).toContain('shop')
    const { text } = await ok('sweep')
    expect(text).toMatch(new RegExp(`not a valid cluster name.*${id}`))
    expect(text).toContain('shop is deleted')
    expect(world.securityGroups.has(id)).toBe(true)
  },
)
