import type { Finding, Report } from './report.ts'

// With a real RKE2, only the machines and AWS are simulated. The views say so once, not beside each result.

/** The words before the cluster's name in a headline. Empty for a real RKE2. */
export const simulationPrefix = ({ simulated }: Pick<Report, 'simulated'>): string =>
  simulated?.includes('RKE2') ? 'In a simulation, ' : ''

/** The words after a result. Empty if it tested no stand-in. */
export const simulationMark = ({ simulated }: Pick<Finding, 'simulated'>): string =>
  simulated?.length ? ' (simulated)' : ''

/**
 * The report as its views show it. With a real RKE2 on the local cloud, it leaves out what the simulated AWS made
 * up, and a result is marked as simulated only if it tested the stand-in for Cilium.
 */
export function forDisplay(given: Report): Report {
  const report = {
    ...given,
    findings: given.findings.map((finding) => ({ ...finding, detail: finding.summary ?? finding.detail })),
  }
  if (!report.simulated?.length || simulationPrefix(report)) return report
  const { findings, topology, startup, changes } = report
  // Zones are kept after lose-zone, because its result names one.
  const hasZones = findings.some(({ name }) => name === 'lose-zone')
  return {
    ...report,
    region: '',
    topology: topology.map((node) => ({
      ...node,
      zone: hasZones ? node.zone : '',
      instanceId: '',
      instanceType: '',
    })),
    findings: findings.map(withoutAws),
    ...(startup && {
      startup: {
        ...startup,
        balanced: undefined,
        nodes: startup.nodes.map(({ launched: _, ...node }) => node),
      },
    }),
    ...(changes && { changes: { ...changes, outages: changes.outages.filter(isMeasured) } }),
  }
}

/** False for figures that only reflect the pace of health checks in the local cloud's load balancer. */
const isMeasured = ({ name }: { name: string }) =>
  !['target removed after', 'load balancer recovered after'].includes(name)

function withoutAws({ simulated, ...finding }: Finding): Finding {
  if (finding.name === 'zones' && finding.status === 'pass')
    return { ...finding, status: 'skip', detail: 'all machines share one host', evidence: [] }
  const figures = finding.figures.filter(isMeasured).map((figure) => {
    const { expected: _, source: _source, ...bare } = figure
    return figure.name === 'failed requests through the load balancer' ? bare : figure
  })
  return { ...finding, figures, ...(simulated?.includes('Cilium') && { simulated }) }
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
