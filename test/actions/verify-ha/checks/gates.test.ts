import { expect, test } from '@jest/globals'
import { caveatsOf, headlineOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { verifyWith } from '../../../../src/actions/verify-ha/verify-cluster.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { useLocalAdvice } from '../../../../src/runtime/advice.ts'
import { answersOf } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'
import { knowing, optionsOf, verify } from './verify-changed.ts'

const broken = (path, to = '', more = {}) => ({
  ...{ path, to: to && `pr-42-${to}`, port: 53, protocol: 'UDP', why: 'no answer' },
  address: to ? '10.42.1.53' : '10.43.0.10',
  ...more,
})
const fromAgent = (...failed) => ({ 'check-paths agent-1': { failed } })
const withoutPod = (state, why) => ({
  'check-pods-start': ({ addresses }) => ({
    addresses: addresses.with(4, ''),
    missing: [{ state, why, nodes: [['pr-42-agent-2']] }],
  }),
})
const POLICY = {
  'check-targets': {
    policies: [
      { name: 'CiliumClusterwideNetworkPolicy all', allows: true, denies: true, isForSystem: false },
    ],
  },
}
const dropping = (port, source = '10.42.3.10', address = '10.42.1.53') => ({
  'check-drops agent-1': { addresses: ['10.42.3.1'] },
  'check-drops': {
    drops: [{ sources: [source], address, port, protocol: port === 53 ? 'UDP' : 'TCP', isByDenyRule: true }],
  },
})
const NO_TUNNEL = {
  'check-node agent-1': {
    reached: 2,
    failed: [{ path: 'pod', why: 'no answer', count: 3, to: [['pr-42-server-', 1, 3]] }],
  },
}

test('all checks share one set of pods, which is deleted', async () => {
  const { report, scripts, gates } = await verify()
  expect([headlineOf(report), gates]).toEqual(['pr-42 is highly available', []])
  expect(scripts.filter((name) => name.startsWith('check-pods-st'))).toEqual([
    'check-pods-start',
    'check-pods-stop',
  ])
})

test.each([
  [
    [broken('pod', 'server-1'), broken('pod', 'server-2'), broken('service'), broken('dns-pod', 'server-2')],
    'over UDP between pr-42-agent-1 and other nodes',
  ],
  [
    [broken('full-size', 'server-1', { bytes: 8951, passingBytes: 1450 })],
    '8951 bytes from pr-42-agent-1 to pr-42-server-1, while those of 1450',
  ],
  [[broken('service'), broken('node-port', 'agent-1')], 'can’t reach a new Service'],
  [[broken('node-port', 'agent-2')], 'not its NodePort on pr-42-agent-2'],
  [[broken('api', 'server-2', { worksFromNode: true }), broken('api-service')], 'although their nodes can'],
  [
    [broken('dns-pod', 'server-2', { name: 'coredns-1' }), broken('dns'), broken('outside-name')],
    'DNS pod coredns-1 on pr-42-server-2',
  ],
  [[broken('dns', '', { address: '10.43.0.10' })], 'although each DNS pod answers'],
  [[broken('outside')], 'outside the pod network'],
  [[broken('outside-name', 'server-2'), broken('outside-name')], 'the DNS pods on pr-42-server-2'],
  [[broken('from-node', 'agent-1')], 'readiness probes'],
  [[broken('kubelet', 'agent-2')], 'the kubelet of pr-42-agent-2'],
  [[broken('extension', '', { name: 'APIService x' })], 'can’t call APIService x'],
])('a broken path gives one cause, %#', async (failed, cause) => {
  const { failure, report } = await verify(fromAgent(...failed))
  expect(failure).toMatch(/^connectivity: /)
  expect(failure).toContain(cause)
  expect(failure).not.toContain('Also')
  expect(reportHtml(report)).toMatch(/class="paths".*<th>agent-1[^\n]*class="fail"/s)
})

test('independent faults are all named', async () => {
  const { of } = await verify({
    'check-paths': { failed: [broken('dns-pod', 'server-2'), broken('api', 'server-1')] },
    ...withoutPod('failed', 'no plugin'),
  })
  expect(of('pods')).toMatchObject({ status: 'fail', detail: 'no pod can start on pr-42-agent-2: no plugin' })
  expect(of('connectivity').detail).toMatch(/API server.*Also.*resolve names/)
})

test('pods that can’t work don’t explain a missing standby, which runs on the host’s network', async () => {
  const { of } = await verify({
    'check-paths': { failed: [broken('dns-pod', 'server-2')] },
    'check-server server-1': { managers: { 'kube-scheduler': '' } },
  })
  expect([of('connectivity').status, of('leases').status]).toEqual(['fail', 'fail'])
})

test('a wrong name server fails without retries', async () => {
  const { failure, scripts } = await verify(fromAgent(broken('dns', '', { address: '169.254.20.10' })), {
    'settle-time': '60s',
  })
  expect(failure).toMatch(/^connectivity: pods can’t resolve names at 169.254.20.10/)
  expect(scripts.filter((name) => name === 'check-paths')).toHaveLength(1)
})

test('a closed tunnel keeps its diagnosis on the local cloud', async () => {
  useLocalAdvice(true)
  const { of } = await verify({ ...NO_TUNNEL, ...fromAgent(broken('pod', 'server-1')) }).finally(() =>
    useLocalAdvice(false),
  )
  expect(of('connectivity').detail).toMatch(/^hosts connect.*UDP 8472.*only with pr-42-agent-1/)
  expect(of('connectivity').remedy).toMatch(/Open UDP 8472 .* in their own firewalls/)
})

test('if pods connect, neither the tunnel nor Cilium’s health port is blamed', async () => {
  expect((await verify(NO_TUNNEL)).failure).toContain(
    'pods reach each other, but the host network of pr-42-agent-1',
  )
  const failed = [{ path: 'host', why: 'no answer', count: 1, to: [['pr-42-server-1']] }]
  const { of, gates } = await verify({ 'check-node agent-1': { reached: 4, failed } })
  expect([of('connectivity').status, gates]).toEqual(['warn', []])
})

test.each([
  ['is not open yet is waited for', 'connection refused', 1, 'pass'],
  ['keeps refusing connections warns', 'connection refused', Infinity, 'warn'],
  ['a firewall hides warns without a retry', 'no answer', 1, 'warn'],
])('a health port that %s', async (_, why, failures, status) => {
  const closed = { reached: 4, failed: [{ path: 'host', why, count: 1, to: [['pr-42-server-1']] }] }
  let rounds = 0
  const scene = { 'check-node agent-1': () => (rounds++ < failures ? closed : {}) }
  expect((await verify(scene, { 'settle-time': '60s' })).of('connectivity').status).toBe(status)
})

test('a Service without endpoints is not blamed on Cilium', async () => {
  const { failure } = await verify({
    ...fromAgent(broken('service')),
    'check-api-paths': { hasEndpoints: false },
  })
  expect(failure).toContain('gets no endpoints')
})

test('a known failure between two nodes also covers the paths of their pods', async () => {
  const { of } = await verify(
    { ...NO_TUNNEL, ...fromAgent(broken('pod', 'server-1'), broken('dns')) },
    knowing('*agent-1 → *server-* (pod)'),
  )
  expect(of('connectivity').status).toBe('warn')
})

test('a known failure hides neither a path that does not depend on it, nor one that was not tried', async () => {
  const known = knowing('*agent-1 → *agent-3 (pod)')
  const cut = broken('pod', 'agent-3')
  const dnsOnServers = {
    'check-targets': ({ dns }) => ({
      dns: {
        ...dns,
        endpoints: dns.endpoints.map((one, at) => ({ ...one, node: `pr-42-server-${at + 1}` })),
      },
    }),
  }
  expect((await verify(fromAgent(cut), known)).failure).toBeUndefined()
  expect((await verify({ ...dnsOnServers, ...fromAgent(cut, broken('dns')) }, known)).failure).toContain(
    'resolve names',
  )
  const { of } = await verify(
    { ...fromAgent(cut), ...withoutPod('failed', 'no plugin') },
    { ...known, checks: 'connectivity' },
  )
  expect(of('connectivity')).toMatchObject({
    status: 'fail',
    evidence: expect.arrayContaining(['not known: no pod can start on pr-42-agent-2: no plugin']),
  })
})

test('a known warning keeps the table of paths', async () => {
  const failed = [{ path: 'host', why: 'no answer', count: 1, to: [['pr-42-server-1']] }]
  const { of } = await verify({ 'check-node agent-1': { reached: 4, failed } }, knowing('(host)'))
  expect(of('connectivity')).toMatchObject({ status: 'pass', paths: { length: 2 } })
})

test('if no server shows a scheduler or a controller manager, quorum was not tested', async () => {
  const { of, gates } = await verify({ 'check-server': { managers: {} } })
  expect([of('leases').status, gates]).toEqual(['pass', ['quorum']])
})

test('a policy excuses only what Cilium was seen to drop', async () => {
  const scene = { ...fromAgent(broken('dns-pod', 'server-2')), ...POLICY }
  expect((await verify({ ...scene, ...dropping(443) })).failure).toContain('resolve names')
  const { of, gates } = await verify({ ...scene, ...dropping(53) })
  expect(of('connectivity')).toMatchObject({
    status: 'warn',
    untested: ['pod → each DNS pod: denied by CiliumClusterwideNetworkPolicy all'],
  })
  expect(gates).toEqual(['connectivity'])
})

test('a policy that hides Cilium’s health endpoints does not matter if pods connect', async () => {
  const scene = { ...NO_TUNNEL, ...POLICY, ...dropping(4240, '10.42.3.1') }
  expect(await verify(scene)).toMatchObject({ failure: undefined, gates: [] })
  expect((await verify(scene, { profile: 'quick' })).of('connectivity')).toMatchObject({
    status: 'fail',
    detail: expect.stringContaining('Policy all'),
  })
})

test('a cluster-wide policy that overrules the test’s own is named', async () => {
  const { of, report } = await verify({ ...POLICY, 'check-policies': { connected: [true, true, true] } })
  expect(headlineOf(report)).toBe('pr-42 passed the selected checks (not checked: policies)')
  expect(of('policies')).toMatchObject({
    status: 'skip',
    detail: expect.stringContaining('Policy all may allow'),
  })
})

test('one full node is a caveat', async () => {
  const { report, of } = await verify(withoutPod('full', 'the reason'))
  expect(headlineOf(report)).toBe(
    'pr-42 passed the selected checks (not checked: part of connectivity, part of pods)',
  )
  expect(of('pods').detail).toMatch(/^not tested: .* pr-42-agent-2: the reason/)
})

const withOnePod = {
  'check-pods-start': ({ addresses }) => ({
    addresses: addresses.map((address, at) => (at ? '' : address)),
    missing: [
      {
        state: 'full',
        why: 'OutOfpods',
        nodes: [
          ['pr-42-server-', 2, 3],
          ['pr-42-agent-', 1, 3],
        ],
      },
    ],
  }),
}
const SOURCES = [0, 1, 2, 3, 4, 5].map((at) => `10.42.${at}.10`)
/** A policy drops these requests of every test pod. */
const denying = (...failed) => ({
  ...POLICY,
  'check-paths': { failed },
  'check-drops': { drops: failed.map((one) => ({ ...one, sources: SOURCES, isByDenyRule: true })) },
})
const NEW_SERVICE = { address: '10.43.7.7', port: 61_080, protocol: 'TCP' }

test.each([
  ['admission refuses a test pod', withoutPod('refused', 'needs a team'), 'needs a team'],
  ['only one node has room', withOnePod, 'OutOfpods'],
  ['a policy denies DNS', denying(broken('dns')), 'Policy all'],
  ['a policy denies Services', denying(broken('service', '', NEW_SERVICE)), 'Policy all'],
  [
    'admission refuses the Service',
    { 'check-pods-start': ({ service }) => ({ service: { ...service, address: '', why: 'no Services' } }) },
    'no Services',
  ],
  ['no pod has its container', { 'check-pods-answer': { hasContainer: false } }, 'no pause container'],
])('connectivity can’t run if %s, and fails until it is left out', async (_, scene, obstacle) => {
  const { of, report } = await verify(scene, { profile: 'local' })
  expect(headlineOf(report)).toBe('pr-42 could not be verified: connectivity')
  expect(of('connectivity').detail).toContain(obstacle)
  expect(of('connectivity').remedy).toContain("set checks: '!connectivity'")
  expect((await verify(scene, { profile: 'local', checks: '!connectivity' })).failure).toBeUndefined()
})

test.each([
  ['the outside', broken('outside', '', { address: '172.31.0.4' })],
  ['DNS over TCP', broken('dns', '', { protocol: 'TCP' })],
])('a policy that denies only %s is a caveat', async (_, failure) => {
  const { report } = await verify(denying(failure))
  expect(headlineOf(report)).toBe('pr-42 passed the selected checks (not checked: part of connectivity)')
})

test('a warning does not hide that connectivity can’t run', async () => {
  const scene = {
    ...withoutPod('refused', 'needs a team'),
    ...extension({ error: '', finding: 'no answer' }),
  }
  expect((await verify(scene)).failure).toMatch(/^connectivity: could not run/)
})

test('the CIS profile may hide Hubble’s relay, but not that it is down', async () => {
  const statusWith = async (unready) => {
    const hubble = { enabled: true, relay: true, answers: false, unready }
    const change = ({ cilium }) => ({
      hardened: true,
      cilium: { ...cilium, hubble: { ...cilium.hubble, ...hubble } },
    })
    return (await verify({ 'check-cluster': change })).of('hubble').status
  }
  expect([
    await statusWith([]),
    await statusWith([{ kind: 'waiting', line: 'hubble-relay-x: Pending' }]),
  ]).toEqual(['skip', 'warn'])
})

test('DNS on one node of several reduces availability', async () => {
  const { of } = await verify({
    'check-targets': ({ dns }) => ({ dns: { ...dns, endpoints: dns.endpoints.slice(1) } }),
  })
  expect(of('connectivity')).toMatchObject({ status: 'warn', reducesAvailability: true })
})

test('quick starts no pods and says so, and local leaves out only conformance', async () => {
  const quick = await verify({}, { profile: 'quick' })
  expect(quick.scripts).not.toContain('check-pods-start')
  expect(headlineOf(quick.report)).toContain(
    '(not checked: conformance, part of connectivity, pods, policies)',
  )
  expect((await verify({}, { profile: 'local' })).gates).toEqual(['conformance'])
})

test('conformance fails on tainted nodes until it is left out', async () => {
  const tainted = { 'check-cluster': { taints: [['dedicated']], taintCounts: [6] } }
  expect((await verify(tainted)).of('conformance')).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^could not run: .*taints.*: dedicated$/),
    remedy: expect.stringContaining("set checks: '!conformance'"),
  })
  for (const inputs of [{ checks: '!conformance' }, { profile: 'local' }])
    expect(headlineOf((await verify(tainted, inputs)).report)).toBe(
      'pr-42 passed the selected checks (not checked: conformance)',
    )
  const named = await verify(tainted, { profile: 'local', 'connectivity-test': 'smoke' })
  expect(named.failure).toMatch(/^connectivity-test: could not run/)
})

