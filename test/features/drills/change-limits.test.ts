import { expect, test } from '@jest/globals'
import { pass } from '../../../src/actions/verify-ha/checks/verdict/check.ts'
import { formatFigure } from '../../../src/actions/verify-ha/report/conclusion.ts'
import { parseRequestLog, type Traffic } from '../../../src/actions/verify-ha/report/traffic.ts'
import { limitsOfChange } from '../../../src/features/drills/change-limits.ts'
import { evaluateTraffic } from '../../../src/features/drills/evaluate-traffic.ts'
import { scale } from '../../../src/features/scale/definition.ts'
import { parseInputs } from '../../../src/runtime/inputs.ts'
import { actionOf } from '../../workflows/workflow-files.ts'

/** From and until which second. */
type Span = readonly [number, number]
const within = (second: number, [from, until]: Span) => second >= from && second < until

/** Five writes a second. `fails` gets the number of a write, and its second. */
function writer(count: number, fails: (number: number, second: number) => boolean) {
  const lines = Array.from(
    { length: count },
    (_, at) => `${at * 200} write ${fails(at, at / 5) ? 'no' : 'ok'} 9`,
  )
  return parseRequestLog('g-server-1', `${lines.join('\n')}\n${count * 200} end`)
}

/** What a server logs about itself, once a second here. */
function watcher(node: string, seconds: number, away: { api: Span; etcd: Span }) {
  const lines = Array.from({ length: seconds }, (_, at) =>
    (['api', 'etcd'] as const).map(
      (kind) => `${at * 1000} ${kind} ${within(at, away[kind]) ? 'no' : 'ok'} 9`,
    ),
  )
  return parseRequestLog(node, `${lines.flat().join('\n')}\n${seconds * 1000} end`)
}

const defaults = Object.entries(actionOf('actions/scale/action.yml').inputs).map(([name, input]) => [
  name,
  String(input.default ?? ''),
])
const THREE = { servers: 3, hasBalancer: true, restartsServer: true }
const ONE = { servers: 1, hasBalancer: false, restartsServer: true }

/** With the inputs as GitHub passes them. */
function evaluate(logs: Traffic['logs'], cluster = THREE, inputs = {}) {
  const given = parseInputs(scale.inputs, { ...Object.fromEntries(defaults), 'cluster-name': 'g', ...inputs })
  const verdict = evaluateTraffic(pass('fine'), { logs, faults: [] }, limitsOfChange(given, cluster))
  const figures = Object.fromEntries((verdict.figures ?? []).map((one) => [one.name, formatFigure(one)]))
  return { ...verdict, figures }
}

// An upgrade of a real RKE2 with another image of etcd, in which the old API server of g-server-2 hung: 308 of 2,883 writes failed.
const RECORDED = [
  writer(2883, (number) => number >= 150 && number < 150 + 3 * 308 && number % 3 === 0),
  watcher('g-server-2', 577, { etcd: [31, 180], api: [31, 195] }),
  watcher('g-server-3', 577, { etcd: [319, 336], api: [319, 339] }),
]

test('the recorded upgrade fails, although its write gap is short', () => {
  expect(evaluate(RECORDED)).toMatchObject({
    status: 'fail',
    code: 'limit-exceeded',
    detail: [
      'writes refused: 308 of 2883 (10.7 %), above the limit of 100',
      'longest API outage of g-server-2: 165.0 s, above the limit of 120.0 s',
      'longest etcd outage of g-server-2: 150.0 s, above the limit of 120.0 s',
    ].join('; '),
    figures: { 'longest write gap': '400 ms', 'longest etcd outage of g-server-3': '18.0 s' },
  })
})

test('the limits can be raised', () => {
  const inputs = { 'max-failed-writes': '11%', 'longest-server-outage': '3m' }
  expect(evaluate(RECORDED, THREE, inputs).status).toBe('pass')
})

test('a server that leaves the load balancer before it restarts passes, and one without a failure had no outage', () => {
  const logs = [
    writer(2883, (number) => number % 300 === 1),
    watcher('g-server-2', 577, { etcd: [61, 80], api: [31, 130] }),
    watcher('g-server-3', 577, { etcd: [0, 0], api: [0, 0] }),
  ]
  expect(evaluate(logs)).toMatchObject({
    status: 'pass',
    figures: {
      'writes refused': '10 of 2883 (0.3 %)',
      'longest API outage of g-server-2': '100.0 s',
      'longest API outage of g-server-3': '0 ms',
    },
  })
  expect(evaluate(logs, THREE, { 'max-failed-writes': '0.2%' }).detail).toMatch(/above the limit of 5$/)
})

test.each([
  [155, 'longest write gap: 155.2 s, above the limit of 120.0 s'],
  [35, 'fine'],
])('a single server that refuses writes for %i s: %s', (seconds, detail) => {
  const away: Span = [10, 10 + seconds]
  const logs = [
    writer(1000, (_, second) => within(second, away)),
    watcher('g-server-1', 200, { api: away, etcd: away }),
  ]
  expect(evaluate(logs, ONE).detail).toBe(detail)
  expect(evaluate(logs, { ...ONE, hasBalancer: true }).detail).toBe(detail)
  expect(evaluate(logs, ONE, { 'longest-write-gap': '3m' }).detail).toBe('fine')
})

test.each([
  ['an election in a short run', 75, [5, 12], THREE, {}],
  ['a gap that the user allows', 1000, [5, 55], THREE, { 'longest-write-gap': '1m' }],
] as const)('%s does not fail by its share', (_, count, gap, cluster, inputs) => {
  expect(evaluate([writer(count, (_, second) => within(second, gap))], cluster, inputs).status).toBe('pass')
})

test('without a load balancer, the writes to a server that restarts have no limit', () => {
  expect(evaluate(RECORDED.slice(0, 1), { servers: 3, hasBalancer: false }).status).toBe('pass')
})

test('a server that is still away at the end has an outage until then', () => {
  const logs = [watcher('g-server-2', 200, { api: [50, 200], etcd: [0, 0] })]
  expect(evaluate(logs).detail).toBe('longest API outage of g-server-2: 150.0 s, above the limit of 120.0 s')
})

test.each(['5', '101%', '-1%'])('max-failed-writes: %s is refused', (share) => {
  expect(() => evaluate([], THREE, { 'max-failed-writes': share })).toThrow(/must be a percentage/)
})

test('a single server that does not restart gets no time for a restart', () => {
  const logs = [writer(1000, (_, second) => within(second, [10, 97]))]
  expect(evaluate(logs, { ...ONE, restartsServer: false }).detail).toMatch(/above the limit of 20.0 s$/)
})
