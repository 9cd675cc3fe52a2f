import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { evaluateEtcd, leaderOf } from '../../../../src/actions/verify-ha/checks/etcd.ts'
import type { NodeAnswer } from '../../../../src/actions/verify-ha/checks/probes/query-nodes.ts'
import type { ServerProbe } from '../../../../src/actions/verify-ha/checks/probes/server-script.ts'
import { useAccount } from '../../../../src/platform/aws/account.ts'
import { aNode } from './a-cluster.ts'

type Etcd = ServerProbe['etcd']
type Change = (etcd: Etcd, index: number) => Partial<Etcd>

const ids = [
  '5195945279798712450',
  '11603223878344180952',
  '17265005902704969454',
  '12513600738256953671',
  '2677674080080550774',
]
const idAt = (index: number) => ids[index - 1] ?? ''

const members = (count: number): NonNullable<Etcd['members']> =>
  Array.from({ length: count }, (_, at) => ({
    id: idAt(at + 1),
    name: `pr-42-server-${at + 1}-0000000${at + 1}`,
    peer: `172.31.0.${11 + at}`,
    learner: false,
  }))

const healthy = (index: number, count: number): Etcd => ({
  healthy: true,
  reason: '',
  isLeader: index === 1,
  quota: 2_147_483_648,
  status: {
    clusterId: '4489428715251259359',
    memberId: idAt(index),
    leader: idAt(1),
    term: '2',
    applied: 100 + index,
    version: '3.6.6',
    learner: false,
    dbSize: 20_480,
    errors: [],
  },
  members: members(count),
  alarms: [],
  errors: {},
})

const servers = (count: number, change: Change = () => ({})): NodeAnswer<ServerProbe>[] =>
  Array.from({ length: count }, (_, at) => {
    const etcd = healthy(at + 1, count)
    return {
      node: aNode('server', at + 1),
      answer: {
        hostname: '',
        etcd: { ...etcd, ...change(etcd, at + 1) },
        api: { ready: true, parts: 37, failed: [], error: '' },
        clocks: [],
        end: true,
      },
    }
  })

const off = (results: NodeAnswer<ServerProbe>[], ...indexes: number[]) =>
  results.map((one) =>
    indexes.includes(one.node.index)
      ? { node: { ...one.node, state: 'stopped' }, reason: 'the machine is stopped' }
      : one,
  )

/** Run Command got no answer from a running machine. */
const silent = (results: NodeAnswer<ServerProbe>[], ...indexes: number[]) =>
  results.map((one) =>
    indexes.includes(one.node.index)
      ? { node: one.node, reason: 'check-server did not finish in time' }
      : one,
  )

const without = (results: NodeAnswer<ServerProbe>[], ...indexes: number[]) =>
  results.filter(({ node }) => !indexes.includes(node.index))

/** As on a starved machine: every request took too long. */
const late: Change = () => ({
  healthy: false,
  reason: 'curl: (28) Operation timed out after 6000 milliseconds',
  isLeader: false,
  status: null,
  alarms: null,
  errors: { health: 'curl: (28) Operation timed out', status: 'curl: (28) Operation timed out' },
})

/** The process does not run. */
const dead: Change = () => ({
  healthy: false,
  reason: 'curl: (7) Failed to connect to 127.0.0.1 port 2381: Connection refused',
  isLeader: false,
  status: null,
  members: null,
  alarms: null,
  errors: { health: 'curl: (7) Failed to connect' },
})

const withStatus = (etcd: Etcd, change: Partial<NonNullable<Etcd['status']>>) => ({
  status: etcd.status && { ...etcd.status, ...change },
})

const noLeader: Change = (etcd) => ({
  healthy: false,
  reason: 'RAFT NO LEADER',
  isLeader: false,
  ...withStatus(etcd, { leader: '', errors: ['etcdserver: no leader'] }),
})

