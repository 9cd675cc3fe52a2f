import { expect, test } from '@jest/globals'
import { api } from '../../../src/actions/verify-ha/checks/api.ts'
import { balancer } from '../../../src/actions/verify-ha/checks/balancer.ts'
import { cilium } from '../../../src/actions/verify-ha/checks/cilium.ts'
import { conformance } from '../../../src/actions/verify-ha/checks/conformance.ts'
import { connectivity } from '../../../src/actions/verify-ha/checks/connectivity.ts'
import { etcd } from '../../../src/actions/verify-ha/checks/etcd.ts'
import { leases } from '../../../src/actions/verify-ha/checks/leases.ts'
import { nodes } from '../../../src/actions/verify-ha/checks/nodes.ts'
import type { CheckContext } from '../../../src/actions/verify-ha/checks/probes/check-context.ts'
import type { ClusterProbe } from '../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import type { Check } from '../../../src/actions/verify-ha/checks/verdict/check.ts'
import { zones } from '../../../src/actions/verify-ha/checks/zones.ts'
import { conclusionOf } from '../../../src/actions/verify-ha/report/conclusion.ts'
import type { Report } from '../../../src/actions/verify-ha/report/report.ts'
import { reportSchema } from '../../../src/actions/verify-ha/report/report.ts'
import { type VerifyOptions, verifyWith } from '../../../src/actions/verify-ha/verify-cluster.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import type { Reply } from '../../simulator/nodes/running-nodes.ts'
import { aCluster, aNode } from './checks/a-cluster.ts'
import { aContext, healthy } from './checks/a-context.ts'

const OPTIONS: VerifyOptions = {
  checks: [],
  profile: 'standard',
  skipChecks: [],
  knownFailures: [],
  drills: [],
  settleTime: 60,
  longestWriteGap: 20,
}

// The checks for which `healthy` has answers. New checks have their own test files.
const CHECKS: readonly Check[] = [
  etcd,
  api,
  balancer,
  leases,
  nodes,
  zones,
  cilium,
  connectivity,
  conformance,
]

const verify = (context: CheckContext, options: VerifyOptions) => verifyWith(context, options, CHECKS)

const statuses = ({ findings }: Report) =>
  Object.fromEntries(findings.map(({ name, status }) => [name, status]))

/** A healthy cluster, except for one script on some nodes. */
const except =
  (name: string, change: (answer: never, node: string) => unknown): Reply =>
  (script, node) => {
    const answer = healthy(script, node)
    return script.name === name ? change(answer as never, node.name) : answer
  }

test('a healthy cluster: every check passes, and no script runs twice for the same', async () => {
  const context = aContext(healthy)
  const report = await verify(context, OPTIONS)
  expect(Object.keys(statuses(report))).toEqual(CHECKS.map(({ name }) => name))
  expect(new Set(Object.values(statuses(report)))).toEqual(new Set(['pass']))
  expect(report).toMatchObject({
    verdict: 'pass',
    cluster: 'pr-42',
    rke2Version: 'v1.35.4+rke2r1',
    topology: { length: 6 },
  })
  expect(reportSchema.parse(JSON.parse(JSON.stringify(report)))).toEqual(report)
  const scripts = context.scripts.filter((name) => !name.includes('conformance'))
  // Long tests don't wait for the reading that includes the leases.
  expect(scripts.filter((name) => name === 'check-cluster')).toHaveLength(2)
  expect(scripts).toHaveLength(new Set(scripts).size + 1)
  expect(scripts).toContain('check-server')
})

test('a server that a killed drill left stopped is started before the checks', async () => {
  const events: string[] = []
  const { servers, agents } = aCluster(3, 3)
  const victim = aNode('server', 1, { state: 'stopped', underDrill: true })
  const context = aContext(
    (script, node) => {
      if (script.name !== 'drill-find') events.push('asked')
      return healthy(script, node)
    },
    {
      nodes: async () =>
        events.includes('power') ? { servers, agents } : { servers: [victim, ...servers.slice(1)], agents },
      restorePower: async (id) => {
        expect(id).toBe(victim.instanceId)
        events.push('power')
      },
    },
  )
  const report = await verify(context, OPTIONS)
  expect(events[0]).toBe('power')
  expect(report.verdict).toBe('pass')
})

