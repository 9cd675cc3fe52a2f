import type { Finding, Report } from '../verify/report/report.ts'

const SKIP_REASONS = new Map<string, Finding['skipReason']>([
  ['not chosen', 'not-chosen'],
  ['the cluster is isolated: only its control plane is checked', 'isolated'],
])

/** Adds the fields for what release 5a10d0e6 and earlier ones said only in words. */
export function withCurrentFields(report: Report): Report {
  for (const finding of report.findings) {
    finding.skipReason ??= SKIP_REASONS.get(finding.detail)
    for (const requests of finding.requests ?? [])
      requests.toApplication ??= requests.what.startsWith('requests to the application')
  }
  return report
}
