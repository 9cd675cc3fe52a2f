import type { Check } from './verdict/check.ts'

/**
 * Every check, in the order of the report. To add one, write its file (see `check.ts`), list it here, and
 * test it. The inputs, the generated documentation and the report follow this list. Each is loaded when checks run: inputs are
 * validated without them.
 */
const CHECKS: Readonly<Record<string, () => Promise<Check>>> = {
  machines: async () => (await import('./machines.ts')).machines,
  etcd: async () => (await import('./etcd.ts')).etcd,
  api: async () => (await import('./api.ts')).api,
  balancer: async () => (await import('./balancer.ts')).balancer,
  ingress: async () => (await import('./ingress.ts')).ingress,
  leases: async () => (await import('./leases.ts')).leases,
  nodes: async () => (await import('./nodes.ts')).nodes,
  zones: async () => (await import('./zones.ts')).zones,
  cilium: async () => (await import('./cilium.ts')).cilium,
  components: async () => (await import('./components.ts')).components,
  pods: async () => (await import('./pods.ts')).pods,
  connectivity: async () => (await import('./connectivity.ts')).connectivity,
  ports: async () => (await import('./ports.ts')).ports,
  encryption: async () => (await import('./encryption.ts')).encryption,
  hubble: async () => (await import('./hubble.ts')).hubble,
  mesh: async () => (await import('../../../features/own-machines/mesh.ts')).mesh,
  certificates: async () => (await import('./certificates.ts')).certificates,
  clock: async () => (await import('./clock.ts')).clock,
  disk: async () => (await import('./disk.ts')).disk,
  snapshots: async () => (await import('../../../features/backups/snapshots-check.ts')).snapshots,
  secrets: async () => (await import('./secrets.ts')).secrets,
  policies: async () => (await import('./policies.ts')).policies,
  conformance: async () => (await import('./conformance.ts')).conformance,
  cis: async () => (await import('./cis.ts')).cis,
  'connectivity-test': async () => (await import('./connectivity-test.ts')).connectivityTest,
}

export const CHECK_NAMES = Object.keys(CHECKS)

export async function loadChecks(): Promise<Check[]> {
  const checks: Check[] = []
  // Checks are loaded one at a time: they share modules, which jest can't load concurrently.
  for (const load of Object.values(CHECKS)) checks.push(await load())
  return checks
}
