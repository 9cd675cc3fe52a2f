import type { Finding } from '../../report/report.ts'
import type { Verdict } from './check.ts'

/** The codes of warnings that take nothing away from a pass. Any other warning is a caveat. */
const ADVICE: readonly string[] = [
  ...['certificate-expiring', 'clock-skew', 'etcd-slow', 'disk-low', 'database-nearly-full'],
  ...[
    'relay-down',
    'flows-missing',
    'no-flows',
    'paths-relayed',
    'health-port-closed',
    'health-endpoint-down',
  ],
  ...['api-server-extra', 'labels-respelled', 'backup-cleanup-failed'],
  // These have caveats of their own, which say more than the name of a check.
  ...['single-server', 'even-voters', 'component-missing', 'not-tested'],
]

/** The fields of a finding that make its warning a caveat. */
export function weighWarning(verdict: Verdict): Pick<Finding, 'limitsVerdict' | 'reducesAvailability'> {
  if (verdict.status !== 'warn') return {}
  return {
    ...(verdict.reducesAvailability && { reducesAvailability: true }),
    ...(!ADVICE.includes(verdict.code) && { limitsVerdict: true }),
  }
}
