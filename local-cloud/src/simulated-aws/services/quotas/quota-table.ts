import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

/** A service quota, with AWS's names and codes. */
export interface Quota {
  serviceCode: string
  serviceName: string
  code: string
  name: string
  /** The default value. Made up where AWS documents none. */
  value: number
}

const EC2 = { serviceCode: 'ec2', serviceName: 'Amazon Elastic Compute Cloud (Amazon EC2)' }
const ELB = { serviceCode: 'elasticloadbalancing', serviceName: 'Elastic Load Balancing (ELB)' }
const EBS = { serviceCode: 'ebs', serviceName: 'Amazon Elastic Block Store (Amazon EBS)' }
const IAM = { serviceCode: 'iam', serviceName: 'AWS Identity and Access Management (IAM)' }
const VPC = { serviceCode: 'vpc', serviceName: 'Amazon Virtual Private Cloud (Amazon VPC)' }

export const QUOTAS: readonly Quota[] = [
  {
    ...EC2,
    code: 'L-1216C47A',
    name: 'Running On-Demand Standard (A, C, D, H, I, M, R, T, Z) instances',
    value: 4096,
  },
  {
    ...EC2,
    code: 'L-34B43A08',
    name: 'All Standard (A, C, D, H, I, M, R, T, Z) Spot Instance Requests',
    value: 4096,
  },
  {
    ...EBS,
    code: 'L-7A658B76',
    name: 'Storage for General Purpose SSD (gp3) volumes, in TiB',
    value: 50,
  },
  { ...ELB, code: 'L-69A177A2', name: 'Network Load Balancers per Region', value: 50 },
  { ...ELB, code: 'L-B22855CB', name: 'Target Groups per Region', value: 3000 },
  { ...VPC, code: 'L-F678F1CE', name: 'VPCs per Region', value: 5 },
  { ...VPC, code: 'L-A4707A72', name: 'Internet gateways per Region', value: 5 },
  { ...VPC, code: 'L-E79EC296', name: 'VPC security groups per Region', value: 2500 },
  { ...VPC, code: 'L-0EA8095F', name: 'Inbound or outbound rules per security group', value: 60 },
  { ...VPC, code: 'L-DF5E4CA3', name: 'Network interfaces per Region', value: 5000 },
  { ...VPC, code: 'L-29B6F2EB', name: 'Interface VPC endpoints per VPC', value: 50 },
  { ...VPC, code: 'L-1B52E74A', name: 'Gateway VPC endpoints per Region', value: 20 },
  { ...IAM, code: 'L-FE177D64', name: 'Roles per account', value: 1000 },
  { ...IAM, code: 'L-6E65F664', name: 'Instance profiles per account', value: 1000 },
]

/** The account's value for a quota, or the default. */
export const quotaOf = ({ quotas }: World, code: string): number =>
  quotas.get(code) ?? QUOTAS.find((quota) => quota.code === code)?.value ?? 0

/** The codes of EC2's and ELB's errors, and what their messages count. */
const REFUSALS = {
  'L-0EA8095F': ['RulesPerSecurityGroupLimitExceeded', 'rules per security group'],
  'L-1B52E74A': ['VpcEndpointLimitExceeded', 'VPC endpoints'],
  'L-29B6F2EB': ['VpcEndpointLimitExceeded', 'VPC endpoints'],
  'L-69A177A2': ['TooManyLoadBalancers', 'load balancers'],
  'L-A4707A72': ['InternetGatewayLimitExceeded', 'internet gateways'],
  'L-B22855CB': ['TooManyTargetGroups', 'target groups'],
  'L-DF5E4CA3': ['NetworkInterfaceLimitExceeded', 'network interfaces'],
  'L-E79EC296': ['SecurityGroupLimitExceeded', 'security groups'],
  'L-F678F1CE': ['VpcLimitExceeded', 'VPCs'],
} as const

/** @param count how many there would be after the call @throws AwsFault if that exceeds the quota */
export function enforceQuota(world: World, quota: keyof typeof REFUSALS, count: number): void {
  const [code, what] = REFUSALS[quota]
  if (count > quotaOf(world, quota))
    throw new AwsFault(code, `The maximum number of ${what} has been reached.`)
}
