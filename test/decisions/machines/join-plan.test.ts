import { expect, test } from '@jest/globals'
import {
  type EtcdMember,
  type FirstServerState,
  firstServerPlan,
  formerMembers,
  joinPlan,
  type ServerState,
} from '../../../src/decisions/machines/join-plan.ts'
import type { ClusterNode } from '../../../src/decisions/state/nodes.ts'

const node = (index: number): ClusterNode => ({
  instanceId: `i-${index}`,
  name: `a-server-${index}`,
  role: 'server',
  index,
  privateIp: `172.31.0.${index}`,
  zone: 'eu-west-1a',
  instanceType: 't3.large',
  state: 'running',
  rke2Version: 'v1.35.4+rke2r1',
  expiresAt: 0,
  underDrill: false,
})

const member = (index: number, learner = false): EtcdMember => ({
  id: String(index),
  name: `a-server-${index}-993d8281`,
  address: `172.31.0.${index}`,
  learner,
})

const up = (index: number, members: EtcdMember[]): ServerState => ({
  node: node(index),
  member: true,
  down: false,
  members,
})
const down = (index: number): ServerState => ({ node: node(index), member: false, down: true, members: [] })
/** A member whose rke2-server was stopped. */
const halted = (index: number, members: EtcdMember[]): ServerState => ({ ...up(index, members), down: true })
const stopped = (index: number): ClusterNode => ({ ...node(index), state: 'stopped' })

const namesOf = (plan: ReturnType<typeof joinPlan>) =>
  'error' in plan
    ? plan.error
    : {
        readyServer: plan.readyServer.name,
        remove: plan.remove.map(({ id }) => id),
        waves: plan.waves.map((wave) => wave.map(({ index }) => index)),
      }

test('the others join the first server together', () => {
  const plan = joinPlan([up(1, [member(1)]), down(2), down(3)], [], 'parallel')
  expect(namesOf(plan)).toEqual({ readyServer: 'a-server-1', remove: [], waves: [[2, 3]] })
})

test('the others join one after another with join: serial', () => {
  const plan = joinPlan([up(1, [member(1)]), down(2), down(3)], [], 'serial')
  expect(namesOf(plan)).toMatchObject({ waves: [[2], [3]] })
})

test('servers can join through any member', () => {
  const both = [member(2), member(3)]
  const plan = joinPlan([down(1), up(2, both), up(3, both)], [], 'parallel')
  expect(namesOf(plan)).toEqual({ readyServer: 'a-server-2', remove: [], waves: [[1]] })
})

test('no server can join before the first one', () => {
  expect(namesOf(joinPlan([down(1), down(2)], [], 'parallel'))).toMatch(/no server has joined/)
})

test('a member without a machine is removed first', () => {
  const members = [member(1), member(9, true)]
  expect(namesOf(joinPlan([up(1, members), down(2), down(3)], [], 'parallel'))).toEqual({
    readyServer: 'a-server-1',
    remove: ['9'],
    waves: [[2, 3]],
  })
})

test('a member with a stopped unit is started first, and others join through it only if no other is running', () => {
  const members = [member(1), member(2)]
  const [one, two, three] = [halted(1, members), halted(2, members), down(3)]
  const startOf = (plan: ReturnType<typeof joinPlan>) =>
    'error' in plan ? plan.error : [plan.readyServer.index, plan.start.map(({ index }) => index)]
  expect(startOf(joinPlan([one, up(2, members), three], [], 'parallel'))).toEqual([2, [1]])
  expect(startOf(joinPlan([one, two, three], [], 'parallel'))).toEqual([1, [1, 2]])
  // Neither joins again.
  expect(namesOf(joinPlan([one, two, three], [], 'parallel'))).toMatchObject({ waves: [[3]] })
})

test('the member of a stopped machine is not removed', () => {
  const members = [member(1), member(2), member(3)]
  const plan = joinPlan([up(1, members), up(2, members)], [stopped(3)], 'parallel')
  expect(namesOf(plan)).toEqual({ readyServer: 'a-server-1', remove: [], waves: [] })
})

test('no new server joins while a voter’s machine is stopped', () => {
  const members = [member(1), member(2), member(3)]
  const plan = joinPlan([up(1, members), up(2, members), down(4)], [stopped(3)], 'parallel')
  expect(namesOf(plan)).toMatch(/a-server-3 is an etcd voter, but its machine is stopped/)
})

test('each voter whose machine is not running is named with its own state', () => {
  const members = [1, 2, 3, 4, 5].map((index) => member(index))
  const running = [1, 2, 3].map((index) => up(index, members))
  const plan = joinPlan([...running, down(6)], [stopped(4), { ...stopped(5), state: 'stopping' }], 'parallel')
  expect(namesOf(plan)).toMatch(/a-server-4 is an etcd voter, but its machine is stopped/)
  expect(namesOf(plan)).toMatch(/a-server-5 is an etcd voter, but its machine is stopping/)
})

test('returning voters start before new servers', () => {
  const members = [member(1), member(2)]
  const plan = joinPlan([up(1, members), down(2), down(3)], [], 'parallel')
  expect(namesOf(plan)).toMatchObject({ waves: [[2], [3]] })
})

test('without a quorum no server joins, and no new cluster is started', () => {
  const members = [member(1), member(2), member(3)]
  const alone = { ...down(1), members }
  expect(namesOf(joinPlan([alone], [stopped(2), stopped(3)], 'parallel'))).toMatch(
    /fewer than 2 of its 3 members are running/,
  )
})