test('with another network plugin, pods try the same paths', async () => {
  const canal = { 'check-cluster': ({ cilium }) => ({ cilium: { ...cilium, daemonset: null } }) }
  const run = (more) => verify({ ...canal, ...more }, { checks: 'pods, connectivity' }, { isForeign: true })
  expect((await run({})).of('connectivity').status).toBe('pass')
  expect((await run(fromAgent(broken('service')))).failure).toContain('new Service')
})

const etcdWith =
  (change) =>
  ({ etcd }) => ({ etcd: { ...etcd, ...change(etcd) } })

test.each([
  [
    { 'check-server server-1': { managers: { 'kube-scheduler': '' } } },
    /^leases: .*kube-scheduler does not run on pr-42-server-2, pr-42-server-3/,
  ],
  [
    { 'check-server server-2': etcdWith(() => ({ wrongAddress: '10.0.0.250' })) },
    /^etcd: .*server-2 at 10.0.0.250, but its address is 172.31.0.12/,
  ],
  [
    { 'check-server server-2': etcdWith(({ status }) => ({ alarms: [`NOSPACE ${status.memberId}`] })) },
    /^etcd: alarms: NOSPACE on pr-42-server-2$/,
  ],
  [
    {
      'check-server': etcdWith(({ status }) => ({ healthy: false, status: { ...status, leader: '' } })),
      'check-node': { blocked: [{ ports: [2380], why: 'no answer', to: [['pr-42-server-', 1, 3]] }] },
    },
    /^etcd, ports: quorum lost/,
  ],
  [
    { 'check-node agent-1': { blocked: [{ ports: [10_250], why: 'no answer', to: [['pr-42-server-2']] }] } },
    /^ports: .*TCP 10250/,
  ],
  [
    { 'check-server server-1': etcdWith(() => ({ untrusted: { '172.31.0.12': 'expired' } })) },
    /^etcd: .*server-1 → pr-42-server-2: expired/,
  ],
])('a fault of a server fails with its cause, %#', async (changes, cause) => {
  expect((await verify(changes)).failure).toMatch(cause)
})

