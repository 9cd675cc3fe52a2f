import type { NETWORKS } from '../../decisions/rke2/network-timeouts.ts'

/** Settings whose defaults depend on others. */
export interface ChosenMachines {
  readonly machines: 'ec2' | 'own'
  readonly balancer: 'nlb' | 'nginx' | 'none'
  readonly mesh: 'none' | 'tailscale'
  readonly network: (typeof NETWORKS)[number]
}

interface TopologySettings extends Loose<ChosenMachines> {
  readonly topology?: keyof typeof TOPOLOGIES | undefined
}
type Loose<Type> = { readonly [Key in keyof Type]?: Type[Key] | undefined }

/** What each topology means, as far as the user has not set it. */
const TOPOLOGIES = {
  cloud: { machines: 'ec2', balancer: 'none', mesh: 'none', network: 'lan' },
  datacenter: { machines: 'own', balancer: 'nginx', mesh: 'none', network: 'lan' },
  edge: { machines: 'own', balancer: 'none', mesh: 'tailscale', network: 'edge' },
} as const satisfies Record<string, ChosenMachines>

/** The machines, the balancer and the network that the settings mean. */
export function chosenMachines({ topology = 'cloud', ...given }: TopologySettings): ChosenMachines {
  const usual = TOPOLOGIES[topology]
  const machines = given.machines ?? usual.machines
  const isOwn = machines === 'own'
  return {
    machines,
    balancer: given.balancer ?? (isOwn ? usual.balancer : 'nlb'),
    mesh: given.mesh ?? (isOwn ? usual.mesh : 'none'),
    network: given.network ?? usual.network,
  }
}

/** How many machines a cluster has by default. At the edge, one server is what most sites have room for. */
export const defaultCounts = ({ topology }: TopologySettings): { servers: number; agents: number } =>
  topology === 'edge' ? { servers: 1, agents: 2 } : { servers: 3, agents: 3 }
