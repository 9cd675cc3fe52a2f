import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { etcd } from '../../../src/actions/verify-ha/checks/etcd.ts'
import { fail, pass } from '../../../src/actions/verify-ha/checks/verdict/check.ts'
import { verifyHa } from '../../../src/actions/verify-ha/definition.ts'
import { conclusionOf } from '../../../src/actions/verify-ha/report/conclusion.ts'
import { curvesOf, parseRequestLog } from '../../../src/actions/verify-ha/report/traffic.ts'
import { verifyWith } from '../../../src/actions/verify-ha/verify-cluster.ts'
import { verifyOptions } from '../../../src/actions/verify-ha/verify-inputs.ts'
import { evaluateTraffic } from '../../../src/features/drills/evaluate-traffic.ts'
import { serviceOf } from '../../../src/features/drills/probe-application.ts'
import { trafficOptions } from '../../../src/features/drills/traffic-inputs.ts'
import { scale } from '../../../src/features/scale/definition.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { healthy } from '../../actions/verify-ha/checks/a-context.ts'
import { packedFile } from '../../simulator/nodes/script.ts'
import { figureOf, poweredCluster } from './powered-cluster.ts'

const home = mkdtempSync(join(tmpdir(), 'traffic-'))
afterAll(() => rmSync(home, { recursive: true }))

/** The logs of the nodes n0, n1 …, with commas for line breaks. */
const trafficOf = (...logs: string[]) => ({
  logs: logs.map((text, at) => parseRequestLog(`n${at}`, text.replaceAll(', ', '\n'))),
  faults: [],
})
const BUMPY = trafficOf(
  '0 write ok 10 1, 100 leader 7, 900 write no 700 2, 2500 write ok 600 3, 2600 end',
  '0 probe ok 2, 1000 probe ok 2, 2000 probe ok 80, 2600 end',
  '0 probe ok 2, 1000 probe no 1 status 503, 2400 probe no 1 Connection refused, 2600 end',
)

test.each([
  [{}, 'fine'],
  [{ writeGap: 2500, writeLatency: 600, probeGap: 2400, probeLatency: 80, failedProbes: 2 }, 'fine'],
  [{ writeGap: 2000 }, 'longest write gap: 2.5 s, above the limit of 2.0 s'],
  [{ writeLatency: 500 }, 'slowest 1 % of writes: 600 ms, above the limit of 500 ms'],
  // On one node only, and until the end.
  [{ probeGap: 2000 }, 'longest probe gap: 2.4 s, above the limit of 2.0 s'],
  [{ probeLatency: 50 }, 'slowest 1 % of probes: 80 ms, above the limit of 50 ms'],
  [{ failedProbes: 0 }, 'probes failed: 2 of 6, above the limit of 0'],
])('limits %j: %s', (limits, detail) => {
  expect(evaluateTraffic(pass('fine'), BUMPY, limits)).toMatchObject({
    status: detail === 'fine' ? 'pass' : 'fail',
    detail,
  })
})

/** Of the requests in these spans of seconds, every third fails. */
function partialOutage(...spans: [number, number][]) {
  const lines = Array.from({ length: 600 }, (_, second) => {
    const fails = second % 3 === 0 && spans.some(([from, until]) => second >= from && second <= until)
    return `${second * 1000} probe ${fails ? 'no 0 status 503' : 'ok 2'}`
  })
  return trafficOf([...lines, '600000 end'].join(', '))
}
const LOSS = { nodes: ['a'], from: 0, until: 400_000, isNoticed: true, noticeMs: 60_000 }

test.each([
  ['until Kubernetes notices a lost node', 'pass', partialOutage([0, 81]), LOSS, {}],
  ['long after that', 'fail', partialOutage([0, 150]), LOSS, {}],
  ['as long in an upgrade', 'fail', partialOutage([0, 150]), undefined, {}],
  ['twice, with a pause', 'pass', partialOutage([0, 81], [99, 180]), LOSS, {}],
  ['at the edge, which notices late', 'pass', partialOutage([0, 315]), { ...LOSS, noticeMs: 310_000 }, {}],
  ['while Kubernetes can’t notice', 'pass', partialOutage([0, 300]), { ...LOSS, isNoticed: false }, {}],
  ['within a longer longest-probe-gap', 'pass', partialOutage([0, 150]), LOSS, { 'longest-probe-gap': '2m' }],
  ['within max-failed-probes', 'pass', partialOutage([0, 150]), LOSS, { 'max-failed-probes': '60' }],
])('some requests fail %s: %s', (_, status, traffic, absence, given) => {
  const inputs = parseInputs(scale.inputs, { 'cluster-name': 'a', probe: 'http://shop/', ...given })
  const { limits } = trafficOptions(inputs, { tempDirectory: home })
  expect(evaluateTraffic(pass('fine'), { ...traffic, absence }, limits)).toMatchObject({
    status,
    detail: expect.stringMatching(status === 'pass' ? 'fine' : /^longest partial outage: 150.0 s.* 120.0 s/),
  })
})