test('with a thousand agents, a command has one batch of pods and their peers', async () => {
  const machines = aCluster(3, 1000)
  const reply = answersOf(machines)
  const sent = new Map()
  const context = aContext(
    (script, node) => {
      if (!sent.has(script)) sent.set(script, reply(script, node))
      return sent.get(script)
    },
    { nodes: async () => machines },
  )
  const { findings } = await verifyWith(context, optionsOf({ checks: 'connectivity' }))
  expect(findings[0]).toMatchObject({ status: 'pass', paths: { length: 2 } })
  const plans = [...sent.keys()].flatMap(({ settings }) => (settings.PLAN ? JSON.parse(settings.PLAN) : []))
  expect(plans.map(({ pods }) => pods.length)).toEqual([...new Array(20).fill(60), 13])
  expect(() => [...sent.keys()].map(commandLine)).not.toThrow()
})

test.each([
  ['this pod’s packet to an endpoint', dropping(6443, undefined, '172.31.0.11'), 'no answer', 'warn'],
  ['another pod’s packet', dropping(6443, '10.42.1.10', '172.31.0.11'), 'no answer', 'fail'],
  ['a packet to another address', dropping(6443, undefined, '172.31.0.99'), 'no answer', 'fail'],
  [
    'a packet, while another was refused',
    dropping(6443, undefined, '172.31.0.11'),
    'connection refused',
    'fail',
  ],
])('the API’s Service fails, and a policy drops %s', async (_name, drops, why, status) => {
  const failure = broken('api-service', '', { address: '10.43.0.1', port: 443, protocol: 'TCP', why })
  expect((await verify({ ...fromAgent(failure), ...POLICY, ...drops })).of('connectivity').status).toBe(
    status,
  )
})

