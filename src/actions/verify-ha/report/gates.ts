import type { Report } from './report.ts'

/** The three gates, each with its checks. */
const GATES = {
  quorum: ['etcd', 'leases'],
  conformance: ['conformance'],
  connectivity: ['connectivity'],
}

export const isGate = (check: string): boolean => Object.values(GATES).flat().includes(check)

/** The gates that were not tested, or only in part, for whatever reason. With one server there is no quorum to test. */
export function skippedGates({ findings, topology }: Pick<Report, 'findings' | 'topology'>): string[] {
  const isSingle = topology.filter(({ role }) => role === 'server').length === 1
  const hasRun = (check: string) =>
    findings.some(
      ({ name, status, undecided, untested }) =>
        name === check && status !== 'skip' && !undecided && !untested,
    )
  return Object.entries(GATES)
    .filter(([gate, checks]) => !checks.every(hasRun) || (gate === 'quorum' && isSingle))
    .map(([gate]) => gate)
}

/** The skipped gates for a headline, with `part of` before a gate that was partly tested. */
export const describeSkippedGates = (report: Report): string[] =>
  skippedGates(report).map((gate) =>
    report.findings.some(({ name, status }) => name === gate && status !== 'skip') ? `part of ${gate}` : gate,
  )