test.each([
  ['wait', 'pass', undefined],
  ['fail', 'fail', /because of a drill: pr-42 is in use by another run: .*runs\/7 is running drills/],
] as const)(
  'checks that fail during another run’s drill, with on-busy: %s',
  async (onBusy, verdict, warning) => {
    const holder = { by: 'https://github.example/acme/shop/actions/runs/7', process: '' }
    const warnings: string[] = []
    let looks = 0
    const context = aContext(
      (script, node) => {
        const isOver = looks > 9
        if (script.name === 'check-server' && !isOver) return new Error('connection refused')
        if (script.name !== 'drill-find' || isOver) return healthy(script, node)
        return { run: '1', holder, stopped: false, until: 40 + looks++, now: 1, end: true }
      },
      {
        whenBusy: { onBusy, timeout: 1200 },
        log: { ...silentLog, warning: (message) => warnings.push(message) },
      },
    )
    const report = await verify(context, OPTIONS)
    expect(report).toMatchObject({ verdict, findings: { length: CHECKS.length } })
    expect(warnings).toEqual(warning ? [expect.stringMatching(warning)] : [])
  },
)

test('with on-busy: wait, a drill starts after that of another run, with the machines as they are then', async () => {
  const { servers, agents } = aCluster(3, 3)
  const victim = aNode('server', 1, { state: 'stopped', underDrill: true })
  let looks = 0
  const context = aContext(
    (script, node) =>
      script.name === 'drill-find' && looks < 9
        ? { run: '1', holder: null, stopped: false, until: 40 + looks++, now: 1, end: true }
        : healthy(script, node),
    {
      whenBusy: { onBusy: 'wait', timeout: 1200 },
      // The other drill starts after the checks.
      nodes: async () => {
        const isDrilled = context.scripts.includes('check-server') && looks < 9
        return { servers: isDrilled ? [victim, ...servers.slice(1)] : servers, agents }
      },
    },
  )
  const report = await verify(context, { ...OPTIONS, checks: ['etcd'], drills: ['lose-one-server'] })
  expect(statuses(report)['etcd']).toBe('pass')
  expect(report.findings.at(-1)?.detail).not.toMatch(/only 2 of 3 servers are running/)
  expect(looks).toBe(9)
})

test('with on-busy: fail, a drill names the run that has one', async () => {
  let until = 40
  const holder = { by: 'https://github.example/acme/shop/actions/runs/7', process: '' }
  const context = aContext((script, node) =>
    script.name === 'drill-find'
      ? { run: '1', holder, stopped: false, until: until++, now: 1, end: true }
      : healthy(script, node),
  )
  const report = await verify(context, { ...OPTIONS, checks: ['etcd'], drills: ['lose-one-server'] })
  expect(report.findings.at(-1)).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^could not run: pr-42 is in use by another run: .*runs\/7/),
    remedy: expect.stringMatching(/on-busy: wait/),
  })
})

test('a server that someone else stopped is not started, and is a finding', async () => {
  const { servers, agents } = aCluster(3, 3)
  const off = aNode('server', 1, { state: 'stopped' })
  const context = aContext(healthy, {
    nodes: async () => ({ servers: [off, ...servers.slice(1)], agents }),
    restorePower: async () => {
      throw new Error('must not be called')
    },
  })
  const report = await verify(context, OPTIONS)
  expect(statuses(report)).toMatchObject({ etcd: 'fail', api: 'skip' })
})

