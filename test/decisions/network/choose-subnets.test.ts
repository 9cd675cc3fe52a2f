import { expect, test } from '@jest/globals'
import { chooseSubnets } from '../../../src/decisions/network/choose-subnets.ts'
import type { RouteTable } from '../../../src/decisions/network/egress.ts'
import type { Subnet } from '../../../src/decisions/network/network-faults.ts'

const subnet = (id: string): Subnet => ({
  id,
  vpcId: 'vpc-1',
  zone: id.slice(-1),
  cidr: '10.0.0.0/20',
  publicAddresses: id.startsWith('public'),
  freeAddresses: 100,
})
const table = (egress: string | undefined, subnets: readonly Subnet[]): RouteTable => ({
  id: `rtb-${egress}`,
  main: false,
  subnetIds: subnets.map(({ id }) => id),
  egress,
})
const three = (kind: string) => ['a', 'b', 'c'].map((zone) => subnet(`${kind}-${zone}`))
const [databases, open, behindNat] = [three('db'), three('public'), three('nat')]
const tables = [table(undefined, databases), table('igw-1', open), table('nat-1', behindNat)]
const wishes = { servers: 3, minZones: 3, loadBalancer: 'internal', inUse: [] } as const

test.each([
  ['public and isolated', [...databases, ...open], {}, open],
  ['all three kinds', [...databases, ...open, ...behindNat], {}, behindNat],
  ['an internet-facing load balancer', [...behindNat, ...open], { loadBalancer: 'internet-facing' }, open],
  ['more zones win', [...behindNat.slice(1), ...open], { minZones: 2 }, open],
  ['just enough zones with a route', [...open.slice(1), ...databases], { minZones: 2 }, open.slice(1)],
  ['isolated only', databases, {}, databases],
  ['one public subnet for the NAT gateway of others', [...open.slice(2), ...databases], {}, databases],
  ['the cluster’s own kind', [...databases, ...open, ...behindNat], { inUse: ['public-b'] }, open],
] as const)('%s', (_, subnets, change, expected) => {
  expect(chooseSubnets(subnets, tables, { ...wishes, ...change }).subnets).toEqual(expected)
})

test('of several alike in a zone, the cluster’s own is taken, otherwise the first', () => {
  const second = { ...subnet('public2-a'), publicAddresses: true }
  const routes = [table('igw-1', [...open, second])]
  const choose = (inUse: string[]) =>
    chooseSubnets([second, ...open], routes, { ...wishes, inUse }).subnets[0]
  expect(choose([])?.id).toBe('public-a')
  expect(choose(['public2-a'])?.id).toBe('public2-a')
})
