import { expect, test } from '@jest/globals'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import { endpointInterfaces, publicAddresses } from '../../../src/features/plan/charged-network.ts'

const at = (zone: string) => ({ zone }) as ClusterNode

test.each<[string, readonly string[] | 'all', readonly ClusterNode[], boolean, number]>([
  ['private subnets', [], [at('a')], false, 0],
  ['private subnets behind an internet-facing load balancer', [], [at('a')], true, 3],
  ['public subnets', ['a', 'b', 'c'], [], false, 4],
  ['public subnets with existing machines', ['a', 'b', 'c'], [at('a'), at('c')], true, 7],
  ['both, with existing machines', ['a'], [at('a'), at('b'), at('c')], false, 2],
  ['the cluster’s own VPC', 'all', [at('x')], false, 4],
])('%s', (_, publicZones, existing, internetFacing, addresses) => {
  expect(publicAddresses({ zones: 3, publicZones }, { existing, machines: 4, internetFacing })).toBe(
    addresses,
  )
})

test('an existing endpoint counts its interfaces, a new one counts one per subnet', () => {
  const planned = { zones: { ssm: ['a', 'b', 'c'], ec2messages: ['a', 'b', 'c'] } }
  expect(endpointInterfaces([], planned)).toBe(6)
  // It was created after the run had looked for missing ones.
  expect(endpointInterfaces([{ service: 'ssm', interfaces: 2 }], planned)).toBe(5)
  expect(endpointInterfaces([{ service: 's3', interfaces: 0 }], { zones: {} })).toBe(0)
})
