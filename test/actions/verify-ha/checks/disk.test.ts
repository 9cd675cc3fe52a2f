import { expect, test } from '@jest/globals'
import { disk, evaluateDisk } from '../../../../src/actions/verify-ha/checks/disk.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import type { NodeProbe } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { newLatency } from '../../../simulator/nodes/check-scripts.ts'
import { aNode } from './a-cluster.ts'
import { aContext, healthy } from './a-context.ts'

const server = (change: Partial<ServerProbe['latency']> = {}) => ({
  node: aNode('server', 1),
  answer: { latency: { ...newLatency, ...change } } as ServerProbe,
})
const agent = (freePercent: number) => ({
  node: aNode('agent', 1),
  answer: { disk: { freePercent, path: '/var/lib/rancher/rke2' } } as NodeProbe,
})
const latency = (count: number, medianMs: number, p99Ms: number) => ({ count, medianMs, p99Ms })

test('a cluster that has just started passes, although its start was slow', async () => {
  expect(await disk.run(gatherFacts(aContext(healthy)))).toMatchObject({
    status: 'pass',
    detail: 'etcd write latency 0.7 ms; every disk is at least 71.2 % free',
    evidence: expect.arrayContaining([
      expect.stringMatching(/^pr-42-server-1: log write 0.7 ms, 99 % within 86.4/),
    ]),
  })
})

test.each([
  [
    'an old cluster',
    server({ fsync: latency(500_000, 1, 9.8) }),
    agent(50),
    'pass',
    /latency 9.8 ms/,
    undefined,
  ],
  [
    'a slow log',
    server({ fsync: latency(500_000, 1, 12) }),
    agent(50),
    'warn: etcd-slow',
    /12 ms for a log write/,
    /disks/,
  ],
  [
    'slow from the start',
    server({ commit: latency(300, 31, 90) }),
    agent(50),
    'warn: etcd-slow',
    /31 ms for a data/,
    /disks/,
  ],
  [
    'far peers',
    server({ peers: latency(100, 210, 300) }),
    agent(50),
    'warn: etcd-slow',
    /210 ms for a round trip/,
    /region/,
  ],
  [
    'peers that were slow at first',
    server({ peers: latency(99, 210, 300) }),
    agent(50),
    'pass',
    /./,
    undefined,
  ],
  ['little space', server(), agent(9.9), 'warn: disk-low', /^pr-42-agent-1: 9.9 % free/, /^Enlarge/],
  ['no space', server(), agent(4.9), 'fail: disk-full', /^pr-42-agent-1: 4.9 % free/, /^Enlarge/],
  [
    'etcd does not run',
    server({ fsync: latency(0, 0, 0) }),
    agent(50),
    'fail: no-metrics',
    /server-1$/,
    /etcd check/,
  ],
] as const)('%s', (_, one, other, outcome, detail, remedy) => {
  const [status, code] = outcome.split(': ')
  expect(evaluateDisk([one], [other])).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
    ...(remedy ? { remedy: expect.stringMatching(remedy) } : {}),
  })
})

test('the fullest disk decides', () => {
  expect(evaluateDisk([server()], [agent(50), agent(9.9), agent(70)])).toMatchObject({
    status: 'warn',
    code: 'disk-low',
  })
})

test('a node that does not answer', () => {
  const off = { node: aNode('agent', 2), reason: 'the machine is stopped' }
  expect(evaluateDisk([server()], [agent(50), off])).toMatchObject({
    status: 'fail',
    code: 'no-answer',
    detail: expect.stringMatching(/ pr-42-agent-2$/),
  })
})

test('without a server it claims no latency', () => {
  expect(evaluateDisk([], [agent(50)])).toMatchObject({ status: 'skip' })
})
