import { expect, test } from '@jest/globals'
import { addVolume } from '../../phases/attachments.ts'
import { running, start } from '../running.ts'

const KEY = 'kubernetes.io/cluster/shop'
const DAY = 86_400_000

function addClaim({ world, time }, digit, { age = 0, on = undefined } = {}) {
  const id = `vol-0${digit.repeat(16)}`
  addVolume(world, id, { [KEY]: 'owned' }, on, time.now() - age)
  return id
}

test('down deletes nothing of a namesake if we never had such a cluster', async () => {
  const played = await start()
  const id = addClaim(played, 'a')
  const { text } = await played.run('down shop')
  expect([...played.world.volumes.keys()]).toEqual([id])
  expect(text).toContain(`aws ec2 delete-volume --volume-id ${id}`)
})

test('beside an older namesake, only a volume on our own machine is deleted', async () => {
  const played = await running()
  const theirs = [addClaim(played, 'a', { age: 90 * DAY }), addClaim(played, 'b')]
  addClaim(played, 'c', { on: [...played.world.instances.keys()][0] })
  await played.ok('down shop')
  expect([...played.world.volumes.keys()]).toEqual(theirs)
})

test('a sweep keeps what a younger namesake has in another VPC, and its volume', async () => {
  const played = await running()
  const { call, world } = played
  const Tags = [{ Key: KEY, Value: 'owned' }]
  const { VpcId } = (await call('ec2', 'CreateVpc', { CidrBlock: '10.9.0.0/16' }))[0].Vpc
  const [{ Subnet }] = await call('ec2', 'CreateSubnet', {
    VpcId,
    CidrBlock: '10.9.0.0/24',
    AvailabilityZone: 'eu-west-1a',
  })
  await call('elbv2', 'CreateLoadBalancer', {
    Name: 'theirs',
    Type: 'network',
    Scheme: 'internal',
    Subnets: [Subnet.SubnetId],
    Tags,
  })
  await call('elbv2', 'CreateTargetGroup', { Name: 'theirs', Protocol: 'TCP', Port: 80, VpcId, Tags })
  addClaim(played, 'a')
  await played.wait('2d')
  const { text } = await played.ok('sweep')
  expect([world.loadBalancers.size, world.targetGroups.size, world.volumes.size]).toEqual([1, 1, 1])
  expect(text).toMatch(/delete-load-balancer.*delete-target-group.*shop is deleted/s)
})

test('a claim’s volume whose deletion has failed is found by the next sweep', async () => {
  const played = await running()
  addClaim(played, 'a')
  await played.wait('2d')
  const repair = played.fail('ec2', 'DeleteVolume', 'UnauthorizedOperation')
  expect((await played.run('sweep')).exitCode).toBe(1)
  repair()
  await played.wait('1h')
  await played.ok('sweep')
  expect(played.world.volumes.size).toBe(0)
  expect((await played.ok('sweep')).text).toContain('no clusters were found')
})