test.each([
  [[stopped(2)], /starts stopped machines.*recover/],
  [[], /^No server is stopped\. Run recover/],
])('without a quorum, starting machines is only advised if some are stopped: %#', (off, hint) => {
  const alone = { ...down(1), members: [member(1), member(2), member(3)] }
  expect(joinPlan([alone], off, 'parallel').hint).toMatch(hint)
  const first = { ...alone, voter: false, unit: 'up', data: true } as const
  expect(firstServerPlan([first], alone.node, off).hint).toMatch(hint)
})

test('a complete cluster needs no changes', () => {
  const members = [member(1), member(2), member(3)]
  const plan = joinPlan([up(1, members), up(2, members), up(3, members)], [], 'serial')
  expect(namesOf(plan)).toEqual({ readyServer: 'a-server-1', remove: [], waves: [] })
})

const server = (index: number, more: Partial<FirstServerState> = {}): FirstServerState => ({
  node: node(index),
  voter: false,
  unit: 'down',
  data: false,
  members: [],
  ...more,
})
const three = [member(1), member(2), member(3)]
const voter: Partial<FirstServerState> = { voter: true, data: true }
const booting: Partial<FirstServerState> = { unit: 'starting', data: true }

const firstServers: [string, FirstServerState[], object, ClusterNode[]?][] = [
  ['all are empty: the first', [server(1), server(2), server(3)], { start: 1 }],
  ['the first has started: it continues', [server(1, booting), server(2)], { start: 1 }],
  ['the first runs, but did not answer in time', [server(1, { unit: 'up', data: true })], { wait: 1 }],
  [
    'the first is down, and another has no quorum without it',
    [server(1, { data: true }), server(2, { unit: 'up', data: true })],
    { start: 1 },
  ],
  ['all boot: the first comes back', [server(1, booting), server(2, booting)], { start: 1 }],
  ['a member is up', [server(1), server(2, { ...voter, unit: 'up' })], { member: 2 }],
  [
    'a member that is up goes before one that starts or was stopped',
    [server(1, { ...voter, unit: 'starting' }), server(2, voter), server(3, { ...voter, unit: 'up' })],
    { member: 3 },
  ],
  ['a member’s unit was stopped', [server(1), server(2, voter)], { member: 2 }],
  ['the only member keeps failing', [server(1, { ...voter, unit: 'starting' })], { start: 1 }],
  ['others boot with their data', [server(1), server(2, booting), server(3, booting)], { resume: [2, 3] }],
  ['another was stopped with its data', [server(1), server(2, { data: true })], { resume: [2] }],
  [
    'the first runs without data, another has them',
    [server(1, { unit: 'up' }), server(2, booting)],
    { resume: [2] },
  ],
  [
    'others boot, and etcd on them counts enough machines',
    [server(4), server(2, { ...booting, members: three }), server(3, booting)],
    { resume: [2, 3] },
  ],
  [
    'others boot, and etcd on them counts too few',
    [server(4), server(2, { ...booting, members: three })],
    {
      error: expect.stringContaining('a-server-2 belongs to an etcd cluster of 3 members without a quorum'),
    },
  ],
  ['the first has its data, another is stopped', [server(1, booting)], { start: 1 }, [stopped(2)]],
  [
    'those that run are empty, and what is on a stopped one is not known',
    [server(1), server(3)],
    { error: expect.stringMatching(/^a-server-2 is stopped: its disk may have the data of this cluster/) },
    [stopped(2)],
  ],
]
test.each(firstServers)('who begins: %s', (_, states, expected, without = []) => {
  const plan = firstServerPlan(states, states[0]?.node ?? node(1), without)
  const indexes = Object.entries(plan).flatMap(([key, value]: [string, unknown]): [string, unknown][] => {
    if (key === 'hint') return []
    if (Array.isArray(value)) return [[key, (value as ClusterNode[]).map(({ index }) => index)]]
    return [[key, typeof value === 'string' ? value : (value as ClusterNode).index]]
  })
  expect(Object.fromEntries(indexes)).toEqual(expected)
})

test('a reinstalled server joins again, after its former member was removed', () => {
  const members = [member(1), member(2), member(3)]
  const reinstalled = { ...down(3), empty: true }
  expect(namesOf(joinPlan([up(1, members), up(2, members), reinstalled], [], 'parallel'))).toEqual({
    readyServer: 'a-server-1',
    remove: ['3'],
    waves: [[3]],
  })
  // With its data it returns as the member that it is.
  expect(namesOf(joinPlan([up(1, members), up(2, members), down(3)], [], 'parallel'))).toMatchObject({
    remove: [],
    waves: [[3]],
  })
})

test('a learner that is joining and has not stored anything yet stays', () => {
  const members = [member(1), member(2, true)]
  const joining = { ...down(2), empty: true }
  expect(namesOf(joinPlan([up(1, members), joining], [], 'parallel'))).toMatchObject({
    remove: [],
    waves: [[2]],
  })
})

test('a server with data is a former member only if a healthy etcd does not have it', () => {
  const two = up(1, [member(1), member(2)])
  expect(formerMembers([two, down(2), down(3), { ...down(4), empty: true }])).toEqual([node(3)])
  expect(formerMembers([{ ...two, member: false }, down(3)])).toEqual([])
})