test.each<[string, NodeAnswer<ServerProbe>[], string, RegExp, number?]>([
  [
    'three healthy',
    servers(3),
    'pass',
    /^3 voters, quorum 2, tolerates the loss of 1; leader pr-42-server-1$/,
  ],
  ['five healthy', servers(5), 'pass', /^5 voters, quorum 3, tolerates the loss of 2/],
  ['one healthy', servers(1), 'warn: single-server', /./],
  [
    'one of three off',
    off(servers(3), 3),
    'fail: voters-unhealthy',
    /2 of 3 .* no further loss; .* pr-42-server-3/,
  ],
  ['one of five off', off(servers(5), 3), 'fail: voters-unhealthy', /4 of 5 .* 1 more/],
  ['two of three off', off(servers(3, noLeader), 2, 3), 'fail: quorum-lost', /0 of 3 .* 2 needed/],
  [
    'two of three etcds killed',
    servers(3, (etcd, index) => (index === 1 ? noLeader(etcd, index) : dead(etcd, index))),
    'fail: quorum-lost',
    /0 of 3 .* 2 needed/,
  ],
  ['all starved', servers(3, late), 'fail: etcd-timeout', / pr-42-server-1 to pr-42-server-3$/],
  [
    'all starved, and not even the members are known',
    servers(3, (etcd, index) => ({ ...late(etcd, index), members: null })),
    'fail: etcd-query-timeout',
    / pr-42-server-1 to pr-42-server-3$/,
  ],
  [
    'two of three starved: one healthy member proves the quorum',
    servers(3, (etcd, index) => (index === 1 ? {} : late(etcd, index))),
    'fail: no-answer',
    /^1 of 3 .* pr-42-server-2, pr-42-server-3$/,
  ],
  [
    'two of three without an answer',
    silent(servers(3), 2, 3),
    'fail: no-answer',
    /^1 of 3 .* pr-42-server-2, pr-42-server-3$/,
  ],
  ['all off', off(servers(3), 1, 2, 3), 'fail: etcd-down', /./],
  ['no servers', [], 'fail: etcd-down', /./],
  ['no leader', servers(3, noLeader), 'fail: quorum-lost', /3 of 3 voters report none$/],
  [
    'a learner',
    servers(3, () => ({ members: members(3).map((one, at) => ({ ...one, learner: at === 2 })) })),
    'fail: still-learning',
    /pr-42-server-3-00000003/,
  ],
  [
    'a dead member of an earlier server',
    servers(3, () => ({
      members: [
        ...members(3),
        { id: '9', name: 'pr-42-server-9-aaaaaaaa', peer: '172.31.0.99', learner: false },
      ],
    })),
    'fail: members-deleted',
    /: pr-42-server-9$/,
  ],
  [
    'a server that never joined',
    [...servers(3), { node: aNode('server', 4), reason: 'check-server: Failed' }],
    'fail: not-joined',
    /: pr-42-server-4/,
  ],
  [
    'a member that never started is named by its address',
    servers(3, () => ({ members: members(3).map((one, at) => (at === 2 ? { ...one, name: '' } : one)) })),
    'pass',
    /^3 voters/,
  ],
  [
    'two clusters',
    servers(3, (etcd, index) => (index === 3 ? withStatus(etcd, { clusterId: '7' }) : {})),
    'fail: separate-clusters',
    /^2 /,
  ],
  [
    'members that disagree',
    servers(3, (_, index) => (index === 3 ? { members: members(2) } : {})),
    'fail: member-lists-differ',
    /./,
  ],
  ['two leaders', servers(3, (_, index) => ({ isLeader: index < 3 })), 'fail: leader-disputed', /2 leading/],
  [
    'two terms',
    servers(3, (etcd, index) => (index === 3 ? withStatus(etcd, { term: '3' }) : {})),
    'fail: leader-disputed',
    /terms 2, 3/,
  ],
  [
    'a leader that is no voter',
    servers(3, (etcd) => withStatus(etcd, { leader: '8' })),
    'fail: leader-disputed',
    /name 8,/,
  ],
  [
    'no space',
    servers(3, () => ({ alarms: ['NOSPACE 5195945279798712450'] })),
    'fail: etcd-alarm',
    /NOSPACE/,
  ],
  [
    'no space makes members unhealthy too',
    servers(3, () => ({ healthy: false, alarms: ['NOSPACE 1'] })),
    'fail: etcd-alarm',
    /NOSPACE/,
  ],
  [
    'alarms that could not be read',
    servers(3, (_, index) =>
      index === 2 ? { alarms: null, errors: { status: 'x', alarms: 'etcdserver: request timed out' } } : {},
    ),
    'fail: alarms-unknown',
    /: pr-42-server-2: etcdserver: request timed out$/,
  ],
  [
    'without a quorum no member can list alarms',
    off(
      servers(3, (etcd, index) => ({ ...noLeader(etcd, index), alarms: null, errors: { alarms: 'x' } })),
      2,
      3,
    ),
    'fail: quorum-lost',
    /0 of 3 .* 2 needed/,
  ],
  [
    'a dead member lists no alarms either',
    servers(3, (_, index) =>
      index === 2
        ? { healthy: false, status: null, members: null, alarms: null, errors: { alarms: 'x' } }
        : {},
    ),
    'fail: voters-unhealthy',
    /2 of 3/,
  ],
  [
    'a full database',
    servers(3, (etcd) => withStatus(etcd, { dbSize: 2_000_000_000 })),
    'warn: database-nearly-full',
    /80 %/,
  ],
  [
    'a lagging member',
    servers(3, (etcd, index) => (index === 2 ? withStatus(etcd, { applied: 5_000 }) : {})),
    'warn: member-lagging',
    /./,
  ],
  [
    'two versions',
    servers(3, (etcd, index) => (index === 2 ? withStatus(etcd, { version: '3.5.30' }) : {})),
    'warn: versions-differ',
    /3.6.6, 3.5.30/,
  ],
  ['two voters, although one or three are allowed', servers(2), 'fail: two-voters', /no loss$/],
  ['four voters', servers(4), 'warn: even-voters', /^4 .* 3: .* of 1$/],
  ['a lost server of three', servers(2), 'fail: voters-missing', /2 of 3 .* no loss$/, 3],
  ['a lost server of five', servers(4), 'fail: voters-missing', /4 of 5 .* of 1$/, 5],
  ['two lost servers of five', servers(3), 'fail: voters-missing', /3 of 5 .* of 1$/, 5],
  ['two lost servers of three', servers(1), 'fail: voters-missing', /1 of 3 .* no loss$/, 3],
  ['more than requested', servers(5), 'pass', /^5 voters/, 3],
  ['one, as requested', servers(1), 'warn: single-server', /./, 1],
])('%s', (_name, results, outcome, detail, wanted = 0) => {
  const [status, code] = outcome.split(': ')
  const verdict = evaluateEtcd(results, wanted)
  expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
  if (status === 'fail') expect('remedy' in verdict && verdict.remedy).toBeTruthy()
})

