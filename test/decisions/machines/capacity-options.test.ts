import { expect, test } from '@jest/globals'
import {
  type CapacityOption,
  capacityOptions,
  describeOption,
  isRuledOut,
  rankOptions,
} from '../../../src/decisions/machines/capacity-options.ts'
import type { Role } from '../../../src/decisions/state/nodes.ts'

const ladderOf = (role: Role, capacityType: 'spot' | 'on-demand', offered = (_: string) => ['a', 'b', 'c']) =>
  capacityOptions({ role, instanceTypes: ['m', 'c'], capacityType, zones: ['a', 'b', 'c'], offered })

const order = (role: Role, capacityType: 'spot' | 'on-demand', load: Record<string, number> = {}) =>
  rankOptions(ladderOf(role, capacityType), new Map(Object.entries(load))).map(describeOption)

test('agents: types × zones × spot → on-demand, the emptiest zone first', () => {
  expect(order('agent', 'spot', { a: 2, c: 1 })).toEqual([
    ...['spot m in b', 'spot m in c', 'spot m in a', 'spot c in b', 'spot c in c', 'spot c in a'],
    ...['m in b', 'm in c', 'm in a', 'c in b', 'c in c', 'c in a'],
  ])
})

test('a server uses another type before it shares a zone', () => {
  expect(order('server', 'on-demand', { b: 1, c: 1 })).toEqual([
    ...['m in a', 'c in a', 'm in b', 'm in c', 'c in b', 'c in c'],
  ])
})

test('a zone without an instance type has no option for it', () => {
  const { options } = ladderOf('agent', 'on-demand', (type) => (type === 'm' ? ['a'] : ['b', 'z']))
  expect(options.map(describeOption)).toEqual(['m in a', 'c in b'])
})

const rung = (
  instanceType: string,
  zone: string,
  capacityType: CapacityOption['capacityType'],
): CapacityOption => ({
  instanceType,
  zone,
  capacityType,
  rank: 0,
})

test.each([
  ['InsufficientInstanceCapacity', rung('m', 'a', 'spot'), true],
  ['InsufficientInstanceCapacity', rung('m', 'a', 'on-demand'), false],
  ['InsufficientInstanceCapacity', rung('m', 'b', 'spot'), false],
  ['Unsupported', rung('m', 'a', 'on-demand'), true],
  ['Unsupported', rung('c', 'a', 'spot'), false],
  ['InsufficientFreeAddressesInSubnet', rung('c', 'a', 'on-demand'), true],
  ['InsufficientFreeAddressesInSubnet', rung('m', 'b', 'spot'), false],
])('after %s for spot m in a, %j: ruled out is %s', (code, other, closed) => {
  expect(isRuledOut(other, rung('m', 'a', 'spot'), code)).toBe(closed)
})
