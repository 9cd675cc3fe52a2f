import { expect, test } from '@jest/globals'
import { SMALLEST } from '../sequences/at-aws-pace.ts'
import { after } from './running.ts'

const CLUSTERS = ['shop', 'pr-1', 'pr-2', 'pr-3'].map((name) => `up ${name} ${SMALLEST}`)

/** Four clusters beside a target group of somebody else's. */
async function crowded() {
  const played = await after(...CLUSTERS)
  const { call, before, world } = played
  const [{ vpcId }] = world.targetGroups.values()
  const create = async (Name: string, tags: object) => {
    const Tags = Object.entries(tags).map(([Key, Value]) => ({ Key, Value }))
    const [created] = await call('elbv2', 'CreateTargetGroup', {
      Name,
      Protocol: 'TCP',
      Port: 80,
      VpcId: vpcId,
      Tags,
    })
    return created.TargetGroups[0].TargetGroupArn
  }
  const foreign = await create('other-team', { team: 'other' })
  const reads = { ofForeignTags: 0 }
  before('elbv2', 'DescribeTags', ({ ResourceArns }) => {
    if (ResourceArns.includes(foreign)) reads.ofForeignTags++
  })
  return { ...played, create, reads }
}

const count = (calls: readonly string[], call: string) => calls.filter((made) => made === call).length

test.each(['down shop', 'uses teardown shop', 'down shop --as-of 2027-01-05T00:00:00Z'])(
  '%s goes through the region once before the deletion, and once as its proof',
  async (line) => {
    const { ok, reads } = await crowded()
    const { calls } = await ok(line)
    expect(reads.ofForeignTags).toBe(2)
    expect(count(calls, 'DescribeParameters')).toBe(2)
  },
)

test('a new cluster reads no tags of other people’s target groups', async () => {
  const { ok, reads } = await crowded()
  await ok(`up new ${SMALLEST}`)
  expect(reads.ofForeignTags).toBe(0)
})

test.each([`up new ${SMALLEST}`, 'up shop --checks api', 'up shop --checks api --ttl 2d', 'plan shop'])(
  '%s does not list the parameters of the region',
  async (line) => {
    const { ok } = await crowded()
    expect(count((await ok(line)).calls, 'DescribeParameters')).toBe(0)
  },
)

test('a target group with our tag is deleted, whatever its name', async () => {
  const { create, ok, world } = await crowded()
  const arn = await create('renamed', { 'rke2-action:cluster': 'shop' })
  await ok('down shop')
  expect(world.targetGroups.has(arn)).toBe(false)
})

test('the proof finds a resource that got our tag, and a parameter that was written, during the deletion', async () => {
  const { before, create, ok, world } = await crowded()
  const arn = await create('tagged-late', { team: 'other' })
  const token = world.parameters.get('/rke2-action/shop/token')
  const name = '/rke2-action/shop/late'
  const stop = before('ec2', 'DeleteSecurityGroup', () => {
    world.tags.set(arn, { 'rke2-action:cluster': 'shop' })
    world.parameters.set(name, { ...token, name })
    stop()
  })
  await ok('down shop')
  expect(world.targetGroups.has(arn)).toBe(false)
  expect(world.parameters.has(name)).toBe(false)
})

test('list goes through the region once, and makes a dozen calls for each further cluster', async () => {
  const { ok, reads } = await crowded()
  const ofFour = await ok('list')
  expect(reads.ofForeignTags).toBe(1)
  expect(count(ofFour.calls, 'DescribeParameters')).toBe(1)
  await ok(`up pr-4 ${SMALLEST}`)
  const ofFive = await ok('list')
  expect(ofFive.calls.length - ofFour.calls.length).toBeLessThanOrEqual(13)
})

test('list shows a protection that is only on one parameter', async () => {
  const { call, ok } = await crowded()
  await call('ssm', 'AddTagsToResource', {
    ResourceType: 'Parameter',
    ResourceId: '/rke2-action/shop/kubeconfig',
    Tags: [{ Key: 'rke2-action:expires-at', Value: '9999-12-31T23:59:59Z' }],
  })
  const clusters = JSON.parse((await ok('list --json')).outputs['clusters'])
  expect(clusters).toContainEqual(expect.objectContaining({ name: 'shop', protected: true }))
})

test('list shows a hold that is only on a role', async () => {
  const { call, ok, world } = await crowded()
  const RoleName = [...world.roles.keys()].find((name) => name.startsWith('rke2-shop-'))
  const until = '2031-03-01T19:00:00Z'
  await call('iam', 'TagRole', { RoleName, Tags: [{ Key: 'rke2-action:hold-until', Value: until }] })
  const clusters = JSON.parse((await ok('list --json')).outputs['clusters'])
  expect(clusters).toContainEqual(expect.objectContaining({ name: 'shop', expiresAt: until }))
})

test('list shows a hold on a role once the machines have expired', async () => {
  const { ok, wait, world } = await crowded()
  const hold = { 'rke2-action:hold-until': '2027-02-01T00:00:00Z' }
  const role = [...world.tags.keys()].find((key) => key.includes('rke2-shop-eu-west-1'))
  world.tags.set(role, { ...world.tags.get(role), ...hold })
  await wait('2d')
  const clusters = JSON.parse((await ok('list --json')).outputs.clusters)
  expect(clusters.find(({ name }) => name === 'shop').expiresAt).toBe('2027-02-01T00:00:00Z')
})
