import { expect, test } from '@jest/globals'
import { evaluateCilium } from '../../../../src/actions/verify-ha/checks/cilium.ts'
import { noHubble } from '../../../simulator/nodes/check-scripts.ts'
import { aNode } from './a-cluster.ts'
import { three } from './a-probe.ts'
import { cases } from './verdict-cases.ts'

const rolled = {
  daemonset: { desired: 3, updated: 3, available: 3 },
  operator: { desired: 2, updated: 2, available: 2 },
  unready: [],
  wireguard: false,
  ipsec: false,
  enforces: true,
  hubble: noHubble,
}
cases('cilium', [
  ['healthy', () => evaluateCilium(rolled, three()), 'pass', /^3 agents and 2 operators available, all OK$/],
  [
    'healthy on one node',
    () =>
      evaluateCilium(
        {
          ...rolled,
          daemonset: { desired: 1, updated: 1, available: 1 },
          operator: { desired: 1, updated: 1, available: 1 },
        },
        three().slice(0, 1),
      ),
    'pass',
    /^1 agent and 1 operator available, all OK$/,
  ],
  [
    'not there',
    () => evaluateCilium({ ...rolled, daemonset: null }, three()),
    'fail: cilium-unhealthy',
    /does not exist/,
  ],
  [
    'a node that the DaemonSet misses',
    () => evaluateCilium({ ...rolled, daemonset: { desired: 2, updated: 2, available: 2 } }, three()),
    'fail: cilium-unhealthy',
    /wants 2 agents for 3 nodes/,
  ],
  [
    'still rolling',
    () => evaluateCilium({ ...rolled, daemonset: { desired: 3, updated: 2, available: 2 } }, three()),
    'fail: cilium-unhealthy',
    /2 of 3 updated/,
  ],
  [
    'no operator',
    () => evaluateCilium({ ...rolled, operator: { desired: 2, updated: 2, available: 0 } }, three()),
    'fail: cilium-unhealthy',
    /operator: 2 of 2 updated, 0 available/,
  ],
  [
    'an unhealthy agent',
    () => evaluateCilium(rolled, three({ agent: 'kvstore: failure' })),
    'fail: cilium-unhealthy',
    /unhealthy on pr-42-agent-2/,
  ],
  [
    'a node that does not answer',
    () =>
      evaluateCilium(rolled, [
        ...three().slice(1),
        { node: aNode('server', 1), reason: 'check-node: Failed' },
      ]),
    'fail: cilium-unhealthy',
    /no answer from 1 node$/,
  ],
])

test('cilium: the remedy names the taint that the operator does not tolerate', () => {
  const unready = [
    {
      kind: 'waiting',
      line: 'cilium-operator-x on no node: 0/3 nodes are available: 3 node(s) had untolerated taint {CriticalAddonsOnly: true}.',
    },
  ]
  expect(
    evaluateCilium({ ...rolled, operator: { desired: 2, updated: 2, available: 0 }, unready }, three()),
  ).toMatchObject({
    status: 'fail',
    remedy: expect.stringMatching(/CriticalAddonsOnly/),
  })
})