test.each([
  ['the tags have the number', { servers: 5, agents: 3 }, undefined, 'fail'],
  ['the tags match', { servers: 3, agents: 3 }, undefined, 'pass'],
  ['no tag has the number', undefined, undefined, 'pass'],
  ['the run has the number', undefined, { servers: 5, agents: 3 }, 'fail'],
  [
    'the run has a smaller number than the tags',
    { servers: 5, agents: 9 },
    { servers: 3, agents: 3 },
    'pass',
  ],
] as const)('deleted machines, if %s', async (_, answer, known, verdict) => {
  const { servers, agents } = aCluster(3, 3)
  const [first, ...others] = agents
  const tagged = first && answer ? [{ ...first, wanted: answer }, ...others] : agents
  const context = aContext(healthy, {
    nodes: async () => ({ servers, agents: tagged }),
    ...(known ? { wanted: known } : {}),
  })
  const report = await verify(context, { ...OPTIONS, settleTime: 1 })
  expect(statuses(report)).toMatchObject({ etcd: verdict === 'pass' ? 'pass' : 'skip', nodes: verdict })
  expect(/is highly available/.test(conclusionOf(report))).toBe(verdict === 'pass')
})

test('if no node answers, nothing passes and nothing throws', async () => {
  const dead = aContext(() => new Error('connection refused'), {
    balancer: async () => {
      throw new UserError('AccessDenied: elasticloadbalancing:DescribeTargetHealth')
    },
  })
  const report = await verify(dead, { ...OPTIONS, checks: ['!zones'] })
  const { zones: skipped, ...others } = statuses(report)
  expect(skipped).toBe('skip')
  expect(Object.values(others)).not.toContain('pass')
  expect(others).toMatchObject({ etcd: 'fail', balancer: 'fail' })
  expect(report.verdict).toBe('fail')
  for (const finding of report.findings) if (finding.status === 'fail') expect(finding.remedy).toBeTruthy()
})

test('a node that starts late is waited for, and only failed checks are retried', async () => {
  let rounds = 0
  const context = aContext(
    except('check-node', (answer: object, node) =>
      node === 'pr-42-agent-3' && rounds++ < 3
        ? {
            ...answer,
            agent: '',
            isStopped: true,
            error: 'no cilium-agent container is running here',
            reached: 0,
          }
        : answer,
    ),
  )
  const report = await verify(context, OPTIONS)
  expect(statuses(report)).toMatchObject({ cilium: 'pass', connectivity: 'pass' })
  expect(context.scripts.filter((name) => name === 'check-node')).toHaveLength(4)
  expect(context.scripts.filter((name) => name === 'check-server')).toHaveLength(1)
})

test('an API server that has just started gets time to register', async () => {
  const context = aContext(
    except('check-cluster', (answer: ClusterProbe) => {
      const isFirst = context.scripts.filter((name) => name === 'check-cluster').length === 1
      const apiServers = answer.leases.apiServers.slice(isFirst ? 1 : 0)
      return { ...answer, leases: { ...answer.leases, apiServers } }
    }),
  )
  const report = await verify(context, OPTIONS)
  expect(statuses(report)).toMatchObject({ leases: 'pass' })
  expect(report.verdict).toBe('pass')
})

test('a check that does not settle fails with its last result, soon after the settle time', async () => {
  const context = aContext(
    except('check-server', (answer, node) =>
      node === 'pr-42-server-3' ? new Error('no etcd here') : answer,
    ),
  )
  const since = context.clock.now()
  const report = await verify(context, { ...OPTIONS, checks: ['etcd'] })
  expect(report.findings[0]).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^2 of 3 voters healthy; no answer from pr-42-server-3/),
  })
  expect(context.clock.now() - since).toBeLessThanOrEqual(66_000)
})

