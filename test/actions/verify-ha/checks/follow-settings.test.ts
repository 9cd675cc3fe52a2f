import { expect, test } from '@jest/globals'
import { headlineOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { ONE, running } from '../../../operations/running.ts'
import { aCluster } from './a-cluster.ts'
import { verify } from './verify-changed.ts'

const CLOUD = 'rke2-cloud-controller-manager'
const MANAGERS = { 'kube-scheduler': '', 'kube-controller-manager': '' }

const withoutLease = (name, more = {}) => ({
  'check-cluster': ({ leases }) => ({
    leases: { ...leases, list: leases.list.filter((one) => one.name !== name), ...more },
  }),
})
const electing = (lease) => ({ managers: MANAGERS, elections: { 'kube-scheduler': lease } })

test('without leader election one server passes, and several are told what it means', async () => {
  const scene = (more) => ({ ...withoutLease('kube-scheduler', more), 'check-server': electing('') })
  const one = await verify(
    scene({ apiServers: ['pr-42-server-1'] }),
    { checks: 'leases' },
    { nodes: async () => aCluster(1, 0) },
  )
  expect(one.of('leases').status).toBe('pass')
  expect((await verify(scene({}))).of('leases')).toMatchObject({
    status: 'warn',
    reducesAvailability: true,
    detail: expect.stringContaining('leader-elect'),
  })
})

test('a lease under another name is looked for there', async () => {
  const scene = (lease) => ({ ...withoutLease('kube-scheduler'), 'check-server': electing(lease) })
  expect((await verify(scene(`kube-system/${CLOUD}`))).of('leases').status).toBe('pass')
  expect((await verify(scene('kube-system/other'))).failure).toContain('has no holder')
  expect(await verify(scene('team/other'))).toMatchObject({ failure: undefined, gates: ['quorum'] })
})

test('the cloud controller may be missing only if it is turned off', async () => {
  const run = (disabled) =>
    verify({ ...withoutLease(CLOUD, { disabled }), 'check-server': { managers: MANAGERS } })
  const off = await run({ [CLOUD]: aCluster(3, 0).servers.map(({ name }) => name) })
  expect(headlineOf(off.report)).toBe('pr-42 is highly available')
  expect((await run({})).failure).toContain(`${CLOUD} has no holder`)
})

test('API servers need no identity leases', async () => {
  expect((await verify(withoutLease('', { apiServers: [] }))).of('leases').status).toBe('pass')
})

const withCilium = (change) => ({ 'check-cluster': ({ cilium }) => ({ cilium: { ...cilium, ...change } }) })

test.each([
  ['more operators than nodes', { operator: { desired: 7, updated: 7, available: 6 } }, 'pass'],
  [
    'healthy agents that wait for their update',
    { daemonset: { desired: 6, updated: 0, available: 6 } },
    'warn',
  ],
])('Cilium with %s', async (_name, change, status) => {
  expect((await verify(withCilium(change))).of('cilium').status).toBe(status)
})

test.each([
  ['policies', { enforces: false }],
  ['cilium', { daemonset: null }],
])('a named check of what the cluster does without is a caveat: %s', async (check, change) => {
  const { of, report } = await verify(withCilium(change), { checks: `etcd, ${check}` }, { isForeign: true })
  expect([report.verdict, of(check).untested.length]).toEqual(['pass', 1])
})

test('one node that enforces no policy fails', async () => {
  const { failure } = await verify({ 'check-enforcement server-2': { denied: true } })
  expect(failure).toMatch(/^policies: .* on pr-42-server-2/)
})

test('a pod that reaches nothing proves no enforcement', async () => {
  const { of } = await verify({ 'check-enforcement server-2': { allowed: false } })
  expect(of('policies').untested).toEqual([expect.stringContaining('pr-42-server-2')])
})

test('Hubble without flows is no reason to restart Cilium', async () => {
  const hubble = {
    enabled: true,
    relay: true,
    answers: true,
    connected: 6,
    flows: 0,
    nodes: [],
    unready: [],
    unavailable: [],
    error: '',
  }
  expect((await verify(withCilium({ hubble }))).of('hubble').remedy).not.toMatch(/restart/i)
})

const DENY = {
  'check-targets': { policies: [{ name: 'Policy no-api', allows: false, denies: true, isForSystem: false }] },
}

test('conformance is not started if a deny rule is seen to block what it needs', async () => {
  const target = { address: '10.43.0.1', port: 443, protocol: 'TCP' }
  const { scripts, failure } = await verify({
    ...DENY,
    'check-paths agent-1': { failed: [{ ...target, path: 'api-service', to: '', why: 'no answer' }] },
    'check-drops': { drops: [{ ...target, sources: ['10.42.3.10'], isByDenyRule: true }] },
  })
  expect(failure).toMatch(/^conformance: could not run: .*Policy no-api/)
  expect(scripts).not.toContain('check-conformance-start')
  expect((await verify(DENY)).of('conformance').status).toBe('pass')
})

test.each([
  ['smoke', 'pass'],
  ['quick', 'fail'],
])('DNS over TCP is denied, and conformance is %s', async (mode, status) => {
  const target = { address: '10.43.0.10', port: 53, protocol: 'TCP' }
  const scene = {
    ...DENY,
    'check-paths agent-1': { failed: [{ ...target, path: 'dns', to: '', why: 'no answer' }] },
    'check-drops': { drops: [{ ...target, sources: ['10.42.3.10'], isByDenyRule: true }] },
  }
  expect((await verify(scene, {}, { conformance: { mode } })).of('conformance').status).toBe(status)
})

const RULE = 'admission webhook "team.example" denied the request'
const ended = (failed) => ({
  ...{ phase: 'Failed', failed, refusals: [RULE], refused: 1 },
  lines: ['Ran 5 of 7392 Specs in 41.3 seconds', `FAIL! -- ${5 - failed} Passed | ${failed} Failed`],
})

test.each([
  ['the tests’ own pod', { 'check-conformance-start': { phase: 'Refused', refusals: [RULE] } }],
  ['a test, while others wait', { 'check-conformance-start': { failed: 1, refused: 1, refusals: [RULE] } }],
  ['the only failed test', { 'check-conformance-poll': ended(1) }],
])('an admission rule that refuses %s fails the gate', async (_name, scene) => {
  const { of, failure, gates } = await verify(scene)
  expect(failure).toContain(RULE)
  expect(gates).toEqual(['conformance'])
  expect(of('conformance').remedy).toMatch(/^Exempt .* checks: '!conformance'\.$/)
})

test('a refused test does not excuse another', async () => {
  expect((await verify({ 'check-conformance-poll': ended(2) })).failure).toContain('tests failed: 2 of 5')
})

test('a server of another tool may run only etcd, but then no drill starts', async () => {
  const { servers, agents } = aCluster(3, 3)
  const nodes = async () => ({ agents, servers: servers.with(2, { ...servers[2], lacks: 'apiserver' }) })
  const scene = {
    'check-server': { managers: MANAGERS },
    'check-server server-3': ({ api }) => ({ managers: {}, api: { ...api, ready: false } }),
    'check-node server-3': { listening: [2379, 2380, 9345, 10_250] },
  }
  const { failure } = await verify(scene, { drills: 'lose-leader' }, { nodes, isForeign: true })
  expect(failure).toMatch(/^lose-leader: not started: drills need/)
})

test('one API server among several servers reduces availability', async () => {
  const { servers, agents } = aCluster(3, 3)
  const nodes = async () => ({
    agents,
    servers: servers.map((one, at) => (at ? { ...one, lacks: 'apiserver' } : one)),
  })
  expect((await verify({}, {}, { nodes })).of('api')).toMatchObject({
    status: 'warn',
    reducesAvailability: true,
  })
})

test('wireguard: true warns on a cluster without it, and the default does not', async () => {
  const { ok } = await running(`${ONE} --wireguard=false`)
  expect((await ok('verify shop --checks encryption,api --wireguard')).text).toContain('expects encryption')
  expect((await ok('verify shop --checks encryption,api')).text).not.toContain('expects encryption')
})
