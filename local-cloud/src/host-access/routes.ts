import { prefixOf } from '../machines/address-prefix.ts'
import { createQueue } from '../machines/queue.ts'
import { runCommand } from '../machines/run-command.ts'
import { IN_HOST_NETWORK } from './host-network.ts'

/** What uplink.sh has chosen. */
export interface Uplink {
  /** The first two numbers of a /16 that the host does not use. */
  readonly prefix: string
  /** The router's address on its link to the host. */
  readonly address: string
}

export interface RunningMachine {
  readonly address: string
  readonly cluster: string | undefined
}

/** Gateways by destination. */
type Routes = Readonly<Record<string, string>>

/** The default VPC's subnets take the start of its /16, so the ranges for Services count down from its end. */
const serviceRangeOf = (prefix: string, index: number) => `${prefix}.${255 - index}.0/24`

/**
 * The host gets a route for each machine, not for the whole VPC: a peered network behind its default route may have the same range.
 * Cilium serves a Service's address on every node, so the router sends it to the node that has been running longest.
 * @param machines in the order in which they were powered on
 * @param clusters those with a range for Services
 */
export function planRoutes(
  { prefix, address }: Uplink,
  machines: readonly RunningMachine[],
  clusters: readonly string[],
): { host: Routes; router: Routes } {
  const nodes = machines.map((one) => one.address).filter((one) => prefixOf(one) === prefix)
  const services = clusters.flatMap((name, index) => {
    const node = machines.find(({ cluster }) => cluster === name)
    return node ? [[serviceRangeOf(prefix, index), node.address] as const] : []
  })
  return {
    host: Object.fromEntries([...nodes, ...services.map(([range]) => range)].map((to) => [to, address])),
    router: Object.fromEntries(services),
  }
}

export interface HostRoutes {
  setMachines(machines: readonly RunningMachine[]): Promise<void>
  /** The addresses for a cluster's Services of type LoadBalancer, as a CIDR. The same at each call. */
  serviceRange(cluster: string): Promise<string>
}

/** The host's routes stay until the kernel deletes them with the link, so requests for a stopped machine never leave the host. */
export function createHostRoutes(uplink: Uplink): HostRoutes {
  const clusters: string[] = []
  let machines: readonly RunningMachine[] = []
  const enqueue = createQueue()
  const toBatch = (routes: Routes) =>
    Object.entries(routes)
      .map(([to, gateway]) => `route replace ${to} via ${gateway}\n`)
      .join('')
  const apply = async () => {
    const { host, router } = planRoutes(uplink, machines, clusters)
    await runCommand({ argv: [...IN_HOST_NETWORK, 'ip', '-batch', '-'], input: toBatch(host) })
    await runCommand({ argv: ['ip', '-batch', '-'], input: toBatch(router) })
  }
  const update = () => enqueue('routes', apply)
  return {
    setMachines(running) {
      machines = running
      return update()
    },
    async serviceRange(cluster) {
      if (!clusters.includes(cluster)) clusters.push(cluster)
      await update()
      return serviceRangeOf(uplink.prefix, clusters.indexOf(cluster))
    },
  }
}