test('drops are watched from before the probes until after them', async () => {
  const { scripts } = await verify({ ...fromAgent(broken('dns')), ...POLICY }, { checks: 'connectivity' })
  const order = scripts.filter((name) => /drops|check-paths/.test(name))
  expect(order).toEqual(['check-paths', 'check-drops-start', 'check-paths', 'check-drops'])
})

const extension = (more) => ({
  'check-api-paths': {
    extensions: [
      {
        kind: 'admission',
        name: 'hook',
        service: 'shop/hook',
        error: 'x509',
        pods: 'other',
        finding: '',
        to: '',
        address: '',
        port: 0,
        ...more,
      },
    ],
  },
})

test.each([
  ['a request has failed', {}, 'fail'],
  ['a request has failed, as its pods crash', { pods: 'unready' }, 'fail'],
  ['only our own connection has failed', { error: '', finding: 'no answer' }, 'warn'],
  ['an aggregated API has no Service', { kind: 'api' }, 'fail'],
  ['the pods of an aggregated API are not ready', { kind: 'api', pods: 'unready' }, 'warn'],
  ['RKE2’s own pods are starting', { service: 'kube-system/rke2-ingress-nginx', pods: 'starting' }, 'pass'],
  [
    'taints leave RKE2’s ingress no node',
    { service: 'kube-system/rke2-ingress-nginx', pods: 'none' },
    'warn',
  ],
])('an extension of the API: %s', async (_name, found, status) => {
  expect((await verify(extension(found))).of('connectivity').status).toBe(status)
})

