import { expect, test } from '@jest/globals'
import { running, start } from '../../operations/running.ts'
import { createRole } from '../../security/stack.ts'

const SINGLE = '--servers 1 --agents 0 --balancer none'
const EXPIRES_AT = 'rke2-action:expires-at'

test('the outputs say what was deleted and what stays', async () => {
  const { ok, wait } = await running(`${SINGLE} --ttl 1h`)
  await ok(`up blog ${SINGLE} --ttl 9h`)
  const { saved } = (await ok('uses save blog --as golden')).outputs
  await wait('2h')
  const { swept, kept, report, images } = (await ok('uses sweep')).outputs
  expect([swept, kept, report, images].map((text) => JSON.parse(text))).toMatchObject([
    ['shop'],
    ['blog'],
    [
      { name: 'blog', removed: false, expiresAt: expect.stringContaining('T18:0') },
      { name: 'shop', removed: true },
    ],
    [{ id: saved, decision: 'keep', usd: expect.any(String) }],
  ])
})

test('a cluster whose expiry moves just before its deletion stays, and the sweep succeeds', async () => {
  const { ok, wait, before, world } = await running(`${SINGLE} --ttl 1h`)
  await wait('2h')
  const [group] = [...world.securityGroups.values()].filter(({ name }) => name.startsWith('shop'))
  // The sweep takes the lease after it has decided.
  before('ssm', 'PutParameter', () =>
    world.tags.set(group.id, { ...world.tags.get(group.id), [EXPIRES_AT]: '2028-01-01T00:00:00Z' }),
  )
  expect((await ok('uses sweep')).outputs.kept).toBe('["shop"]')
  expect(world.securityGroups.has(group.id)).toBe(true)
})

test('a search that fails for one cluster only fails the sweep, and keeps that cluster', async () => {
  const { refused, wait, fail, world } = await running(`${SINGLE} --ttl 1h`)
  await wait('2h')
  fail('ec2', 'DescribeVolumes', 'Blocked', (input) => JSON.stringify(input).includes('shop'))
  await refused('sweep', 'listing-failed', 'volumes of shop')
  expect(world.roles.size).toBe(2)
})

test('a save that can’t be listed or deleted fails the sweep that names it', async () => {
  const { ok, refused, fail, world } = await running(SINGLE)
  await ok('save shop --as golden')
  for (const operation of ['DescribeImages', 'DeregisterImage']) {
    const recover = fail('ec2', operation, 'UnauthorizedOperation')
    await refused('sweep --delete-saved golden', 'aws-refused')
    recover()
  }
  const { text } = await ok('sweep --delete-saved golden,silver')
  expect([text.match(/no saved cluster \w+/g), world.images.size]).toEqual([['no saved cluster silver'], 0])
})

test('snapshots that EC2 does not delete with their image are deleted one by one', async () => {
  const { ok, account, world } = await running(SINGLE)
  await ok('save shop --as golden')
  const { DeregisterImage } = account.handlers.ec2
  account.handlers.ec2.DeregisterImage = async ({ ImageId }, call) => ({
    ...(await DeregisterImage({ ImageId }, call)),
    DeleteSnapshotResults: [...world.snapshots.keys()].map((SnapshotId) => ({
      SnapshotId,
      ReturnCode: 'internal-error',
    })),
  })
  await ok('sweep --delete-saved golden')
  expect(world.snapshots.size).toBe(0)
})

test('an expired role that is in use is a warning, and one that may not be deleted an error', async () => {
  const { ok, refused, call, fail, wait } = await start()
  const Tags = [
    { Key: 'rke2-action:cluster', Value: 'shop' },
    { Key: EXPIRES_AT, Value: '2027-01-01T00:00:00Z' },
  ]
  const iam = (operation: string, input: object) => call('iam', operation, input)
  await createRole(iam, 'rke2-stray', [], { Path: '/rke2-action/', Tags })
  await iam('CreateInstanceProfile', { InstanceProfileName: 'theirs' })
  await iam('AddRoleToInstanceProfile', { InstanceProfileName: 'theirs', RoleName: 'rke2-stray' })
  await wait('1h')
  expect((await ok('uses sweep')).text).toMatch(/::warning::.*rke2-stray should be deleted/)
  fail('iam', 'DeleteRole', 'AccessDenied')
  await refused('sweep', 'aws-refused')
})
