import type { Finding, Report } from '../actions/verify-ha/report/report.ts'

const SKIP_REASONS = new Map<string, Finding['skipReason']>([
  ['not chosen', 'not-chosen'],
  ['the cluster is isolated: only its control plane is checked', 'isolated'],
])

type Requests = NonNullable<Finding['requests']>[number]

/** The runs of intervals without a success. */
const findGaps = ({ answered, stepSeconds }: Requests): NonNullable<Requests['gaps']> =>
  [
    ...answered
      .map((count) => (count ? '+' : '-'))
      .join('')
      .matchAll(/-+/g),
  ].map(({ index, 0: run }) => ({
    after: index * stepSeconds,
    seconds: run.length * stepSeconds,
  }))

/** Adds the fields that reports up to 5a10d0e6 lack, or have only in words. */
export function withCurrentFields(report: Report): Report {
  for (const finding of report.findings) {
    finding.skipReason ??= SKIP_REASONS.get(finding.detail)
    if (finding.name === 'connectivity' && finding.status === 'pass' && !finding.paths)
      finding.unreached ??= []
    for (const requests of finding.requests ?? []) {
      requests.toApplication ??= requests.what.startsWith('requests to the application')
      requests.gaps ??= findGaps(requests)
    }
  }
  return report
}