test('with cloud: local, one server is no warning', () => {
  useAccount({ local: { region: 'eu-west-1', mirror: {}, sources: {}, endsWithJob: true } })
  const verdict = evaluateEtcd(servers(1), 1)
  useAccount({})
  expect(verdict).toMatchObject({ status: 'pass', detail: expect.stringMatching(/^1 voter, .* loss of 0/) })
})

test('ids that only differ beyond 2^53 are different', () => {
  const close = ['17265005902704969454', '17265005902704969455']
  const results = servers(3, (etcd, index) => withStatus(etcd, { leader: close[index % 2] ?? '' }))
  expect(evaluateEtcd(results).detail).toMatch(
    /the members disagree on the leader: they name 17265005902704969455, 17265005902704969454/,
  )
})

test('the leader is the member that reports to be it', () => {
  expect(leaderOf(servers(3))?.name).toBe('pr-42-server-1')
  expect(leaderOf(servers(3, noLeader))).toBeUndefined()
})

test('evidence names each server, also those that did not answer', () => {
  expect(evaluateEtcd(off(servers(3), 2)).evidence).toEqual([
    'pr-42-server-1: healthy, leader, member 481bb4b3e2c51882, term 2, etcd 3.6.6',
    'pr-42-server-3: healthy, follower, member ef999f6503c086ee, term 2, etcd 3.6.6',
    'pr-42-server-2: the machine is stopped',
  ])
})

