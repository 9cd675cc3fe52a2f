import type { Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { type Absence, logsOf, type Traffic } from '../../actions/verify-ha/report/traffic.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { isOrAre } from '../../runtime/pluralize.ts'

/** A starting API server may refuse requests for a moment, which the figures count. */
const BRIEF_SECONDS = 30

/** Adds to a drill that has not failed what was still wrong after the machines had returned. */
export function withAftermath(verdict: Verdict): Verdict {
  const { traffic, status, facts = [] } = verdict
  if (!traffic?.absence || status === 'fail') return verdict
  const { absence } = traffic
  return {
    ...verdict,
    facts: [...facts, ...describeFailedReads(traffic, absence), ...describeStarting(absence)],
  }
}

function describeFailedReads(traffic: Traffic, { until }: Absence): string[] {
  const times = logsOf(traffic, 'balancer').flatMap(({ requests }) =>
    requests.flatMap(({ outcome, at }) => (outcome === 'no' && at > until ? at : [])),
  )
  const seconds = Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1000)
  if (seconds <= BRIEF_SECONDS) return []
  return [
    `After the return, ${times.length} reads of the API through the load balancer failed over ${seconds} s`,
  ]
}

const describeStarting = ({ starting = [] }: Absence) =>
  starting.length ? [`In kube-system, ${listNames(starting)} ${isOrAre(starting.length)} not ready yet`] : []
