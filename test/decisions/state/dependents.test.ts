import { expect, test } from '@jest/globals'
import { balancerOf, dependentOf } from '../../../src/decisions/state/dependents.ts'

const one = (description: string, more = {}) => ({
  id: 'eni-1',
  description,
  instanceId: '',
  isAttached: true,
  tags: {},
  ...more,
})

test.each([
  [
    one('Interface for NAT Gateway nat-0a1'),
    'NAT gateway nat-0a1',
    'delete-nat-gateway --nat-gateway-id nat-0a1',
  ],
  [
    one('VPC Endpoint Interface vpce-0b2'),
    'VPC endpoint vpce-0b2',
    'delete-vpc-endpoints --vpc-endpoint-ids vpce-0b2',
  ],
  [
    one('EFS mount target for fs-1 (fsmt-2)'),
    'EFS mount target fsmt-2',
    'efs delete-mount-target --mount-target-id fsmt-2',
  ],
  [one('', { instanceId: 'i-3' }), 'instance i-3', 'ec2 terminate-instances --instance-ids i-3'],
  [
    one('kept', { isAttached: false }),
    'network interface eni-1 (kept)',
    'delete-network-interface --network-interface-id eni-1',
  ],
  // Only its service can delete it.
  [
    one('RDSNetworkInterface'),
    'network interface eni-1 (RDSNetworkInterface)',
    'describe-network-interfaces --network-interface-ids eni-1',
  ],
])('%j is described as %s', (seen, what, command) => {
  const tenant = dependentOf(seen)
  expect([tenant.what, tenant.command]).toEqual([what, expect.stringContaining(command)])
})

test.each([
  ['ELB net/pr-42-rke2/0a1b', { name: 'pr-42-rke2', isClassic: false }],
  ['ELB app/k8s-shop/0a1b', { name: 'k8s-shop', isClassic: false }],
  ['ELB a1b2c3', { name: 'a1b2c3', isClassic: true }],
  ['ELB of the shop', undefined],
])('%s is of %j', (description, balancer) => {
  expect(balancerOf(one(description))).toEqual(balancer)
})
