import type { Finding, Report } from './report.ts'

/** The words before the cluster's name in a headline. Empty for a real cluster. */
export function simulationPrefix({ simulated }: Pick<Report, 'simulated'>): string {
  if (!simulated?.length) return ''
  return simulated.includes('RKE2') ? 'In a simulation, ' : 'On simulated machines, '
}

/** The words after a result. Empty if it tested no stand-in. */
export const simulationMark = ({ simulated }: Pick<Finding, 'simulated'>): string =>
  simulated?.length ? ' (simulated)' : ''

/** Says what is simulated and what is real. Undefined for a real cluster. */
export function describeSimulation({ simulated }: Pick<Report, 'simulated'>): string | undefined {
  if (!simulated?.length) return undefined
  const real = ['etcd', 'RKE2', 'Cilium'].filter((part) => !simulated.includes(part))
  const containers = simulated.includes('RKE2') ? ' No containers run.' : ''
  return `Simulated: ${simulated.join(', ')}. Real: ${real.join(', ')}.${containers}`
}
