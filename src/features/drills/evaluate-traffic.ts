import { type Figure, fail, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { formatFigure } from '../../actions/verify-ha/report/conclusion.ts'
import {
  gapsOf,
  logsOf,
  longestOutage,
  longestPartialOutage,
  type Request,
  type Traffic,
} from '../../actions/verify-ha/report/traffic.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { notVerified } from './not-verified.ts'

/** Limits on what users may notice; times in ms. A value without a limit is only measured. */
export type TrafficLimits = {
  readonly [Name in
    | 'writeGap'
    | 'writeLatency'
    | 'probeGap'
    | 'partialOutage'
    | 'probeLatency'
    | 'failedProbes'
    | 'serverOutage']?: number | undefined
} & {
  /** A share of all writes, but `atLeast` so many. */
  readonly failedWrites?: { readonly percent: number; readonly atLeast: number } | undefined
}

interface Measurement extends Figure {
  readonly limit?: number | undefined
  readonly remedy?: string
  /** How to change a limit that has no input of its own. */
  readonly raisedBy?: string
}

/** The usual 50 s of node-monitor-grace-period, after another server has taken over etcd and the controllers, with some reserve. */
export const NOTICE_MS = 90_000

const LOST =
  'etcd went back to an earlier state, or somebody changed a ConfigMap rke2-action-drill… in kube-system. Check your own recent changes, and read the etcd log of each server.'
const API = 'Compare the times in the request log with this run’s log, and check the servers’ disks and load.'
const REFUSED =
  'The chart shows which server was down while writes failed. Check that the load balancer stops sending requests to that server. If no server was down, the servers were too busy to respond within 3 s. To allow more failures, set max-failed-writes.'
const SERVER =
  'Read journalctl -u rke2-server and the kubelet’s log on that server for the time of the outage. If the machine or the registry is just slow, raise longest-server-outage.'
const INCOMPLETE =
  'Check that these nodes are running and have free disk space, and that this run was not suspended.'
const APPLICATION =
  'Give the application replicas on several nodes, a PodDisruptionBudget, a readiness probe, and a preStop sleep of a few seconds. The request log shows when each request failed.'

/** Adds what users have noticed to the verdict of a drill or a change. It fails above a limit, after a lost write, and without a complete log. */
export function evaluateTraffic(verdict: Verdict, traffic: Traffic, limits: TrafficLimits): Verdict {
  const measured = [
    ...measureWrites(traffic, limits),
    ...measureServers(traffic, limits),
    ...measureProbes(traffic, limits),
  ]
  const exceeded = measured.filter(({ value, limit = Infinity }) => value > limit)
  const unknown = [...new Set([...traffic.faults, ...endedEarly(traffic)])]
  const { figures = [], evidence = [] } = verdict
  // A drill has some of these figures already, with the values that it expects.
  const added = measured.filter(({ name }) => !figures.some((figure) => figure.name === name))
  const all = {
    ...verdict,
    figures: [
      ...figures,
      ...added.map(({ limit: _, remedy: _remedy, raisedBy: _raisedBy, ...figure }) => figure),
    ],
    evidence: [...evidence, ...evidenceOf(traffic), ...unknown],
  }
  const found = exceeded.map(describeExcess)
  // To a drill, requests that have ended look like requests that fail.
  const wasCutShort = traffic.awsTrouble !== undefined && endedEarly(traffic).length > 0
  if (wasCutShort && !found.length && verdict.status === 'fail' && verdict.code !== 'aws-trouble')
    return { ...all, ...notVerified(traffic.awsTrouble), evidence: [verdict.detail, ...all.evidence] }
  if (verdict.status === 'fail') return { ...all, facts: found }
  const remedies = [...new Set(exceeded.map(({ remedy }) => remedy))]
  const isApplication = remedies.length === 1 && remedies[0] === APPLICATION
  if (exceeded.length)
    return {
      ...all,
      ...fail('limit-exceeded', found.join('; '), remedies.join(' ')),
      ...(isApplication && { application: 'failed' }),
    }
  if (!unknown.length) return all
  if (traffic.awsTrouble) return { ...all, ...notVerified(traffic.awsTrouble) }
  const detail = `could not measure: ${unknown.join('; ')}`
  return { ...all, ...fail('not-measured', detail, INCOMPLETE, { undecided: true }) }
}

/** `31 of 2074 writes failed (1.5 %), longest gap 1.3 s`; empty without writes. */
export function describeWrites(traffic: Traffic): string {
  const { ok, no, gap } = summarize(traffic, 'write')
  if (!ok && !no) return ''
  const percent = ((no / (ok + no)) * 100).toFixed(1)
  const longest = formatFigure({ name: 'gap', value: gap, unit: 'ms' })
  return `${no} of ${pluralize(ok + no, 'write')} failed (${percent} %), longest gap ${longest}`
}

const describeExcess = ({ limit = 0, raisedBy, ...figure }: Measurement) =>
  `${figure.name}: ${formatFigure(figure)}, above the limit of ${formatFigure({ name: figure.name, unit: figure.unit, value: limit })}${raisedBy ? `, which rises with ${raisedBy}` : ''}`

function measureWrites(
  traffic: Traffic,
  { writeGap, writeLatency, failedWrites }: TrafficLimits,
): Measurement[] {
  const { ok, no, lost, gap, slowest } = summarize(traffic, 'write')
  if (!ok && !no) return []
  const of = ok + no
  const allowed =
    failedWrites && Math.max(failedWrites.atLeast, Math.floor((of * failedWrites.percent) / 100))
  return [
    { name: 'longest write gap', value: gap, unit: 'ms', limit: writeGap, remedy: API },
    { name: 'writes accepted', value: ok, unit: 'count' },
    { name: 'writes refused', value: no, unit: 'count', of, limit: allowed, remedy: REFUSED },
    { name: 'accepted writes lost', value: lost, unit: 'count', limit: 0, remedy: LOST },
    { name: 'slowest 1 % of writes', value: slowest, unit: 'ms', limit: writeLatency, remedy: API },
  ]
}

const PARTS = [
  ['api', 'API'],
  ['etcd', 'etcd'],
] as const

const measureServers = (traffic: Traffic, { serverOutage }: TrafficLimits): Measurement[] =>
  PARTS.flatMap(([kind, part]) =>
    logsOf(traffic, kind).map((log) => ({
      name: `longest ${part} outage of ${log.node}`,
      value: longestOutage(log),
      unit: 'ms',
      limit: serverOutage,
      remedy: SERVER,
    })),
  )

function measureProbes(traffic: Traffic, limits: TrafficLimits): Measurement[] {
  const { ok, no, gap, slowest } = summarize(traffic, 'probe')
  if (!ok && !no) return []
  const remedy = APPLICATION
  const partial = Math.max(...logsOf(traffic, 'probe').map(longestPartialOutage))
  // A total outage is reported once.
  const partialLimit = gap > (limits.probeGap ?? Infinity) ? undefined : limitPartialOutage(traffic, limits)
  return [
    { name: 'longest probe gap', value: gap, unit: 'ms', limit: limits.probeGap, remedy },
    {
      name: 'longest partial outage',
      value: partial,
      unit: 'ms',
      limit: partialLimit,
      remedy,
      raisedBy: 'longest-probe-gap',
    },
    { name: 'probes answered', value: ok, unit: 'count' },
    { name: 'probes failed', value: no, unit: 'count', of: ok + no, limit: limits.failedProbes, remedy },
    { name: 'slowest 1 % of probes', value: slowest, unit: 'ms', limit: limits.probeLatency, remedy },
  ]
}

/** Until Kubernetes notices a lost node, Services send requests to its pods. No application can prevent that. */
function limitPartialOutage({ absence }: Traffic, { partialOutage }: TrafficLimits): number | undefined {
  if (partialOutage === undefined || absence?.isNoticed === false) return undefined
  return Math.max(NOTICE_MS, absence?.noticeMs ?? 0) + partialOutage
}

function summarize(traffic: Traffic, kind: Request['kind']) {
  const logs = logsOf(traffic, kind)
  const those = (outcome: Request['outcome']) =>
    logs.flatMap(({ requests }) => requests.filter((one) => one.outcome === outcome))
  const bySpeed = those('ok').toSorted((a, b) => a.ms - b.ms)
  return {
    ok: bySpeed.length,
    no: those('no').length,
    lost: those('lost').length,
    // The worst node's gap counts: the success of another node does not help its users.
    gap: Math.max(0, ...logs.map((log) => gapsOf(log)[0]?.ms ?? 0)),
    slowest: bySpeed[Math.floor(bySpeed.length * 0.99)]?.ms ?? 0,
  }
}

// Even a request without an answer is logged after 3 s.
const SILENT_MS = 10_000

const endedEarly = ({ logs }: Traffic) =>
  logs
    .filter(({ requests, until }) => until - (requests.at(-1)?.at ?? 0) > SILENT_MS)
    .map(({ node }) => `${node} stopped sending requests before the end`)

const evidenceOf = (traffic: Traffic) =>
  logsOf(traffic, 'probe').map(({ node, requests }) => {
    const reasons = requests.filter(({ outcome }) => outcome === 'no').map(({ detail }) => detail)
    const why = reasons.length ? ` (${[...new Set(reasons)].join(', ')})` : ''
    return `${node}: ${reasons.length} of ${pluralize(requests.length, 'request')} to the application failed${why}`
  })
