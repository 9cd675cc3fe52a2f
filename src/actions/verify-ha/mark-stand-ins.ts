import type { StandIn } from '../../platform/aws/stand-ins.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import type { Finding, Report } from './report/report.ts'

/** The load balancer is part of AWS, except in front of the user's own machines, where nginx and keepalived are always real. */
type StandInSubject = StandIn | 'balancer'

/** What each check and drill tests. etcd is always real. Anything that is not listed, such as a power loss, tests the cluster as a whole. */
const SUBJECTS: Readonly<Record<string, readonly StandInSubject[]>> = {
  machines: ['machines'],
  etcd: [],
  api: ['RKE2'],
  balancer: ['balancer'],
  ingress: ['balancer', 'RKE2'],
  leases: ['RKE2'],
  nodes: ['RKE2'],
  zones: ['AWS'],
  cilium: ['Cilium'],
  components: ['RKE2'],
  pods: ['RKE2'],
  connectivity: ['Cilium'],
  ports: ['machines'],
  encryption: ['Cilium'],
  hubble: ['Cilium'],
  mesh: ['machines'],
  certificates: ['RKE2'],
  clock: ['machines'],
  disk: ['machines'],
  snapshots: ['RKE2'],
  secrets: ['RKE2'],
  policies: ['Cilium'],
  conformance: ['RKE2', 'Cilium'],
  cis: ['machines', 'RKE2'],
  'connectivity-test': ['Cilium'],
  restore: ['RKE2'],
}

/** The report with its stand-ins, and with a mark on each result that tested one. Without stand-ins it stays as it is. */
export function withStandIns(report: Report, standIns: readonly StandIn[]): Report {
  if (!standIns.length) return report
  const hasOwnBalancer = report.topology.some(
    (node) => node.role === 'server' && !sourceOf(node).hasAwsBalancer,
  )
  const mark = (finding: Finding): Finding => {
    const subjects = SUBJECTS[finding.name] ?? standIns
    const simulated = standIns.filter(
      (part) =>
        subjects.includes(part) || (part === 'AWS' && subjects.includes('balancer') && !hasOwnBalancer),
    )
    return simulated.length && finding.status !== 'skip' ? { ...finding, simulated } : finding
  }
  return { ...report, simulated: [...standIns], findings: report.findings.map(mark) }
}