test('a lost write fails without a limit, and is named beside another failure', () => {
  const lost = trafficOf('0 write ok 9 1, 100 write ok 9 2, 100 write lost 0 1, 200 end')
  expect(evaluateTraffic(pass('fine'), lost, {}).status).toBe('fail')
  expect(evaluateTraffic(fail('not-recovered', 'down', 'Look.'), lost, {}).facts[0]).toMatch(
    /^accepted writes lost: 1/,
  )
})

test.each([
  [trafficOf('0 probe ok 2, 60000 end'), 'n0 stopped sending requests before the end'],
  [{ logs: [], faults: ['no answer'] }, 'no answer'],
])('what was not measured does not pass: %#', (traffic, why) => {
  expect(evaluateTraffic(pass('fine'), traffic, {})).toMatchObject({
    status: 'fail',
    code: 'not-measured',
    undecided: true,
    detail: expect.stringContaining(why),
  })
})

test('a curve has a number for each second, and at most 200; the slowest percent is not the slowest request', () => {
  expect(curvesOf(BUMPY, 0)[0]).toEqual({
    what: 'writes',
    stepSeconds: 1,
    answered: [1, 0, 1],
    failed: [1, 0, 0],
    gaps: [{ after: 0, seconds: 2.5 }],
  })
  const long = trafficOf(
    `${Array.from({ length: 900 }, (_, at) => `${at * 1000} write ok ${at + 1}, `).join('')}900000 end`,
  )
  expect(curvesOf(long, 0)[0]?.answered).toEqual(Array(180).fill(5))
  expect(figureOf(evaluateTraffic(pass(''), long, {}), 'slowest 1 % of writes')).toBe(892)
})

test.each([
  ['shop', { name: 'shop', namespace: 'default' }],
  ['shop.prod', { name: 'shop', namespace: 'prod' }],
  ['shop.prod.svc.cluster.local', { name: 'shop', namespace: 'prod' }],
  ['shop.example.com', undefined],
  ['10.43.0.20', undefined],
])('the Service of %s', (host, service) => expect(serviceOf(host)).toEqual(service))

test.each([
  [{ probe: 'shop/health' }, 'probe: must be a URL', scale],
  [{ probe: 'http://me:secret@shop/' }, 'probe: must have no user or password', scale],
  [{ 'max-failed-probes': '0' }, 'max-failed-probes: needs probe', scale],
  [{ 'max-write-latency': '5' }, 'must be a number with ms', scale],
  [{ probe: 'http://shop/' }, 'probe: only applies during drills', verifyHa],
])('%j is refused', (given, message, action) => {
  expect(() => parseInputs(action.inputs, { 'cluster-name': 'a', ...given })).toThrow(message)
})

test.each([
  ['pass', [], 'now has 1 server and 0 agents, and lost no writes'],
  ['fail', [], 'had a failure during scale'],
  ['fail', ['pass'], 'passed its checks, but had a failure during scale'],
  ['fail', ['fail'], 'is not highly available: etcd, scale'],
])(
  'only checks say whether a cluster is highly available: change %s, checks %j',
  (status, checks, conclusion) => {
    const findings = [
      ...checks.map((found) => ({ name: 'etcd', status: found })),
      { name: 'scale', change: true, status },
    ]
    expect(conclusionOf({ verdict: status, findings, topology: [{ role: 'server' }] })).toBe(conclusion)
  },
)

async function drillWithProbe(started: object) {
  const probers = new Set<string>()
  const { context, power } = poweredCluster((script, node) => {
    if (script.name === 'service-address') return { address: '10.43.0.20', end: true }
    if (script.name === 'ready-nodes') return { ready: 0, end: true }
    if (script.settings['SOURCE'] === 'probe')
      return packedFile('0 probe ok 2\n100 probe no 1 status 503\n200 end\n')
    if (script.name !== 'probe-start') return healthy(script, node)
    probers.add(`${node.name} ${script.settings['ADDRESS']}`)
    return started
  })
  const given = {
    'cluster-name': 'pr-42',
    drills: 'lose-zone',
    probe: 'http://shop/',
    'max-failed-probes': '1',
  }
  const options = verifyOptions(parseInputs(verifyHa.inputs, given), { tempDirectory: home })
  return { drill: (await verifyWith(context, options, [etcd])).findings.at(-1), probers, power }
}

test('a drill requests the application from two nodes that stay, fails above a limit, and keeps the log', async () => {
  const { drill, probers } = await drillWithProbe({ end: true })
  expect([...probers]).toEqual(['pr-42-server-2 10.43.0.20', 'pr-42-agent-2 10.43.0.20'])
  expect(drill).toMatchObject({
    status: 'fail',
    detail: expect.stringContaining('probes failed: 2 of 4, above the limit of 1'),
  })
  expect(readFileSync(drill?.requestLog ?? '', 'utf8')).toContain(
    '1970-01-01T00:00:00.100Z,pr-42-agent-2,probe,failed,1,"status 503"\n',
  )
})

test('nothing is broken if the application does not answer before', async () => {
  const { drill, power } = await drillWithProbe(new Error('status 404'))
  expect(drill?.detail).toMatch(/^not started: probe: http:\/\/shop did not respond.*status 404/)
  expect(power.cut).toBe(0)
})
