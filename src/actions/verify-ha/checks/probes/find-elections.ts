import { distinct } from '../../../../runtime/distinct.ts'
import { type ClusterProbe, EXPECTED_LEASES } from './cluster-script.ts'
import { answers, type NodeAnswer } from './query-nodes.ts'
import type { ServerProbe } from './server-script.ts'

const SYSTEM = 'kube-system/'

/** How the cluster's settings make the scheduler and each controller manager choose a leader. Components that are turned off are left out. */
export function findElections(
  { disabled = {} }: ClusterProbe['leases'],
  servers: readonly NodeAnswer<ServerProbe>[],
) {
  return EXPECTED_LEASES.flatMap((component) => {
    const used = answers(servers).flatMap(({ answer }) => answer.elections?.[component] ?? [])
    if (!used.length && servers.every(({ node }) => disabled[component]?.includes(node.name))) return []
    const leases = used.length ? distinct(used).filter(Boolean) : [SYSTEM + component]
    return {
      component,
      /** Names of leases in kube-system, and those in other namespaces. */
      leases: leases.flatMap((lease) => (lease.startsWith(SYSTEM) ? lease.slice(SYSTEM.length) : [])),
      elsewhere: leases.filter((lease) => !lease.startsWith(SYSTEM)),
      /** How many copies act at the same time: one per lease, and each that runs without leader election. */
      active: leases.length + used.filter((lease) => !lease).length,
    }
  })
}