test('a machine that Run Command refuses does not affect the answers of others', async () => {
  const context = aContext(healthy)
  const { run } = context.runner
  context.runner.run = async (script, nodes) => {
    if (nodes.some(({ name }) => name === 'pr-42-agent-2')) throw new UserError('InvalidInstanceId: i-a2')
    return await run(script, nodes)
  }
  const report = await verify(context, { ...OPTIONS, checks: ['connectivity'], settleTime: 1 })
  expect(report.findings[0]).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^25 of 30 pairs/),
  })
  expect(report.findings[0]).not.toHaveProperty('code')
})

test('a check that throws has failed', async () => {
  const report = await verify(
    aContext(healthy, {
      balancer: () => Promise.reject('not even an Error'),
    }),
    { ...OPTIONS, checks: ['balancer'], settleTime: 1 },
  )
  expect(report.verdict).toBe('fail')
  expect(report.findings[0]?.detail).toBe('could not run: not even an Error')
})

test('a run without any check fails', async () => {
  const report = await verify(aContext(healthy), {
    ...OPTIONS,
    checks: CHECKS.map(({ name }) => `!${name}`),
  })
  expect(report.verdict).toBe('fail')
})

test('a cancelled run ends at once', async () => {
  const controller = new AbortController()
  const context = aContext(
    () => {
      controller.abort(new UserError('The run was cancelled (SIGINT).'))
      return new Error('x')
    },
    { signal: controller.signal },
  )
  await expect(verify(context, OPTIONS)).rejects.toThrow(/cancelled/)
})

test('a short conformance run needs only one command', async () => {
  const quick = {
    phase: 'Succeeded',
    cleaned: true,
    lines: ['Ran 5 of 9 Specs in 2.0 seconds', 'SUCCESS! -- 5 Passed | 0 Failed'],
  }
  const context = aContext(except('check-conformance-start', (answer: object) => ({ ...answer, ...quick })))
  const report = await verify(context, { ...OPTIONS, checks: ['conformance'] })
  expect(statuses(report)).toMatchObject({ conformance: 'pass' })
  expect(context.scripts).toEqual(['check-targets', 'check-cluster', 'check-conformance-start'])
})

test('conformance waits until an earlier run is deleted', async () => {
  let attempts = 0
  const context = aContext(
    except('check-conformance-start', (answer: object) =>
      attempts++ < 2 ? { ...answer, phase: 'Leftover' } : answer,
    ),
  )
  const report = await verify(context, { ...OPTIONS, checks: ['conformance'] })
  expect(statuses(report)).toMatchObject({ conformance: 'pass' })
  expect(attempts).toBe(3)
})

test('conformance cleans up, also when it could not run', async () => {
  const context = aContext(except('check-conformance-poll', () => new Error('gone')))
  const report = await verify(context, { ...OPTIONS, checks: ['conformance'] })
  expect(report.findings.find(({ name }) => name === 'conformance')).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/^could not/),
  })
  expect(context.scripts.filter((name) => name !== 'drill-find').at(-1)).toBe('check-conformance-stop')
})

test('a drill does not start on an unhealthy cluster', async () => {
  const context = aContext(except('check-node', (answer: object) => ({ ...answer, agent: 'ill' })))
  const report = await verify(context, { ...OPTIONS, drills: ['lose-one-server'], settleTime: 1 })
  expect(report.findings.at(-1)).toMatchObject({
    kind: 'drill',
    status: 'skip',
    detail: 'not started, because these failed: cilium',
  })
  expect(context.scripts).not.toContain('drill-writer')
})

test('conformance does not wait for permanent taints of any node', async () => {
  let manifest = ''
  const taints = [[], ['CriticalAddonsOnly'], ['gpu', 'node.kubernetes.io/not-ready']]
  const context = aContext((script, node) => {
    if (script.name === 'check-conformance-start') manifest = script.settings['MANIFEST'] ?? ''
    const answer = healthy(script, node)
    return script.name === 'check-cluster' ? { ...(answer as object), taints } : answer
  })
  const report = await verify(context, { ...OPTIONS, checks: ['conformance'] })
  expect(statuses(report)).toMatchObject({ conformance: 'pass' })
  expect(manifest).toContain(
    '--non-blocking-taints=node-role.kubernetes.io/control-plane,CriticalAddonsOnly,gpu --minStartupPods=-1',
  )
})

