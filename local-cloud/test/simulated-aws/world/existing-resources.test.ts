import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../../src/simulated-aws/world/existing-resources.ts'
import { eventually, startCloud } from '../services/start-cloud.ts'

test('lists created resources until they are deleted, but no default ones', async () => {
  const { world, call, createProfile, launchOne } = startCloud()
  expect(listExistingResources(world)).toEqual([])
  await createProfile('node')
  const tags = [{ ResourceType: 'instance', Tags: [{ Key: 'of', Value: 'me' }] }]
  const id = await launchOne({ TagSpecifications: tags })
  const Subnets = [...world.network.subnets.keys()]
  await call('elbv2', 'CreateLoadBalancer', { Name: 'lb', Type: 'network', Subnets })
  await call('ssm', 'PutParameter', { Name: '/p', Value: 'v', Type: 'String' })
  const kinds = () =>
    listExistingResources(world).map(({ kind, managed }) => `${managed ? 'managed ' : ''}${kind}`)
  expect([...new Set(kinds())]).toEqual([
    'instance',
    'volume',
    'network-interface',
    'managed network-interface',
    'load-balancer',
    'role',
    'instance-profile',
    'parameter',
  ])
  expect(listExistingResources(world)).toContainEqual({
    kind: 'instance',
    id,
    tags: { of: 'me' },
    managed: false,
  })
  await call('ec2', 'TerminateInstances', { InstanceIds: [id] })
  await eventually(
    async () => kinds(),
    (left) => !left.includes('instance'),
  )
  expect(kinds()).not.toContain('volume')
})
