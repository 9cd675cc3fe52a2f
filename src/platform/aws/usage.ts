import {
  type _InstanceType,
  DescribeInstanceTypesCommand,
  type EC2Client,
  type Instance,
  paginateDescribeInstances,
  paginateDescribeInternetGateways,
  paginateDescribeNetworkInterfaces,
  paginateDescribeSecurityGroups,
  paginateDescribeVolumes,
  paginateDescribeVpcEndpoints,
  paginateDescribeVpcs,
} from '@aws-sdk/client-ec2'
import {
  type ElasticLoadBalancingV2Client,
  paginateDescribeLoadBalancers,
  paginateDescribeTargetGroups,
} from '@aws-sdk/client-elastic-load-balancing-v2'
import { GetAccountSummaryCommand, type IAMClient } from '@aws-sdk/client-iam'
import {
  GetAWSDefaultServiceQuotaCommand,
  GetServiceQuotaCommand,
  type ServiceQuotasClient,
} from '@aws-sdk/client-service-quotas'
import type { ByMarket, QuotaName } from '../../decisions/machines/quota.ts'
import { batches } from '../../runtime/batches.ts'
import { ignoreErrors } from './errors.ts'
import { allPages } from './pages.ts'

// EC2's maximum page size. The default is much smaller.
const PAGE = { MaxResults: 1000 }

/** Number of pending and running instances in the region, by type. Includes those of others in the account. */
export async function runningByType(ec2: EC2Client): Promise<ByMarket> {
  const count = { 'on-demand': new Map<string, number>(), spot: new Map<string, number>() }
  const add = ({ InstanceType, InstanceLifecycle: lifecycle }: Instance) => {
    const type: string = InstanceType ?? ''
    // Any other lifecycle is a capacity block, which counts for neither quota.
    const market = lifecycle === 'spot' ? count.spot : lifecycle ? undefined : count['on-demand']
    market?.set(type, (market.get(type) ?? 0) + 1)
  }
  const Filters = [{ Name: 'instance-state-name', Values: ['pending', 'running'] }]
  for await (const page of paginateDescribeInstances({ client: ec2 }, { Filters, ...PAGE }))
    for (const { Instances = [] } of page.Reservations ?? []) Instances.forEach(add)
  return count
}

// The limit of DescribeInstanceTypes.
const AT_ONCE = 100

/** Number of vCPUs of each instance type. */
export async function cpusOfTypes(ec2: EC2Client, types: readonly string[]): Promise<Map<string, number>> {
  const cpus = new Map<string, number>()
  for (const batch of batches(types, AT_ONCE)) {
    const InstanceTypes = batch as _InstanceType[]
    const { InstanceTypes: found = [] } = await ec2.send(new DescribeInstanceTypesCommand({ InstanceTypes }))
    for (const { InstanceType: type = '', VCpuInfo: info } of found) cpus.set(type, info?.DefaultVCpus ?? 0)
  }
  return cpus
}

// These count all resources of the account in the region.
export async function countBalancers(client: ElasticLoadBalancingV2Client): Promise<number> {
  const all = await allPages(paginateDescribeLoadBalancers({ client }, {}), 'LoadBalancers')
  return all.filter(({ Type: type }) => type === 'network').length
}

export const countTargetGroups = async (client: ElasticLoadBalancingV2Client): Promise<number> =>
  (await allPages(paginateDescribeTargetGroups({ client }, {}), 'TargetGroups')).length

export const countVpcs = async (client: EC2Client): Promise<number> =>
  (await allPages(paginateDescribeVpcs({ client }, PAGE), 'Vpcs')).length

export const countGateways = async (client: EC2Client): Promise<number> =>
  (await allPages(paginateDescribeInternetGateways({ client }, PAGE), 'InternetGateways')).length

export const countSecurityGroups = async (client: EC2Client): Promise<number> =>
  (await allPages(paginateDescribeSecurityGroups({ client }, PAGE), 'SecurityGroups')).length

/** Counts the interface endpoints of a VPC, or the gateway endpoints of the region if no VPC is given. */
export async function countEndpoints(client: EC2Client, vpcId: string | undefined): Promise<number> {
  const Filters = [
    { Name: 'vpc-endpoint-type', Values: [vpcId ? 'Interface' : 'Gateway'] },
    ...(vpcId ? [{ Name: 'vpc-id', Values: [vpcId] }] : []),
  ]
  return (await allPages(paginateDescribeVpcEndpoints({ client }, { Filters, ...PAGE }), 'VpcEndpoints'))
    .length
}

export async function countInterfaces(client: EC2Client, zones: readonly string[]): Promise<number> {
  const Filters = [{ Name: 'availability-zone', Values: [...zones] }]
  const pages = paginateDescribeNetworkInterfaces({ client }, { Filters, ...PAGE })
  return (await allPages(pages, 'NetworkInterfaces')).length
}

/** Total size of all gp3 volumes in GiB. */
export async function sizeOfGp3(client: EC2Client): Promise<number> {
  const Filters = [{ Name: 'volume-type', Values: ['gp3'] }]
  const all = await allPages(paginateDescribeVolumes({ client }, { Filters, MaxResults: 500 }), 'Volumes')
  return all.reduce((sum, { Size: gib = 0 }) => sum + gib, 0)
}

interface QuotaUsage {
  readonly value: number
  readonly used: number
}

/** Reads the quotas from IAM itself, since Service Quotas only has IAM's quotas in one region per partition. */
export async function iamQuotas(iam: IAMClient): Promise<{ roles: QuotaUsage; profiles: QuotaUsage }> {
  const { SummaryMap: map = {} } = await iam.send(new GetAccountSummaryCommand({}))
  const of = (value: number | undefined, used: number | undefined): QuotaUsage => {
    if (value === undefined || used === undefined)
      throw new Error('IAM returned no quotas for roles and instance profiles')
    return { value, used }
  }
  return {
    roles: of(map.RolesQuota, map.Roles),
    profiles: of(map.InstanceProfilesQuota, map.InstanceProfiles),
  }
}

/** The account's quota, or AWS's default if Service Quotas has no value for the account. */
export async function readQuota(
  client: ServiceQuotasClient,
  { serviceCode, code }: QuotaName,
): Promise<number> {
  const which = { ServiceCode: serviceCode, QuotaCode: code }
  const granted = await ignoreErrors(['NoSuchResource'], client.send(new GetServiceQuotaCommand(which)))
  const { Quota: quota } = granted ?? (await client.send(new GetAWSDefaultServiceQuotaCommand(which)))
  if (quota?.Value === undefined) throw new Error(`Service Quotas has no value for ${serviceCode}/${code}`)
  return quota.Value
}
