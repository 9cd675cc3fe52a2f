import { chartMinors } from '../../decisions/cilium/cilium-chart.ts'
import { compact } from '../../runtime/compact.ts'
import { duplicates, eachMachine, eachNode, type SiteCheck, type SystemFacts } from './machine-facts.ts'

/** Larger clock differences break certificates and leases. */
const CLOCK_SECONDS = 5

export const wrongClock = eachMachine(
  ({ facts: { clock } }) =>
    clock !== null &&
    Math.abs(clock) > CLOCK_SECONDS &&
    `its clock is ${Math.abs(clock).toFixed(0)} s ${clock > 0 ? 'ahead' : 'behind'}: turn on time synchronization (timedatectl set-ntp true)`,
)

/** RFC 1123, as Kubernetes wants the names of nodes; in one label, since RKE2's name has no domain. */
const NODE_NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/

export const invalidHostname = eachNode(
  ({ facts: { hostname } }) =>
    (hostname === 'localhost' || !NODE_NAME.test(hostname)) &&
    `a node can’t be named ${hostname === 'localhost' ? hostname : JSON.stringify(hostname)}. Rename the machine using only letters, digits and hyphens: hostnamectl set-hostname ${validName(hostname)}`,
)

/** A valid node name, derived from `hostname`. */
const validName = (hostname: string): string =>
  hostname
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 63)
    .replaceAll(/^-+|-+$/g, '')
    .replace(/^(localhost)?$/, 'node-1')

export const sameHostname: SiteCheck = ({ machines }) =>
  duplicates(machines, 'hostname', 'Nodes are named after their hostname: rename one with hostnamectl')

/** What a version of RKE2 needs of a machine: each returns the fault, if there is one. */
const NEEDS: readonly ((facts: SystemFacts, version: string) => string | false)[] = [
  ({ kernel }, version) =>
    chartMinors(version)[0] >= 18 &&
    isOldKernel(kernel) &&
    `Cilium needs Linux 5.10 or newer, or 4.18 on Red Hat 8.10, but this machine has ${kernel}`,
  // Kubernetes' changelog of 1.35: failCgroupV1 is true by default.
  ({ cgroupV1 }, version) =>
    cgroupV1 &&
    Number(version.split('.')[1]) >= 35 &&
    `it uses cgroup v1, which the kubelet of ${version} does not support. Restart it with systemd.unified_cgroup_hierarchy=1 on the kernel’s command line, or use a newer system`,
]

/** Why a machine can't run a version. @param running its present version: what that needs too is known to work */
export const systemFaults = (facts: SystemFacts, version: string, running?: string): string[] =>
  compact(NEEDS.map((need) => !(running && need(facts, running)) && need(facts, version)))

/** A node keeps its version, except for a server in a restore. An upgrade asks `systemFaults` itself, on every kind of machine. */
export const oldSystem = eachNode(({ role, facts }, { spec, rke2Version }) => {
  const keepsVersion = facts.node && !(role === 'server' && spec.restoreFrom)
  return keepsVersion ? [] : systemFaults(facts, rke2Version, facts.node?.version)
})

/** Whether the kernel is older than the system requirements of Cilium 1.18 and newer. */
function isOldKernel(kernel: string): boolean {
  const [, major = 0, second = 0] = (/^(\d+)\.(\d+)/.exec(kernel) ?? []).map(Number)
  const isRedHat8 = major === 4 && second >= 18 && /\.el8/.test(kernel)
  return kernel !== '' && !isRedHat8 && (major < 5 || (major === 5 && second < 10))
}