test('the recordings are complete', () => {
  const recorded = JSON.parse(readFileSync('test/fixtures/checks/etcd/recorded.json', 'utf8')) as Record<
    string,
    unknown
  >
  expect(Object.keys(recorded)).toContain('2down-m3')
})

// Advice that gives up members or data needs proof. What was not selected, or did not answer, is unknown.
const DESTRUCTIVE = /cluster-reset|delete node|rke2-killall|terminate/

test.each<[string, NodeAnswer<ServerProbe>[], RegExp]>([
  [
    'one of three',
    without(servers(3), 2, 3),
    /^2 of 3 voters were not selected: pr-42-server-2, pr-42-server-3$/,
  ],
  ['two of three', without(servers(3), 3), /^1 of 3 voters was not selected: pr-42-server-3$/],
])('a healthy cluster of which only %s servers were selected is not lost', (_, results, detail) => {
  expect(evaluateEtcd(results, 0, true)).toMatchObject({
    detail: expect.stringMatching(detail),
    remedy: expect.stringMatching(/^Select their machines too/),
  })
})

test.each<[string, NodeAnswer<ServerProbe>[], boolean]>([
  ['no answer', silent(servers(3, noLeader), 2, 3), false],
  ['starved', servers(3, late), false],
  ['stopped machines', off(servers(3, noLeader), 2, 3), false],
  [
    'killed etcds',
    servers(3, (etcd, index) => (index === 1 ? noLeader(etcd, index) : dead(etcd, index))),
    false,
  ],
  ['machines that were not selected', without(servers(3, noLeader), 2, 3), true],
  ['one machine gone, one without an answer', silent(without(servers(3, noLeader), 3), 2), false],
  [
    'machines that AWS does not show, but that answer other servers',
    without(servers(3, noLeader), 2, 3).map((one) => ({
      ...one,
      ...('answer' in one && {
        answer: { ...one.answer, clocks: [12, 13].map((at) => ({ of: `172.31.0.${at}`, aheadMs: 0 })) },
      }),
    })),
    false,
  ],
  [
    'machines outside EC2, which may run without being registered',
    without(servers(3, noLeader), 2, 3).map((one) => ({ ...one, node: { ...one.node, instanceId: 'mi-1' } })),
    false,
  ],
])('no majority, but no proof that it is lost for good: %s', (_, results, isForeign) => {
  const verdict = evaluateEtcd(results, 3, isForeign)
  expect(verdict).toMatchObject({ status: 'fail', remedy: expect.not.stringMatching(DESTRUCTIVE) })
})

test('once the machines of a majority no longer exist, the remedy is a recovery', () => {
  expect(evaluateEtcd(without(servers(3, noLeader), 2, 3), 3)).toMatchObject({
    code: 'quorum-lost',
    remedy: expect.stringMatching(
      /^The machines of pr-42-server-2, pr-42-server-3 no longer exist, .*Run recover\. /,
    ),
  })
})

const REFUSED = '[Errno 111] Connection refused'
const withoutHealthPort = () => ({ healthy: false, reason: REFUSED, errors: { health: REFUSED } })

test.each([
  ['port 2381 of the only server', servers(1, withoutHealthPort)],
  ['port 2381 of all servers', servers(3, withoutHealthPort)],
  ['port 2381 of one server', servers(3, (_, index) => (index === 2 ? withoutHealthPort() : {}))],
  ['the client port', servers(1, () => ({ status: null, members: null, errors: { status: REFUSED } }))],
])('an etcd that runs is not judged if %s refuses connections', (_, results) => {
  const verdict = evaluateEtcd(results)
  expect(verdict).toMatchObject({ status: 'fail', code: 'etcd-not-asked', undecided: true })
  expect(JSON.stringify(verdict)).not.toMatch(/2380|no leader|unhealthy/)
})

test('a stopped server is a fault, even if the others could not be asked', () => {
  const verdict = evaluateEtcd(off(servers(3, withoutHealthPort), 3))
  expect(verdict).toMatchObject({ code: 'voters-unhealthy', remedy: 'Start pr-42-server-3.' })
})
