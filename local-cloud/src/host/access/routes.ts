import { prefixOf } from '../../machines/address-prefix.ts'
import { createQueue } from '../../machines/queue.ts'
import { runCommand } from '../../machines/run-command.ts'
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

/** For each cluster with a range for Services, the addresses of the nodes that should get its requests. */
type Ranges = ReadonlyMap<string, readonly string[]>

/** Cilium serves a Service's address on every node. Of the preferred ones, or else of all, this is the one that has been running longest. */
function entryOf(machines: readonly RunningMachine[], ranges: Ranges, name: string): string | undefined {
  const addresses = machines.flatMap(({ cluster, address }) => (cluster === name ? address : []))
  return addresses.find((address) => ranges.get(name)?.includes(address)) ?? addresses[0]
}

/**
 * The host gets a route for each machine, not for the whole VPC: a peered network behind its default route may have the same range.
 * @param machines in the order in which they were powered on
 */
export function planRoutes(
  { prefix, address }: Uplink,
  machines: readonly RunningMachine[],
  ranges: Ranges,
): { host: Routes; router: Routes } {
  const nodes = machines.map((one) => one.address).filter((one) => prefixOf(one) === prefix)
  const services = [...ranges.keys()].flatMap((name, index) => {
    const entry = entryOf(machines, ranges, name)
    return entry ? [[serviceRangeOf(prefix, index), entry] as const] : []
  })
  return {
    host: Object.fromEntries([...nodes, ...services.map(([range]) => range)].map((to) => [to, address])),
    router: Object.fromEntries(services),
  }
}

export interface HostRoutes {
  setMachines(machines: readonly RunningMachine[]): Promise<void>
  /** The addresses for a cluster's Services of type LoadBalancer, as a CIDR. The same at each call. @param through the nodes to prefer */
  serviceRange(cluster: string, through: readonly string[]): Promise<string>
  /** The address of the node that gets the requests for each cluster's range. */
  entries(): Record<string, string | undefined>
}

/** The host's routes stay until the kernel deletes them with the link, so requests for a stopped machine never leave the host. */
export function createHostRoutes(uplink: Uplink): HostRoutes {
  const ranges = new Map<string, readonly string[]>()
  let machines: readonly RunningMachine[] = []
  const enqueue = createQueue()
  const toBatch = (routes: Routes) =>
    Object.entries(routes)
      .map(([to, gateway]) => `route replace ${to} via ${gateway}\n`)
      .join('')
  const apply = async () => {
    const { host, router } = planRoutes(uplink, machines, ranges)
    await runCommand({ argv: [...IN_HOST_NETWORK, 'ip', '-batch', '-'], input: toBatch(host) })
    await runCommand({ argv: ['ip', '-batch', '-'], input: toBatch(router) })
  }
  const update = () => enqueue('routes', apply)
  return {
    setMachines(running) {
      machines = running
      return update()
    },
    async serviceRange(cluster, through) {
      ranges.set(cluster, through)
      await update()
      return serviceRangeOf(uplink.prefix, [...ranges.keys()].indexOf(cluster))
    },
    entries: () =>
      Object.fromEntries([...ranges.keys()].map((name) => [name, entryOf(machines, ranges, name)])),
  }
}
