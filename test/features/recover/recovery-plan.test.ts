import { expect, test } from '@jest/globals'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'
import {
  type InspectedServer,
  type RecoveryInspection,
  recoveryPlan,
} from '../../../src/features/recover/recovery-plan.ts'

const node = (index: number, more = {}) =>
  ({
    instanceId: `i-${index}`,
    name: `s${index}`,
    index,
    privateIp: `10.0.0.${index}`,
    state: 'running',
    ...more,
  }) as ClusterNode
const member = (index: number, more = {}) => ({
  name: `s${index}-0123abcd`,
  address: `10.0.0.${index}`,
  learner: false,
  listens: false,
  ...more,
})
const members = (...indexes: number[]) => indexes.map((index) => member(index))
const server = (index: number, revision: number, more: Partial<InspectedServer> = {}): InspectedServer => ({
  node: node(index),
  healthy: false,
  empty: false,
  data: { revision, objects: 1, writtenAt: null },
  fault: '',
  members: members(1, 2, 3, 4, 5),
  removed: false,
  copied: false,
  resetting: false,
  givenUp: [],
  ...more,
})
const empty = (index: number) => server(index, 0, { empty: true, data: null, members: [] })
const off = (index: number, more = {}) => ({
  unseen: [{ node: node(index, { state: 'stopped', ...more }), why: 'is off' }],
})

function decide(inspected: InspectedServer[], more: Partial<RecoveryInspection> = {}): string {
  const plan = recoveryPlan({ inspected, unseen: [], untagged: [], ...more })
  if ('error' in plan) return `${plan.error} ${plan.hint}`
  const dropped = plan.outdated.map((one) => one.node.name)
  return `${plan.reset ? 'reset' : 'keep'} ${plan.source.node.name}, drop [${dropped}], lose [${plan.lost}]`
}

const alone = { members: members(4), givenUp: ['s1'] }
const healthy = { ...alone, healthy: true, data: null }
const copied = server(2, 7, { copied: true })
const learning = { members: [member(2, { learner: true }), ...members(1, 3, 4)] }

test.each([
  ['the newer of two', [server(2, 7), server(4, 9)], 'reset s4, drop [s2], lose [s1,s3,s5]'],
  ['always the same of equals', [server(4, 9), server(2, 9)], 'reset s2, drop [s4], lose [s1,s3,s5]'],
  [
    'empty machines have no vote',
    [empty(1), empty(2), server(4, 9)],
    'reset s4, drop [], lose [s1,s2,s3,s5]',
  ],
  ['no learner', [server(2, 9, learning), server(4, 7, learning)], 'reset s4, drop [s2], lose [s1,s3]'],
  [
    'no removed member',
    [server(2, 9, { removed: true }), server(4, 7)],
    'reset s4, drop [s2], lose [s1,s2,s3,s5]',
  ],
  [
    'killed in the reset',
    [copied, server(4, 9, { ...alone, resetting: true })],
    'reset s4, drop [s2], lose [s1]',
  ],
  ['killed after the reset', [copied, server(4, 9, alone)], 'keep s4, drop [s2], lose [s1]'],
  [
    'no data are dropped without a copy',
    [server(2, 7), server(4, 9, healthy)],
    'keep s4, drop [], lose [s1]',
  ],
  [
    'a member with a new address stays',
    [
      { ...copied, node: node(2, { privateIp: '10.0.9.2' }) },
      server(4, 9, { ...healthy, members: members(2, 4) }),
    ],
    'keep s4, drop [], lose [s1]',
  ],
  [
    'a member without a name stays',
    [copied, server(4, 9, { ...healthy, members: [member(2, { name: '' }), member(4)] })],
    'keep s4, drop [], lose [s1]',
  ],
  [
    'members stay',
    [copied, server(4, 9, { ...healthy, members: members(1, 2, 4) })],
    'keep s4, drop [], lose []',
  ],
])('the source of a recovery: %s', (_, inspected, plan) => expect(decide(inspected)).toBe(plan))

const two = [server(2, 7), server(4, 9)]
const listening = server(1, 9, { members: [...members(1, 2), member(3, { listens: true })] })

test.each([
  [[...two, server(5, 9)], {}, /can be restored.*3 of 5.*find out why\.$/],
  [two, off(5), /can be restored.*Start s5: run the root action/],
  [two, off(5, { instanceId: 'mi-5' }), /can be restored.*Start s5\..*deregister.*s5 is mi-5/],
  [two, { untagged: [{ id: 'i-9', address: '10.0.0.1' }] }, /can be restored.*i-9 has the address of s1/],
  [[listening], {}, /can be restored.*s3 still responds/],
  [[server(4, 9)], off(5), /unknown which server has the newest data: s5 is off/],
  [
    [server(4, 9), server(5, 0, { data: null, fault: 'damaged' })],
    {},
    /unknown.*s5 has data that can’t be read/,
  ],
  [[], off(5), /unknown.*Start s5/],
  [[server(4, 9)], { untagged: [{ id: 'i-9', address: '10.0.0.1' }] }, /unknown.*i-9/],
  [[...two, server(5, 0, { data: null, fault: 'damaged', removed: true })], {}, /can be restored/],
  [[empty(1)], {}, /no remaining server.*restore-from/],
])('no reset without proof, case %#', (inspected, more, refusal) =>
  expect(decide(inspected, more)).toMatch(refusal),
)

test('nobody is advised to give up the last machines that may have data', () => {
  const refusal = decide([server(4, 0, { data: null, fault: 'damaged' })], off(5))
  expect(refusal).toContain('before-recover')
  expect(refusal).not.toContain('terminate')
})
