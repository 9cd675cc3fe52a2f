import { expect, test } from '@jest/globals'
import { clusterNodes, type Role } from '../../../src/decisions/state/nodes.ts'
import { UNKNOWN_PLACEMENT } from '../../../src/features/drain/placement.ts'
import { removalFaults, scalePlan } from '../../../src/features/scale/scale-plan.ts'

const node = (role: Role, index: number, zone: string, more = {}) => ({
  instanceId: `i-${role}-${index}`,
  name: `${role}-${index}`,
  role,
  index,
  privateIp: `10.0.${role === 'server' ? 0 : 1}.${index}`,
  zone,
  instanceType: '',
  state: 'running' as const,
  rke2Version: '',
  expiresAt: 0,
  underDrill: false,
  ...more,
})
const request = (role: Role, count: number, group?: string) => ({
  role,
  group: group ?? (role === 'agent' ? 'agents' : undefined),
  count,
  instanceTypes: [],
  volumeGib: 30,
})
const plan = (
  requests,
  nodes,
  { leader = 'server-1', endpoint = undefined, sick = [], volumes = [], outdated = [] } = {},
) => {
  const { add, remove } = scalePlan(requests, clusterNodes(nodes), {
    leader,
    endpoint,
    sick,
    outdated,
    placement: { ...UNKNOWN_PLACEMENT, volumes },
  })
  return { add, remove: remove.map(({ name }) => name) }
}
const servers = ['a', 'b', 'c', 'a', 'b'].map((zone, at) => node('server', at + 1, zone))

test('the newest machines of the fullest zones leave, agents before servers', () => {
  const agents = ['a', 'b', 'c', 'c'].map((zone, at) => node('agent', at + 1, zone))
  expect(plan([request('server', 3), request('agent', 2)], [...servers, ...agents])).toEqual({
    add: { servers: 0, agents: 0 },
    remove: ['agent-4', 'agent-3', 'server-5', 'server-4'],
  })
})

test('the leader of etcd leaves last, and the server in the kubeconfig never before it', () => {
  const three = servers.slice(0, 3)
  expect(plan([request('server', 1)], three, { leader: 'server-3' }).remove).toEqual(['server-2', 'server-1'])
  expect(plan([request('server', 1)], three, { leader: 'server-3', endpoint: 'server-1' }).remove).toEqual([
    'server-2',
    'server-3',
  ])
})

test('a machine that is down leaves first, and one that was leaving before all', () => {
  const agents = [
    node('agent', 1, 'a', { leaving: true }),
    node('agent', 2, 'a', { state: 'stopped' }),
    node('agent', 3, 'b'),
    node('agent', 4, 'c'),
  ]
  expect(plan([request('agent', 2)], agents).remove).toEqual(['agent-1', 'agent-2'])
  // It does not count as one of those that are there.
  expect(plan([request('agent', 4)], agents)).toEqual({ add: { servers: 0, agents: 1 }, remove: ['agent-1'] })
})

test('each group has a number of its own; one that is no longer requested leaves', () => {
  const agents = [
    node('agent', 1, 'a', { group: 'gpu' }),
    node('agent', 2, 'a', { group: 'arm' }),
    node('agent', 3, 'b', { group: 'arm' }),
    node('agent', 4, 'c', { group: 'old' }),
  ]
  expect(plan([request('agent', 2, 'gpu'), request('agent', 1, 'arm')], agents)).toEqual({
    add: { servers: 0, agents: 1 },
    remove: ['agent-4', 'agent-3'],
  })
})

test('a server that is no healthy member of etcd leaves first', () => {
  expect(plan([request('server', 1)], servers.slice(0, 3), { sick: ['server-2'] }).remove).toEqual([
    'server-2',
    'server-3',
  ])
})

test('no server leaves unless all others are healthy members of etcd', () => {
  const [one, two, three, four] = servers
  const member = ({ name, privateIp }, learner = false) => ({ name, address: privateIp, learner })
  const health = (node, healthy = true, members = [one, two, three].map((server) => member(server))) => ({
    node,
    healthy,
    members: healthy ? members : [],
  })
  expect(removalFaults([health(one), health(two), health(three, false)], three)).toEqual([])
  expect(removalFaults([health(one), health(two), health(three, false)], two)).toEqual([
    'server-3 is not a healthy etcd member',
  ])
  expect(removalFaults([health(one, false), health(two)], two)).toEqual([
    'no other server is a healthy etcd member',
  ])
  // One that an interrupted run has taken out of etcd.
  const rest = [one, two].map((server) => member(server))
  const gone = health({ ...three, leaving: true }, false)
  expect(removalFaults([health(one, true, rest), health(two, true, rest), gone], two)).toEqual([])
  const more = [...rest, member(four, true)]
  expect(
    removalFaults([health(one, true, more), health({ ...two, state: 'stopped' }, false)], undefined),
  ).toEqual([
    'server-2 is stopped',
    'server-4 is still joining etcd',
    'etcd has the member server-4 (10.0.0.4), which is not a machine of this cluster',
  ])
})

test('a leaving server that is down and still has its vote keeps the others from leaving', () => {
  const [one, two, three] = servers
  const members = [one, two, three].map(({ name, privateIp }) => ({ name, address: privateIp }))
  const health = [one, two, { ...three, leaving: true }].map((node, at) => ({
    node,
    healthy: at < 2,
    members,
  }))
  expect(removalFaults(health, two)).toHaveLength(1)
})

test('a learner that has no name yet keeps the others from leaving', () => {
  const three = servers.slice(0, 3)
  const members = three.map(({ name, privateIp }, at) => ({
    name: at < 2 ? name : '',
    address: privateIp,
    learner: at === 2,
  }))
  const health = three.map((node, at) => ({ node, healthy: at < 2, members }))
  expect(removalFaults(health, three[2])).toHaveLength(1)
})

test('the only machine of a zone stays although it is the newest, and one with a local volume before that', () => {
  const agents = ['a', 'a', 'b'].map((zone, at) => node('agent', at + 1, zone))
  expect(plan([request('agent', 2)], agents).remove).toEqual(['agent-2'])
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: ['agent-2'] }]
  const volumes = [{ path: '/data', nodeTerms: [{ matchExpressions: [], matchFields }] }]
  expect(plan([request('agent', 1)], agents, { volumes }).remove).toEqual(['agent-1', 'agent-3'])
})

test('only a healthy server says who the members are, and a server outside etcd must be leaving', () => {
  const members = [{ name: 'server-2', address: '10.0.0.2', learner: false }]
  const faults = (leaving: boolean) =>
    removalFaults(
      [
        { node: { ...servers[0], leaving }, healthy: false, members: [{ address: '10.0.0.1' }] },
        { node: servers[1], healthy: true, members },
      ],
      undefined,
    )
  expect([faults(true), faults(false)]).toEqual([[], [expect.stringContaining('server-1')]])
})
