import * as z from 'zod'
import type { Finding } from './report.ts'

// At most 15 digits, because a larger timestamp may not be a valid Date.
const whole = z
  .string()
  .regex(/^\d{1,15}$/)
  .transform(Number)

const request = z.object({
  /** When the request ended, by its node's clock, in ms since the epoch. */
  at: whole,
  /** `api` and `etcd` are requests of a server to itself. */
  kind: z.enum(['write', 'read', 'balancer', 'probe', 'api', 'etcd']),
  /** `lost` is a second entry for a write that was accepted, and then missing. */
  outcome: z.enum(['ok', 'no', 'lost']),
  ms: whole,
  /** The number and address of a write, and why it failed; the status or error of a probe. */
  detail: z.string(),
})
export type Request = z.output<typeof request>

/** The requests that one node has sent. */
export interface RequestLog {
  readonly node: string
  /** Sorted by time. */
  readonly requests: readonly Request[]
  /** When the log was read, by the node's clock. */
  readonly until: number
}

/** The time for which a drill has taken nodes away. Times are by the writer's clock, in ms since the epoch. */
export interface Absence {
  readonly nodes: readonly string[]
  readonly from: number
  readonly until: number
  /** Whether they stayed away until Kubernetes had noticed, and the application had its chance to serve without them. */
  readonly isNoticed: boolean
  /** How long Kubernetes took to notice, at most. */
  readonly noticeMs?: number
  /** What of kube-system was not ready at the end of the drill. */
  readonly starting?: readonly string[]
}

/** All requests during a drill or a change. */
export interface Traffic {
  readonly logs: readonly RequestLog[]
  /** Why logs are missing, a line for each. */
  readonly faults: readonly string[]
  readonly absence?: Absence | undefined
  /** An error of AWS that explains a log which is missing or ends early. */
  readonly awsTrouble?: unknown
}

/** Parses the log of lib/background.py, which has other events too. @param since earlier requests are left out; in ms since the epoch */
export function parseRequestLog(node: string, text: string, since = 0): RequestLog {
  const lines = text.trimEnd().split('\n')
  const requests = lines.flatMap((line) => {
    const [at, kind, outcome, ms, ...detail] = line.split(' ')
    return request.safeParse({ at, kind, outcome, ms, detail: detail.join(' ') }).data ?? []
  })
  return {
    node,
    requests: requests.filter(({ at }) => at >= since).toSorted((a, b) => a.at - b.at),
    until: whole.parse(lines.at(-1)?.split(' ')[0]),
  }
}

/** The requests of one kind, for each node that has sent any. */
export const logsOf = ({ logs }: Traffic, kind: Request['kind']): RequestLog[] =>
  logs
    .map((log) => ({ ...log, requests: log.requests.filter((one) => one.kind === kind) }))
    .filter(({ requests }) => requests.length)

/** The pauses between requests in lib/background.py: the usual one, and the rest in quiet times plus a margin for delays. */
const CALM_MS = 200
const REST_MS = 550

/** The times without a success, the longest first. Failures before the first success and after the last one count too. */
export function gapsOf({ requests }: RequestLog): { from: number; ms: number }[] {
  const ends = requests
    .map((entry, index) => ({ ...entry, next: requests[index + 1] }))
    .filter(({ outcome, next }, index) => outcome === 'ok' || index === 0 || !next)
  return ends
    .map((last, index) => {
      const from = last.at + restAfter(last, last.next)
      return { from, ms: (ends[index + 1]?.at ?? from) - from }
    })
    .toSorted((a, b) => b.ms - a.ms)
}

/**
 * The ms of the rest after a success that don't count as a gap. An outage may begin at any time in a rest. Counting
 * only the length of a usual pause keeps the error within 0.3 s either way.
 */
function restAfter({ kind, outcome, at }: Request, next: Request | undefined): number {
  if (!next || outcome !== 'ok' || (kind !== 'probe' && kind !== 'balancer')) return 0
  const pause = next.at - next.ms - at
  return pause > REST_MS ? 0 : Math.max(0, pause - CALM_MS)
}

/** The longest time in ms between two successes with a failure between them; 0 if no request failed. */
export function longestOutage(log: RequestLog): number {
  const failures = log.requests.filter(({ outcome }) => outcome === 'no')
  return gapsOf(log).find(({ from, ms }) => failures.some(({ at }) => at >= from && at <= from + ms))?.ms ?? 0
}

/** An outage is over once no request has failed for this long. A request that gets no answer fails after 3 s. */
export const QUIET_MS = 10_000

/** The longest time in ms for which requests kept failing, even if others succeeded in between. */
export function longestPartialOutage({ requests }: RequestLog): number {
  let [began, last, longest] = [0, -Infinity, 0]
  for (const { at, ms } of requests.filter(({ outcome }) => outcome === 'no')) {
    if (at - last >= QUIET_MS) began = at - ms
    last = at
    longest = Math.max(longest, at - began)
  }
  return longest
}

const TITLES = {
  write: () => 'writes',
  read: () => 'reads',
  balancer: () => 'reads through the load balancer',
  probe: (node: string) => `requests to the application from ${node}`,
  api: (node: string) => `API of ${node}`,
  etcd: (node: string) => `etcd of ${node}`,
}
const MAX_STEPS = 200
const MAX_GAPS = 10

/** How each kind of request went over time. @param since in ms since the epoch */
export const curvesOf = (traffic: Traffic, since: number): NonNullable<Finding['requests']> =>
  request.shape.kind.options.flatMap((kind) =>
    logsOf(traffic, kind).map((log) => ({
      what: TITLES[kind](log.node),
      ...(kind === 'probe' && { toApplication: true }),
      ...curveOf(log, since),
    })),
  )

function curveOf(log: RequestLog, since: number) {
  const after = (at: number) => Math.max(0, at - since) / 1000
  const seconds = after(log.requests.at(-1)?.at ?? since)
  const stepSeconds = 1 + Math.floor(seconds / MAX_STEPS)
  const count = (outcome: Request['outcome']) => {
    const steps = Array.from({ length: 1 + Math.floor(seconds / stepSeconds) }, () => 0)
    for (const { at } of log.requests.filter((one) => one.outcome === outcome && one.at >= since)) {
      const step = Math.floor(after(at) / stepSeconds)
      steps[step] = (steps[step] ?? 0) + 1
    }
    return steps
  }
  const gaps = gapsOf(log)
    .slice(0, MAX_GAPS)
    .filter(({ ms }) => ms > 1000)
    .map(({ from, ms }) => ({ after: after(from), seconds: ms / 1000 }))
  return { stepSeconds, answered: count('ok'), failed: count('no'), gaps }
}

/** The raw log: a line for each request, by time. */
export function trafficCsv({ logs }: Traffic): string {
  const lines = logs
    .flatMap(({ node, requests }) => requests.map((one) => ({ node, ...one })))
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, node, kind, outcome, ms, detail }) => {
      const result = outcome === 'no' ? 'failed' : outcome
      return `${new Date(at).toISOString()},${node},${kind},${result},${ms},"${detail.replaceAll('"', '""')}"\n`
    })
  return `time,node,request,result,ms,detail\n${lines.join('')}`
}
