import { type MachineRequest, nodesOf } from '../../decisions/machines/plan.ts'
import { type Charge, HOURS_A_MONTH } from '../../decisions/price/price.ts'
import {
  addressRate,
  balancerRate,
  endpointRate,
  instanceRate,
  type Rate,
  volumeRate,
} from '../../decisions/price/price-list.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'

/** Machines by instance type, after a run has added the missing ones. Existing machines are never deleted. */
export function machinesByType(
  existing: ClusterNodes,
  requests: readonly MachineRequest[],
): Map<string, number> {
  const count = new Map<string, number>()
  const add = (type: string, more: number) => {
    if (more > 0) count.set(type, (count.get(type) ?? 0) + more)
  }
  const nodes = [...existing.servers, ...existing.agents]
  for (const { instanceType } of nodes) add(instanceType, 1)
  for (const request of requests) add(request.instanceTypes[0] ?? '', missing(nodes, request))
  return count
}

const missing = (nodes: readonly ClusterNode[], request: MachineRequest) =>
  request.count - nodesOf(request, nodes).length

/** What a cluster costs by the hour. */
interface Charged {
  /** By instance type. */
  readonly machines: ReadonlyMap<string, number>
  readonly region: string
  /** Root volume of each machine. */
  readonly volumeGib: number
  /** Data disks of all machines together. */
  readonly dataGib: number
  /** Public addresses. */
  readonly addresses: number
  /** Interfaces of the cluster's own VPC endpoints. */
  readonly interfaces: number
  /** The number of load balancers; default 1. */
  readonly balancers?: number
}

/** The hourly charges of a cluster, without traffic and load balancer capacity units. */
export function chargesOf({
  machines,
  region,
  volumeGib,
  dataGib,
  addresses,
  interfaces,
  balancers = 1,
}: Charged): Charge[] {
  const count = [...machines.values()].reduce((sum, one) => sum + one, 0)
  return [
    ...[...machines].map(([type, quantity]) => ({ rate: instanceRate(type, region), quantity })),
    { rate: volumeRate(region), quantity: count * volumeGib + dataGib },
    ...(balancers ? [{ rate: balancerRate(region), quantity: balancers }] : []),
    ...(addresses ? [{ rate: addressRate(region), quantity: addresses }] : []),
    ...(interfaces ? [{ rate: endpointRate(region), quantity: interfaces }] : []),
  ]
}

interface CostLine {
  readonly what: string
  readonly quantity: number
  readonly unit: Rate['unit']
  readonly usdPerUnit: number
  readonly usdPerHour: number
}

export interface Cost {
  readonly lines: readonly CostLine[]
  readonly usdPerHour: number
  /** From now until `expires-at`. */
  readonly hours: number
  readonly usdUntilExpiry: number
}

/** @param priced `usd` is the price of one unit */
export function costOf(priced: readonly (Charge & { usd: number })[], hours: number): Cost {
  const lines = priced.map(({ rate, quantity, usd }) => ({
    what: rate.what,
    quantity,
    unit: rate.unit,
    usdPerUnit: usd,
    usdPerHour: (quantity * usd) / (rate.unit === 'GB-Mo' ? HOURS_A_MONTH : 1),
  }))
  const usdPerHour = lines.reduce((sum, line) => sum + line.usdPerHour, 0)
  return { lines, usdPerHour, hours, usdUntilExpiry: usdPerHour * hours }
}

/**
 * The charge for busy machines of a burstable type, which no estimate can know; undefined without such machines. All t types but t2 start
 * as `unlimited` (Amazon EC2 User Guide, "Unlimited mode for burstable performance instances").
 */
export function describeBursting({ lines }: Cost): string | undefined {
  const types = lines.map(({ what }) => what).filter((what) => /^t[3-9]\w*\./.test(what))
  return types.length ? `CPU use of ${types.join(', ')} above the baseline` : undefined
}
