import { expect, test } from '@jest/globals'
import type { Verdict } from '../../../../src/actions/verify-ha/checks/verdict/check.ts'
import { aCluster, aNode } from './a-cluster.ts'
import { probe, three } from './a-probe.ts'
import { evaluateHosts } from './evaluate-hosts.ts'
import { cases } from './verdict-cases.ts'

const unreached = (path: 'host' | 'pod' | 'unknown', why = 'no answer', to = ['pr-42-server-1']) => ({
  path,
  why,
  count: to.length,
  to,
})
const off = { node: aNode('server', 1), reason: 'the machine is stopped' }
cases('connectivity', [
  ['healthy', () => evaluateHosts(three(), { wireguard: true }), 'pass', /^6 of 6 node pairs/],
  [
    'one way closed',
    () => evaluateHosts(three({ reached: 1, failed: [unreached('pod')] }), { wireguard: true }),
    'fail: pairs-unreached',
    /^hosts connect.* 5 of 6 .*; pr-42-agent-2 → pr-42-server-1$/,
  ],
  [
    'an agent without answer',
    () =>
      evaluateHosts(three({ reached: 0, error: 'no cilium-agent container is running here' }), {
        wireguard: true,
      }),
    'fail: pairs-unreached',
    /^4 of 6 .*; pr-42-agent-2 → every other node$/,
  ],
  [
    'a node that is off',
    () => evaluateHosts([...three().slice(1), off], { wireguard: true }),
    'fail: pairs-unreached',
    /4 of 6 .*; pr-42-server-1 → every other node/,
  ],
  [
    'more broken than an answer holds',
    () => evaluateHosts(three({ reached: 0 }), { wireguard: true }),
    'fail: pairs-unreached',
    /4 of 6/,
  ],
  ['one node', () => evaluateHosts([probe('server', 1)], { wireguard: true }), 'skip', /only one node/],
])

test.each([
  ['a closed pod network', unreached('pod'), false, /Open UDP 8472 \(VXLAN\) between/],
  ['a closed pod network, with WireGuard', unreached('pod'), true, /Open UDP 51871 \(WireGuard/],
  ['closed hosts', unreached('host'), true, /Open TCP 4240 /],
  ['a node that starts', unreached('pod', 'connection refused'), true, /still starting/],
  [
    'a node that Cilium does not know',
    unreached('unknown', 'Cilium does not know it'),
    true,
    /See the cilium check/,
  ],
  ['no health endpoints', unreached('pod', 'Cilium reports no address'), true, /endpointHealthChecking/],
] as const)('connectivity: what to do about %s', (_name, failed, wireguard, remedy) => {
  const verdict = evaluateHosts(three({ reached: 1, failed: [failed] }), { wireguard })
  expect(verdict).toMatchObject({ status: 'fail', remedy: expect.stringMatching(remedy) })
})

test('the report has the pairs without a connection, and examples of them if nodes are many', () => {
  const report = ({ unreached }: Verdict) => unreached
  expect(report(evaluateHosts(three(), { wireguard: true }))).toEqual([])
  const failing = three({ reached: 0, error: 'no cilium-agent container is running here' })
  expect(report(evaluateHosts(failing, { wireguard: true }))).toEqual([
    {
      from: 'pr-42-agent-2',
      to: ['pr-42-server-1', 'pr-42-agent-1'],
      count: 2,
      path: 'unknown',
      why: 'no cilium-agent container is running here',
    },
  ])
  const many = Array.from({ length: 60 }, (_, at) => ({ node: aNode('agent', at + 1), reason: 'no answer' }))
  expect(report(evaluateHosts(many, { wireguard: true }))?.[0]).toMatchObject({
    count: 59,
    to: { length: 5 },
  })
})

test('connectivity: a stopped machine is not reported as a closed port', () => {
  const results = three({ reached: 1, failed: [unreached('host'), unreached('pod')] }).slice(1)
  expect(evaluateHosts([...results, off], { wireguard: false })).toMatchObject({
    remedy: expect.stringMatching(/^Bring back the nodes/),
  })
})

test('connectivity: a thousand nodes without pod network fit into a few lines', () => {
  const all = aCluster(3, 1000)
  const nodes = [...all.servers, ...all.agents]
  const results = nodes.map((node) => {
    const to = nodes.slice(0, 7).map(({ name }) => name)
    return {
      ...probe(node.role, node.index, {
        reached: 0,
        failed: [{ ...unreached('pod', 'no answer', to), count: 100 }],
      }),
    }
  })
  const verdict = evaluateHosts(results, { wireguard: false })
  expect(verdict.detail).toBe(
    'hosts connect, but the pod network on UDP 8472 (VXLAN) fails: 0 of 100300 pairs reached; pr-42-server-1 to pr-42-server-3, pr-42-agent-1 to pr-42-agent-1000 → every other node that was tried',
  )
  expect(verdict.evidence).toEqual([
    'pr-42-server-1 to pr-42-server-3, pr-42-agent-1 to pr-42-agent-1000 → every other node that was tried (pod): no answer',
  ])
})
