import {
  DescribeRouteTablesCommand,
  DescribeVpcAttributeCommand,
  DescribeVpcEndpointsCommand,
  type EC2Client,
  type RouteTable as Ec2RouteTable,
  type IpPermission,
  type VpcEndpoint,
} from '@aws-sdk/client-ec2'
import type { Endpoint, GatewayEndpoint, RouteTable } from '../../decisions/network/egress.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { fetchIngressRules } from './ingress-rules.ts'
import { tagsOf, toFilters } from './tag-list.ts'

/** All route tables of a VPC. */
export async function routeTablesOf(ec2: EC2Client, vpcId: string): Promise<RouteTable[]> {
  const Filters = toFilters({ 'vpc-id': vpcId })
  const { RouteTables = [] } = await ec2.send(new DescribeRouteTablesCommand({ Filters }))
  return RouteTables.map(({ Associations = [], RouteTableId: id = '', ...table }) => ({
    id,
    main: Associations.some(({ Main }) => Main === true),
    subnetIds: Associations.flatMap(({ SubnetId }) => SubnetId ?? []),
    ...companyOf(table),
    egress: egressOf(table),
  }))
}

function egressOf({ Routes = [] }: Ec2RouteTable): string | undefined {
  const route = Routes.find((one) => one.DestinationCidrBlock === '0.0.0.0/0' && one.State === 'active')
  return (
    route?.GatewayId ??
    route?.NatGatewayId ??
    route?.TransitGatewayId ??
    route?.NetworkInterfaceId ??
    route?.VpcPeeringConnectionId ??
    route?.CoreNetworkArn
  )
}

function companyOf({ Routes = [] }: Ec2RouteTable): { company?: string } {
  const targets = Routes.filter(({ State }) => State === 'active').flatMap(
    (route) => route.TransitGatewayId ?? route.VpcPeeringConnectionId ?? route.CoreNetworkArn ?? [],
  )
  return targets[0] ? { company: targets[0] } : {}
}

/** The gateway endpoints of a VPC, except those that are being deleted. */
export async function findGatewayEndpoints(ec2: EC2Client, vpcId: string): Promise<GatewayEndpoint[]> {
  const existing = await endpointsOf(ec2, vpcId, 'Gateway')
  return existing.map(({ ServiceName: service = '', RouteTableIds: tableIds = [] }) => ({
    service,
    tableIds,
  }))
}

async function endpointsOf(
  ec2: EC2Client,
  vpcId: string,
  kind: 'Gateway' | 'Interface',
): Promise<VpcEndpoint[]> {
  const Filters = toFilters({ 'vpc-id': vpcId, 'vpc-endpoint-type': kind })
  const { VpcEndpoints = [] } = await ec2.send(new DescribeVpcEndpointsCommand({ Filters }))
  return VpcEndpoints.filter(({ State }) => !/^delet/i.test(State ?? ''))
}

/** The interface endpoints of a VPC, except those that are being deleted. */
export async function interfaceEndpointsOf(ec2: EC2Client, vpcId: string): Promise<Endpoint[]> {
  const existing = await endpointsOf(ec2, vpcId, 'Interface')
  const groupIds = existing.flatMap(({ Groups = [] }) => Groups.flatMap(({ GroupId }) => GroupId ?? []))
  const rules = await fetchIngressRules(ec2, groupIds)
  return existing.map((one) => toEndpoint(one, rules))
}

const toEndpoint = (
  endpoint: VpcEndpoint,
  rules: ReadonlyMap<string, readonly IpPermission[]>,
): Endpoint => ({
  ...ownerOf(endpoint),
  id: endpoint.VpcEndpointId ?? '',
  service: endpoint.ServiceName ?? '',
  available: /^(available|pending)$/i.test(endpoint.State ?? ''),
  privateDns: endpoint.PrivateDnsEnabled ?? false,
  allowedRanges: (endpoint.Groups ?? []).flatMap(({ GroupId = '' }) =>
    (rules.get(GroupId) ?? []).filter(coversHttps).flatMap(rangesOf),
  ),
})

function ownerOf({ Tags }: VpcEndpoint): { cluster?: string } {
  const cluster = tagsOf(Tags)[tagKeys.cluster]
  return cluster ? { cluster } : {}
}

const HTTPS = 443

const coversHttps = ({ IpProtocol, FromPort = 0, ToPort = 65_535 }: IpPermission) =>
  IpProtocol === '-1' || (IpProtocol === 'tcp' && FromPort <= HTTPS && HTTPS <= ToPort)

/** Prefix lists are not resolved, and count as all addresses. Rules for other groups don't count: a new cluster is not in them. */
const rangesOf = ({ IpRanges = [], PrefixListIds = [] }: IpPermission): string[] => [
  ...IpRanges.flatMap(({ CidrIp }) => CidrIp ?? []),
  ...(PrefixListIds.length ? ['0.0.0.0/0'] : []),
]

/** Whether endpoints in this VPC can have private DNS. */
export async function allowsPrivateDns(ec2: EC2Client, VpcId: string): Promise<boolean> {
  const [{ EnableDnsSupport: support }, { EnableDnsHostnames: hostnames }] = await Promise.all([
    ec2.send(new DescribeVpcAttributeCommand({ VpcId, Attribute: 'enableDnsSupport' })),
    ec2.send(new DescribeVpcAttributeCommand({ VpcId, Attribute: 'enableDnsHostnames' })),
  ])
  return Boolean(support?.Value && hostnames?.Value)
}
