import { ensureBalancerPrograms } from './balancer-programs.ts'
import { type EtcdPrograms, ensureEtcd } from './etcd.ts'
import { type Clients, ensureKubernetesClients } from './kubernetes-clients.ts'
import { ensureTailnetPrograms } from './tailnet/tailnet-programs.ts'

/** Absolute paths of the programs that every sandbox gets. */
export type Tools = Clients &
  EtcdPrograms & {
    /** Directory to lay over /usr of machines that no API launches: nginx and keepalived, or Tailscale. Empty if they need nothing. */
    site: string
  }

export const TOPOLOGIES = ['cloud', 'datacenter', 'edge'] as const
type Topology = (typeof TOPOLOGIES)[number]

const SITE_PROGRAMS: Readonly<Record<Topology, (log: (line: string) => void) => string>> = {
  cloud: () => '',
  datacenter: ensureBalancerPrograms,
  edge: ensureTailnetPrograms,
}

/** A real RKE2 brings its own. */
const IN_REAL_RKE2 = { etcd: '', etcdctl: '', kubectl: '', helm: '' }

/** Downloads all tools that machines need into the cache, logging each step. Quick and silent when nothing is missing. */
export function ensureTools(
  log: (line: string) => void,
  topology: Topology = 'cloud',
  { hasSimulatedRke2 = true } = {},
): Tools {
  return {
    ...(hasSimulatedRke2 ? { ...ensureEtcd(log), ...ensureKubernetesClients(log) } : IN_REAL_RKE2),
    site: SITE_PROGRAMS[topology](log),
  }
}
