import type { Finding, Report } from './report.ts'

// With a real RKE2, only the machines and AWS stand in. That is said once, and not beside each result.

/** The words before the cluster's name in a headline. Empty for a real RKE2. */
export const simulationPrefix = ({ simulated }: Pick<Report, 'simulated'>): string =>
  simulated?.includes('RKE2') ? 'In a simulation, ' : ''

/** The words after a result. Empty if it tested no stand-in. */
export const simulationMark = ({ simulated }: Pick<Finding, 'simulated'>): string =>
  simulated?.length ? ' (simulated)' : ''

/** The report as its views show it: below a real RKE2, only the local cloud's own Cilium marks a result. */
export const forDisplay = (report: Report): Report =>
  simulationPrefix(report)
    ? report
    : {
        ...report,
        findings: report.findings.map(({ simulated, ...finding }) =>
          simulated?.includes('Cilium') ? { ...finding, simulated } : finding,
        ),
      }

/** Whether RKE2 and Cilium are real, on the local cloud's machines. */
export const isOnSandboxes = ({ simulated = [] }: Pick<Report, 'simulated'>): boolean =>
  simulated.length > 0 && !simulated.includes('RKE2') && !simulated.includes('Cilium')

/** Says what is simulated and what is real. Undefined for a cluster on real machines. */
export function describeSimulation({ simulated }: Pick<Report, 'simulated'>): string | undefined {
  if (!simulated?.length) return undefined
  if (isOnSandboxes({ simulated }))
    return 'RKE2, Cilium and your pods are real. The machines are sandboxes on one host, behind the local cloud’s load balancer.'
  const real = ['etcd', 'RKE2', 'Cilium'].filter((part) => !simulated.includes(part))
  const containers = simulated.includes('RKE2') ? ' No containers run.' : ''
  return `Simulated: ${simulated.join(', ')}. Real: ${real.join(', ')}.${containers}`
}