test('a pattern for a webhook’s missing Service still matches', async () => {
  const gone = extension({ finding: 'its Service shop/hook does not exist' })
  expect((await verify(gone, knowing('→ hook (extension): its Service'))).of('connectivity').status).toBe(
    'warn',
  )
})

test.each([
  ['a webhook without pods', extension({ error: '', finding: 'no pods' }), ['warnings: connectivity']],
  [
    'a cordoned node',
    { 'check-cluster': ({ nodes }) => ({ nodes: nodes.with(1, { ...nodes[1], cordoned: true }) }) },
    ['warnings: nodes'],
  ],
  [
    'Cilium’s closed health port, which is advice',
    {
      'check-node agent-1': {
        reached: 4,
        failed: [{ path: 'host', why: 'no answer', count: 1, to: [['pr-42-server-1']] }],
      },
    },
    [],
  ],
])('the caveats of %s', async (_, scene, caveats) => {
  const { report } = await verify(scene)
  expect(report.findings.some(({ status }) => status === 'warn')).toBe(true)
  expect(caveatsOf(report)).toEqual(caveats)
})

test('a simulation is a caveat', async () => {
  const { report } = await verify({}, {}, { standIns: () => ['AWS', 'machines', 'RKE2', 'Cilium'] })
  expect(caveatsOf(report)).toEqual(['simulated RKE2'])
  expect(headlineOf(report)).toBe('In a simulation, pr-42 is highly available')
})