test('conformance fails with the reason if no node accepts its pods', async () => {
  const taints = [['CriticalAddonsOnly'], ['gpu']]
  const context = aContext(except('check-cluster', (answer: object) => ({ ...answer, taints })))
  const report = await verify(context, { ...OPTIONS, checks: ['all'] })
  expect(report.findings.find(({ name }) => name === 'conformance')).toMatchObject({
    status: 'fail',
    detail: expect.stringMatching(/CriticalAddonsOnly, gpu$/),
  })
})

const registering = (states: number) => {
  let rounds = 0
  const { servers } = aCluster(3, 3)
  const targets = (state: string) =>
    servers.flatMap(({ instanceId }) =>
      [6443, 9345].map((port) => ({ instanceId, port, state, reason: '', description: '' })),
    )
  return async () => ({
    dnsName: 'pr-42.example',
    addresses: [],
    targets: targets(rounds++ < states ? 'initial' : 'healthy'),
  })
}

test('targets that are still registering get more than the settle time, unless that is 0', async () => {
  const patient = aContext(healthy, { balancer: registering(30) })
  const since = patient.clock.now()
  expect(statuses(await verify(patient, { ...OPTIONS, settleTime: 20 }))).toMatchObject({
    balancer: 'pass',
  })
  expect((patient.clock.now() - since) / 1000).toBeGreaterThan(20)
  const hasty = aContext(healthy, { balancer: registering(1) })
  expect(statuses(await verify(hasty, { ...OPTIONS, settleTime: 0 }))).toMatchObject({
    balancer: 'fail',
  })
  expect(hasty.clock.now()).toBe(since)
})

test('advice leaves the cluster highly available, a warning about availability does not', async () => {
  const advice = await verify(
    aContext(
      except('check-cluster', (answer: ClusterProbe) => ({
        ...answer,
        leases: { ...answer.leases, apiServers: [...answer.leases.apiServers, 'replaced'] },
      })),
    ),
    OPTIONS,
  )
  expect(statuses(advice)).toMatchObject({ leases: 'warn' })
  expect(conclusionOf(advice)).toBe('is highly available')

  const { servers, agents } = aCluster(3, 3)
  const moved = servers.map((server, at) =>
    at === 2 ? { ...server, zone: servers[0]?.zone ?? '', plannedZone: server.zone } : server,
  )
  const risk = await verify(aContext(healthy, { nodes: async () => ({ servers: moved, agents }) }), OPTIONS)
  expect(statuses(risk)).toMatchObject({ zones: 'warn' })
  expect(risk.verdict).toBe('pass')
  expect(conclusionOf(risk)).not.toMatch(/is highly available/)
})

test('a skipped check has its reason in the report, and one whose time is over runs with a warning', async () => {
  const warnings: string[] = []
  const log = { ...silentLog, warning: (text: string) => warnings.push(text) }
  const skipChecks = [
    { check: 'zones', until: '2026-12-01', reason: 'two zones only' },
    { check: 'api', until: '2026-11-01', reason: 'ticket 7' },
  ]
  const report = await verify(aContext(healthy, { log }), { ...OPTIONS, skipChecks })
  const finding = (of: string) => report.findings.find(({ name }) => name === of)
  expect(finding('zones')).toMatchObject({
    status: 'skip',
    detail: 'until 2026-12-01: two zones only',
    skippedUntil: '2026-12-01',
  })
  expect(conclusionOf(report)).toBe('passed the selected checks (not checked: zones)')
  const note = 'skip-checks: api was skipped until 2026-11-01 (ticket 7), and runs again'
  expect(finding('api')).toMatchObject({ status: 'pass', evidence: expect.arrayContaining([note]) })
  expect(warnings).toEqual([note])
})
