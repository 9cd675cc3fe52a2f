import type { CapacityType } from './capacity-options.ts'

/** A quota of an account, as Service Quotas knows it. */
export interface QuotaName {
  readonly serviceCode: string
  readonly code: string
  readonly name: string
  /** What a user can do instead of requesting an increase. */
  readonly instead: string
}

/** A quota, and how much of it a run would use. */
export interface QuotaUse extends QuotaName {
  readonly value: number
  readonly used: number
  readonly needed: number
  readonly passed: boolean
}

const INSTEAD: Readonly<Record<CapacityType, string>> = {
  'on-demand':
    'use fewer machines (servers, agents), or smaller ones (server-instance-type, agent-instance-type)',
  spot: 'set agent-capacity-type to on-demand, or use smaller types in agent-instance-type, or fewer agents',
}

/** Both quotas of a class of instance types. */
const vcpus = (name: string, onDemand: string, spot: string): Record<CapacityType, QuotaName> => {
  const of = (market: CapacityType, code: string): QuotaName => ({
    serviceCode: 'ec2',
    code,
    instead: INSTEAD[market],
    name: `vCPUs of running ${market} ${name} instances`,
  })
  return { 'on-demand': of('on-demand', onDemand), spot: of('spot', spot) }
}

const STANDARD = vcpus('standard (A, C, D, H, I, M, R, T, Z)', 'L-1216C47A', 'L-34B43A08')
const ACCELERATED = vcpus('G and VT', 'L-DB2E81BA', 'L-3819A6DF')

/** By instance family: the letters before the first digit of a type. The quotas of other families are not checked. */
const VCPUS: Readonly<Record<string, Record<CapacityType, QuotaName>>> = {
  ...Object.fromEntries([...'acdhimrtz', 'im', 'is'].map((family) => [family, STANDARD])),
  g: ACCELERATED,
  vt: ACCELERATED,
  f: vcpus('F', 'L-74FC7D96', 'L-88CF9481'),
  inf: vcpus('Inf', 'L-1945791B', 'L-B5D1601B'),
  p: vcpus('P', 'L-417A185B', 'L-7212CCBC'),
  x: vcpus('X', 'L-7295265B', 'L-E3A00192'),
}

/** The vCPU quota for an instance type; undefined if it is not checked. */
export function vcpuQuota(instanceType: string, market: CapacityType): QuotaName | undefined {
  return VCPUS[/^[a-z]+/.exec(instanceType)?.[0] ?? '']?.[market]
}

const DELETE_CLUSTERS = 'delete unused clusters'
const NAMED_VPC =
  'use an existing VPC with vpc-id or subnet-ids instead of create-vpc (a copy of a saved cluster needs its own: delete other copies)'
const NAMED_PROFILE = 'use an existing instance profile with instance-profile'

/** Quotas of everything except machines. */
export const QUOTAS = {
  balancers: {
    serviceCode: 'elasticloadbalancing',
    code: 'L-69A177A2',
    name: 'network load balancers',
    instead: DELETE_CLUSTERS,
  },
  targetGroups: {
    serviceCode: 'elasticloadbalancing',
    code: 'L-B22855CB',
    name: 'target groups',
    instead: DELETE_CLUSTERS,
  },
  vpcs: { serviceCode: 'vpc', code: 'L-F678F1CE', name: 'VPCs', instead: NAMED_VPC },
  gateways: { serviceCode: 'vpc', code: 'L-A4707A72', name: 'internet gateways', instead: NAMED_VPC },
  securityGroups: {
    serviceCode: 'vpc',
    code: 'L-E79EC296',
    name: 'security groups',
    instead: 'delete unused ones',
  },
  rules: {
    serviceCode: 'vpc',
    code: 'L-0EA8095F',
    name: 'inbound rules per security group',
    instead: 'use fewer or larger ranges in allowed-cidrs and expose-cidrs: each needs a rule for each port',
  },
  // AWS applies it to each zone (Amazon VPC User Guide, "Amazon VPC quotas").
  interfaces: {
    serviceCode: 'vpc',
    code: 'L-DF5E4CA3',
    name: 'network interfaces in the cluster’s zones',
    instead: 'delete unused ones, or use other zones in subnet-ids',
  },
  interfaceEndpoints: {
    serviceCode: 'vpc',
    code: 'L-29B6F2EB',
    name: 'interface endpoints per VPC',
    instead: 'use existing endpoints or a NAT gateway instead of create-endpoints',
  },
  gatewayEndpoints: {
    serviceCode: 'vpc',
    code: 'L-1B52E74A',
    name: 'gateway endpoints',
    instead: 'use an existing endpoint or a NAT gateway instead of create-endpoints',
  },
  // Service Quotas counts in TiB.
  gp3: {
    serviceCode: 'ebs',
    code: 'L-7A658B76',
    name: 'GiB of gp3 volumes',
    instead: 'use a smaller volume-size, or fewer agents',
  },
  roles: { serviceCode: 'iam', code: 'L-FE177D64', name: 'IAM roles', instead: NAMED_PROFILE },
  profiles: { serviceCode: 'iam', code: 'L-6E65F664', name: 'instance profiles', instead: NAMED_PROFILE },
} as const satisfies Record<string, QuotaName>

export const quotaUse = (quota: QuotaName, value: number, used: number, needed: number): QuotaUse => ({
  ...quota,
  value,
  used,
  needed,
  // A quota that is already exceeded does not matter to a run that needs nothing more.
  passed: needed > 0 && used + needed > value,
})

/** Number of instances by type, per capacity type. */
export type ByMarket = Readonly<Record<CapacityType, ReadonlyMap<string, number>>>

/** Number of vCPUs per quota. @param cpus vCPUs of each instance type */
export function vcpusByQuota(instances: ByMarket, cpus: ReadonlyMap<string, number>): Map<QuotaName, number> {
  const sum = new Map<QuotaName, number>()
  for (const market of ['on-demand', 'spot'] as const)
    for (const [type, count] of instances[market]) {
      const quota = vcpuQuota(type, market)
      if (quota) sum.set(quota, (sum.get(quota) ?? 0) + count * (cpus.get(type) ?? 0))
    }
  return sum
}