test('unencrypted Secrets are only a caveat in a cluster of another tool', async () => {
  const off = { 'check-server': ({ encryption }) => ({ encryption: { ...encryption, enabled: false } }) }
  expect((await verify(off)).failure).toMatch(/^secrets: /)
  const { report } = await verify(off, {}, { isForeign: true })
  expect(caveatsOf(report)).toEqual(['warnings: secrets'])
})

test('every warning is reported', async () => {
  const { of } = await verify({
    ...extension({ kind: 'api', pods: 'unready' }),
    'check-targets': ({ dns }) => ({ dns: { ...dns, endpoints: dns.endpoints.slice(1) } }),
    'check-node agent-1': {
      reached: 4,
      failed: [{ path: 'host', why: 'no answer', count: 1, to: [['pr-42-server-1']] }],
    },
  })
  expect(of('connectivity').detail).toMatch(/DNS runs only.*hook.*4240/)
})

test('a dead health endpoint only warns, if pods and API servers reach the pods of its node', async () => {
  const dead = { reached: 4, failed: [{ path: 'pod', why: 'no answer', count: 1, to: [['pr-42-agent-3']] }] }
  const scene = { 'check-node': dead, 'check-node agent-3': {} }
  expect((await verify(scene)).of('connectivity').status).toBe('warn')
  expect((await verify(scene, { profile: 'quick' })).of('connectivity').status).toBe('fail')
})

test('a cluster without nodes fails', async () => {
  expect(
    (await verify({}, { checks: 'connectivity' }, { nodes: async () => aCluster(0, 0) })).failure,
  ).toContain('no nodes')
})

test.each([
  [{ error: 'proxy error while dialing 10.42.4.7:8443, code 502', to: 'pr-42-agent-2' }, 'warn'],
  [{ error: 'context deadline exceeded', nodes: ['pr-42-agent-1', 'pr-42-agent-2'] }, 'warn'],
  [{ error: 'x509: expired', finding: 'no answer', to: 'pr-42-agent-2', address: '10.42.4.7' }, 'fail'],
])('a known cut before one of a webhook’s pods explains only a timeout, %#', async (found, status) => {
  const scene = {
    'check-paths server-1': { failed: [broken('pod', 'agent-2')] },
    'check-api-paths server-1': extension(found)['check-api-paths'],
  }
  expect((await verify(scene, knowing('(pod)'))).of('connectivity').status).toBe(status)
})
