import { expect, test } from '@jest/globals'
import { evaluateNodes } from '../../../../src/actions/verify-ha/checks/nodes.ts'
import type { ProbedNodeGroup } from '../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import type { ClusterNodes, MachineCounts } from '../../../../src/decisions/state/nodes.ts'
import { expectedNodes } from '../../../../src/settings/values/labels-and-taints.ts'
import { aCluster, aNode } from './a-cluster.ts'
import { cluster, group } from './a-probe.ts'
import { cases } from './verdict-cases.ts'

const { servers } = aCluster(3, 3)
const TAINT = 'CriticalAddonsOnly=true:NoExecute'
const marked = (machines: ClusterNodes) =>
  expectedNodes(
    {
      servers: { labels: ['tier=control'], taints: [TAINT] },
      agents: { labels: ['role=db', 'disk=ssd'], taints: ['gpu:NoSchedule'] },
      groups: [],
    },
    machines,
  )
const nodes = (groups?: ProbedNodeGroup[], machines = aCluster(3, 3), wanted?: MachineCounts) =>
  evaluateNodes(cluster(groups), machines, { expected: marked(machines), wanted })
const agents = group('agent', 3)
test.each<[string, Partial<ProbedNodeGroup>, RegExp]>([
  ['a label that speaks of a role', { lacks: [0] }, /restore it with kubectl label node/],
  ['a taint', { lacks: [2] }, /kubectl taint node/],
  ['a role', { roles: [] }, /join-agents again/],
  // join-agents does not take it away.
  ['a server’s role', { roles: ['control-plane', 'worker'] }, /^Run kubectl describe node/],
  ['a node that is not Ready', { ready: 'False', lacks: [0] }, /until Cilium runs/],
])('nodes: what to do about %s', (_name, change, remedy) => {
  expect(nodes([group('server', 3), group('agent', 3, change)])).toMatchObject({
    remedy: expect.stringMatching(remedy),
  })
})
test.each([
  [aCluster(2, 3), /^Run provision-nodes, then join-servers with servers: 3 and agents: 3 to create/],
  [aCluster(3, 2), /^Run provision-nodes, then join-agents with /],
  [aCluster(2, 2), /^Run provision-nodes, then join-servers, then join-agents with /],
])('nodes: the remedy names the actions that create what is missing', (machines, remedy) => {
  const groups = [group('server', machines.servers.length), group('agent', machines.agents.length)]
  expect(nodes(groups, machines, { servers: 3, agents: 3 })).toMatchObject({
    remedy: expect.stringMatching(remedy),
  })
})
cases('nodes', [
  ['healthy', () => nodes(), 'pass', /^3 servers and 3 agents Ready, v1.35.4\+rke2r1/],
  [
    'not Ready',
    () => nodes([group('server', 3), group('agent', 3, { ready: 'Unknown' })]),
    'fail: nodes-faulty',
    /pr-42-agent-1 is not Ready \(Unknown\)/,
  ],
  [
    'a kubelet that died just now',
    () => nodes([group('server', 3), group('agent', 3, { stale: true })]),
    'fail: nodes-faulty',
    /kubelet stopped reporting/,
  ],
  [
    'an agent missing',
    () => nodes([group('server', 3), group('agent', 2)]),
    'fail: nodes-faulty',
    /^pr-42-agent-3 is not registered$/,
  ],
  [
    'an unexpected node',
    () => nodes([group('server', 3), group('agent', 4)]),
    'fail: nodes-faulty',
    /^pr-42-agent-4 is registered, but matches no machine/,
  ],
  [
    'no taint',
    () => nodes([group('server', 3, { lacks: [1] }), agents]),
    'fail: nodes-faulty',
    /^pr-42-server-1 lacks the taint CriticalAddonsOnly=true:NoExecute;/,
  ],
  [
    'no label and no taint of agents',
    () => nodes([group('server', 3), group('agent', 3, { lacks: [0, 2] })]),
    'fail: nodes-faulty',
    /^pr-42-agent-1 lacks the label role=db, the taint gpu:NoSchedule;/,
  ],
  [
    'without agents no taint is expected',
    () => nodes([group('server', 3)], aCluster(3, 0)),
    'pass',
    /3 servers and 0 agents/,
  ],
  [
    'no worker role',
    () => nodes([group('server', 3), group('agent', 3, { roles: [] })]),
    'fail: nodes-faulty',
    /lacks the role worker/,
  ],
  [
    'no etcd role',
    () => nodes([group('server', 3, { roles: ['control-plane'] }), agents]),
    'fail: nodes-faulty',
    /lacks the role etcd/,
  ],
  [
    'an agent that is a server',
    () => nodes([group('server', 3), group('agent', 3, { roles: ['control-plane', 'worker'] })]),
    'fail: nodes-faulty',
    /agent with a server/,
  ],
  [
    'no voter',
    () => nodes([group('server', 3, { voter: 'False' }), agents]),
    'fail: nodes-faulty',
    /not an etcd voter \(EtcdIsVoter False\)/,
  ],
  [
    'no voter condition',
    () => nodes([group('server', 3, { voter: '' }), agents]),
    'fail: nodes-faulty',
    /EtcdIsVoter missing/,
  ],
  [
    'pressure',
    () => nodes([group('server', 3), group('agent', 3, { problems: ['DiskPressure'] })]),
    'fail: nodes-faulty',
    /has DiskPressure/,
  ],
  [
    'cordoned',
    () => nodes([group('server', 3), group('agent', 3, { cordoned: true })]),
    'warn: nodes-cordoned',
    /are cordoned/,
  ],
  [
    'two versions',
    () => nodes([group('server', 3), group('agent', 3, { version: 'v1.34.1+rke2r1' })]),
    'warn: versions-differ',
  ],
  [
    'a stopped machine',
    () =>
      evaluateNodes(
        cluster(),
        { servers, agents: [aNode('agent', 1, { state: 'stopped' }), aNode('agent', 2), aNode('agent', 3)] },
        { expected: [] },
      ),
    'fail: nodes-faulty',
    /pr-42-agent-1 is stopped/,
  ],
  ['nothing at all', () => nodes([], aCluster(0, 0)), 'fail: no-nodes'],
  [
    'a deleted server',
    () => nodes([group('server', 2), group('agent', 3)], aCluster(2, 3), { servers: 3, agents: 3 }),
    'fail: nodes-faulty',
    /^1 server of 3 is missing$/,
  ],
  [
    'all agents and two servers deleted',
    () => nodes([group('server', 3)], aCluster(3, 0), { servers: 5, agents: 1 }),
    'fail: nodes-faulty',
    /^2 servers of 5 are missing; 1 agent of 1 is missing$/,
  ],
  [
    'one of each',
    () => nodes([group('server', 1), group('agent', 1)], aCluster(1, 1)),
    'pass',
    /^1 server and 1 agent Ready/,
  ],
  ['as wanted', () => nodes(undefined, undefined, { servers: 3, agents: 3 }), 'pass', /^3 servers/],
  ['more than requested', () => nodes(undefined, undefined, { servers: 1, agents: 0 }), 'pass', /^3 servers/],
])

test('nodes: a thousand missing nodes fit into a few lines', () => {
  const verdict = nodes([group('server', 3)], aCluster(3, 1000))
  expect(verdict.detail).toMatch(/^pr-42-agent-1 is not registered; .*; and 994 more$/)
  expect(verdict.evidence).toContain('pr-42-agent-1 to pr-42-agent-1000: is not registered')
  expect(JSON.stringify({ ...verdict, on: [], breaks: [] }).length).toBeLessThan(2_000)
})
