import {
  DescribeAvailabilityZonesCommand,
  DescribeSubnetsCommand,
  DescribeVpcsCommand,
  type EC2Client,
  type Subnet as Ec2Subnet,
  type Vpc,
} from '@aws-sdk/client-ec2'
import { chooseSubnets } from '../../decisions/network/choose-subnets.ts'
import { isLocalZone, namedSubnetFaults, type Subnet } from '../../decisions/network/network-faults.ts'
import { UserError } from '../../runtime/errors.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { routeTablesOf } from './egress.ts'
import { ignoreErrors } from './errors.ts'
import { toFilters } from './tag-list.ts'

export interface Network {
  readonly vpcId: string
  readonly cidrs: readonly string[]
  /** One per zone, sorted by zone. Ids are empty if the cluster's own VPC does not exist yet. */
  readonly subnets: readonly Subnet[]
  /** A message that says which subnets were chosen, if the VPC has more. */
  readonly chosen?: string
}

type NetworkSettings = Pick<ClusterSpec, 'vpcId' | 'subnetIds' | 'servers' | 'minZones' | 'loadBalancer'>

/**
 * Finds the network for a cluster: the given VPC, or that of the given subnets, or the region's default VPC.
 * @param inUse the subnets of the cluster's machines
 * @throws UserError if it does not exist or has no subnets, or if the given subnets can't be used together
 */
export async function findNetwork(
  ec2: EC2Client,
  options: NetworkSettings,
  inUse: readonly string[],
): Promise<Network> {
  const named = options.subnetIds.length ? await namedSubnets(ec2, options.subnetIds) : []
  const vpc = await findVpc(ec2, options.vpcId ?? named[0]?.vpcId)
  const vpcId = vpc.VpcId ?? ''
  // Validate before the reduction to one subnet per zone, which could hide a wrong one.
  const faults = namedSubnetFaults(vpcId, named)
  if (faults.length)
    throw new UserError(faults.join('\n'), { code: 'subnets-invalid', hint: 'Nothing was changed.' })
  const associated = (vpc.CidrBlockAssociationSet ?? []).map((block) => block.CidrBlock ?? '')
  const cidrs = associated.length ? associated : [vpc.CidrBlock ?? '']
  if (named.length) return { vpcId, cidrs, subnets: named.toSorted((a, b) => a.zone.localeCompare(b.zone)) }
  return { vpcId, cidrs, ...(await chooseFrom(ec2, vpcId, { ...options, inUse })) }
}

/** One subnet per zone. @throws UserError if the VPC has none */
async function chooseFrom(
  ec2: EC2Client,
  vpcId: string,
  options: Parameters<typeof chooseSubnets>[2],
): Promise<Pick<Network, 'subnets' | 'chosen'>> {
  const all = await subnetsOf(ec2, vpcId)
  if (!all.length)
    throw new UserError(`vpc-id: ${vpcId} has no subnets with IPv4 addresses`, {
      code: 'vpc-without-subnets',
      hint: 'Create a subnet in each of three zones, use subnets of another VPC in subnet-ids, or set create-vpc: true.',
    })
  const { access, subnets } = chooseSubnets(all, await routeTablesOf(ec2, vpcId), options)
  if (subnets.length === all.length) return { subnets }
  const ids = subnets.map(({ id }) => id).join(', ')
  return {
    subnets,
    chosen: `${vpcId} has ${all.length} subnets: using the ${access} subnets ${ids}. Set subnet-ids to choose others.`,
  }
}

async function findVpc(ec2: EC2Client, id: string | undefined): Promise<Vpc> {
  const request = id ? { VpcIds: [id] } : { Filters: toFilters({ 'is-default': 'true' }) }
  const found = await ignoreErrors(
    ['InvalidVpcID.NotFound', 'InvalidVpcID.Malformed'],
    ec2.send(new DescribeVpcsCommand(request)),
  )
  const [vpc] = found?.Vpcs ?? []
  if (vpc) return vpc
  if (id)
    throw new UserError(`vpc-id: ${id} does not exist in this region and account`, {
      code: 'vpc-missing',
      hint: 'Also check aws-region.',
    })
  throw new UserError('vpc-id: this region has no default VPC', {
    code: 'default-vpc-missing',
    hint: `Set create-vpc: true, or subnet-ids with one subnet in each of three zones, or create a default VPC: aws ec2 create-default-vpc --region ${await ec2.config.region()}`,
  })
}

async function namedSubnets(ec2: EC2Client, ids: readonly string[]): Promise<Subnet[]> {
  // With a filter, since EC2's error for a list of ids only names the first missing one.
  const found = await subnetsBy(ec2, 'subnet-id', ids)
  const missing = ids.filter((id) => !found.some((subnet) => subnet.id === id))
  if (!missing.length) return found
  throw new UserError(`subnet-ids: ${missing.join(', ')} does not exist in this region and account`, {
    code: 'subnet-missing',
    hint: 'Run aws ec2 describe-subnets to list the subnets. Also check aws-region.',
  })
}

const subnetsOf = async (ec2: EC2Client, vpcId: string) =>
  (await subnetsBy(ec2, 'vpc-id', [vpcId])).filter(({ zone, cidr }) => cidr && !isLocalZone(zone))

async function subnetsBy(ec2: EC2Client, filter: string, values: readonly string[]): Promise<Subnet[]> {
  const { Subnets = [] } = await ec2.send(
    new DescribeSubnetsCommand({ Filters: [{ Name: filter, Values: [...values] }] }),
  )
  return Subnets.map(toSubnet)
}

/** Converts a subnet from the EC2 API. */
export const toSubnet = (subnet: Ec2Subnet): Subnet => ({
  id: subnet.SubnetId ?? '',
  vpcId: subnet.VpcId ?? '',
  zone: subnet.AvailabilityZone ?? '',
  cidr: subnet.CidrBlock ?? '',
  freeAddresses: subnet.AvailableIpAddressCount ?? 0,
  publicAddresses: subnet.MapPublicIpOnLaunch ?? false,
})

/** The Availability Zones of the region, without Local Zones and zones that need an opt-in. */
export async function findZones(ec2: EC2Client): Promise<string[]> {
  const Filters = toFilters({
    state: 'available',
    'zone-type': 'availability-zone',
    'opt-in-status': 'opt-in-not-required',
  })
  const { AvailabilityZones = [] } = await ec2.send(new DescribeAvailabilityZonesCommand({ Filters }))
  return AvailabilityZones.flatMap(({ ZoneName }) => ZoneName ?? [])
}
