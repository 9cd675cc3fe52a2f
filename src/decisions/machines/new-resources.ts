import { distinct } from '../../runtime/distinct.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { BALANCED_PORTS } from '../network/port-matrix.ts'
import { gibOf } from './disks.ts'
import type { PlannedMachines, PlannedResource, ResourceKind } from './plan.ts'

/** How many resources with a quota a run creates. The vCPUs of its machines are counted elsewhere. */
export interface NewResources {
  readonly balancers: number
  readonly targetGroups: number
  readonly securityGroups: number
  readonly vpcs: number
  readonly gateways: number
  readonly roles: number
  readonly profiles: number
  /** Interface endpoints in the VPC `vpcId`. */
  readonly interfaceEndpoints: number
  readonly vpcId: string
  readonly gatewayEndpoints: number
  readonly gp3Gib: number
  readonly machines: number
  readonly zones: readonly string[]
}

/** The inbound rules of a security group after a run. */
export interface NewRules {
  readonly kept: number
  readonly added: number
  /** The addresses among them that people have opened, with their names. */
  readonly people: readonly string[]
}

interface NewResourceOptions {
  readonly spec: Pick<ClusterSpec, 'balancer' | 'createVpc' | 'expose' | 'instanceProfile'>
  readonly launches: readonly PlannedMachines[]
  readonly network: { readonly vpcId: string; readonly subnets: readonly { readonly zone: string }[] }
  readonly endpoints: { readonly services: readonly string[]; readonly gateways: readonly string[] }
}

/** All resources of the cluster, whether they exist or not. */
export function allResources({ spec, launches, network, endpoints }: NewResourceOptions): NewResources {
  const roles = spec.instanceProfile ? 0 : 2
  const balancers = spec.balancer === 'nlb' ? 1 : 0
  const vpc = spec.createVpc && !network.vpcId ? 1 : 0
  return {
    balancers,
    targetGroups: balancers * (BALANCED_PORTS.length + spec.expose.length),
    securityGroups: 1 + balancers + (endpoints.services.length ? 1 : 0),
    vpcs: vpc,
    gateways: spec.createVpc ? 1 : 0,
    roles,
    profiles: roles,
    interfaceEndpoints: endpoints.services.length,
    vpcId: network.vpcId,
    gatewayEndpoints: endpoints.gateways.length,
    gp3Gib: launches.reduce((sum, { count, disks }) => sum + count * gibOf(disks), 0),
    machines: launches.reduce((sum, { count }) => sum + count, 0),
    zones: distinct(network.subnets.map(({ zone }) => zone)),
  }
}

/** A machine has one network interface. A load balancer and an interface endpoint have one in each zone. */
export const newInterfaces = ({ machines, balancers, interfaceEndpoints, zones }: NewResources): number =>
  machines + (balancers + interfaceEndpoints) * zones.length

/** The resources that don't exist yet. */
export function missingResources(
  options: NewResourceOptions,
  resources: readonly PlannedResource[],
): NewResources {
  const created = resources.filter(({ change }) => change === 'create')
  const missing = (kind: ResourceKind) => created.filter((one) => one.kind === kind).length
  return {
    ...allResources(options),
    balancers: missing('network load balancer'),
    targetGroups: missing('target group and listener'),
    securityGroups: missing('security group'),
    vpcs: missing('VPC'),
    gateways: missing('internet gateway'),
    roles: missing('role'),
    profiles: missing('instance profile'),
  }
}
