import { expect, test } from '@jest/globals'
import {
  namedSubnetFaults,
  networkFaults,
  type Subnet,
  zonesWithoutBalancers,
} from '../../../src/decisions/network/network-faults.ts'

const subnet = (zone: string, change: Partial<Subnet> = {}): Subnet => ({
  id: `subnet-${zone}`,
  vpcId: 'vpc-1',
  zone,
  cidr: '10.0.0.0/20',
  publicAddresses: true,
  freeAddresses: 20,
  ...change,
})
const requirements = { servers: 3, minZones: 3, newMachines: 6, newBalancer: true }
const three = [subnet('a'), subnet('b'), subnet('c')]

test('three zones with free addresses are valid', () => {
  expect(networkFaults(requirements, three)).toEqual([])
  expect(networkFaults({ ...requirements, servers: 1 }, [subnet('a')])).toEqual([])
  expect(networkFaults({ ...requirements, minZones: 2 }, [subnet('a'), subnet('b')])).toEqual([])
})

test('a subnet in another VPC is rejected', () => {
  const faults = namedSubnetFaults('vpc-1', [...three.slice(1), subnet('a', { vpcId: 'vpc-2' })])
  expect(faults).toEqual([expect.stringMatching(/^subnet-ids: subnet-a is in vpc-2, not in vpc-1/)])
})

test('an IPv6-only subnet is rejected', () => {
  expect(namedSubnetFaults('vpc-1', [subnet('a', { cidr: '' })])).toEqual([
    expect.stringMatching(/^subnet-ids: subnet-a has only IPv6 addresses/),
  ])
})

const withFree = (...free: number[]) => three.map((one, at) => ({ ...one, freeAddresses: free[at] ?? 0 }))

test.each([
  [
    'too few zones',
    requirements,
    [subnet('a'), subnet('b', { freeAddresses: 20 })],
    [/3 servers need 3 zones .* in a, b only: .*min-zones: 2/],
  ],
  [
    'a subnet without room for balancer and machines',
    requirements,
    withFree(100, 9, 100),
    [
      /subnet-b needs 10 free addresses, 8 for a new load balancer and 2 for machines, but has 9: use larger subnets/,
    ],
  ],
  [
    'no room for a load balancer with all machines running',
    { ...requirements, newMachines: 0 },
    withFree(8, 8, 7),
    [/subnet-c needs 8 .* 0 for machines, but has 7/],
  ],
  [
    'full subnets with an existing load balancer',
    { ...requirements, newBalancer: false },
    withFree(2, 2, 1),
    [/6 free addresses are needed, but subnet-a, subnet-b, subnet-c have 5/],
  ],
  ['full subnets', requirements, withFree(), [/subnet-a .* has 0/, /subnet-b .* has 0/, /subnet-c .* has 0/]],
])('%s: the errors name subnet-ids', (_, requested, subnets, words) => {
  const faults = networkFaults(requested, subnets)
  expect(faults).toEqual(words.map((one) => expect.stringMatching(one)))
  for (const fault of faults) expect(fault).toMatch(/^subnet-ids: /)
})

test('for new subnets the error names vpc-cidr', () => {
  const made = withFree(8, 8, 8).map((one) => ({ ...one, id: '', cidr: '10.0.0.0/28' }))
  expect(networkFaults(requirements, made)).toEqual([
    ...['a', 'b', 'c'].map((zone) =>
      expect.stringMatching(
        new RegExp(`^vpc-cidr: 10.0.0.0/28 in ${zone} needs 10 .* has 8: use a larger range$`),
      ),
    ),
  ])
})

test('a subnet in a Local Zone is rejected', () => {
  const named = [subnet('us-west-2a'), subnet('us-west-2-lax-1a')]
  expect(namedSubnetFaults('vpc-1', named)).toEqual([
    expect.stringMatching(
      /^subnet-ids: subnet-us-west-2-lax-1a is in us-west-2-lax-1a, a Local Zone .*use subnets/,
    ),
  ])
})

test('reads zones without load balancers from ELB’s error message', () => {
  const message =
    'The following Availability Zones us-west-1a, us-west-1b cannot be associated with a load balancer.'
  expect(zonesWithoutBalancers(message)).toEqual(['us-west-1a', 'us-west-1b'])
  expect(zonesWithoutBalancers("Load balancers with type 'network' are not supported in us-west-1a")).toEqual(
    ['us-west-1a'],
  )
  expect(zonesWithoutBalancers('Throttling in us-west-1a')).toEqual([])
})
