import {
  DeleteInternetGatewayCommand,
  DeleteRouteTableCommand,
  DeleteSubnetCommand,
  DeleteVpcCommand,
  DeleteVpcEndpointsCommand,
  DescribeVpcEndpointsCommand,
  DetachInternetGatewayCommand,
  type EC2Client,
  paginateDescribeInternetGateways,
  paginateDescribeRouteTables,
  paginateDescribeSubnets,
  paginateDescribeVpcEndpoints,
  paginateDescribeVpcs,
  type VpcEndpoint,
} from '@aws-sdk/client-ec2'
import { isDeleted } from './errors.ts'
import { type Leftover, leftoverOf, type Search, withOurTag } from './leftover.ts'
import { allPages } from './pages.ts'
import { ofCluster, toFilters } from './tag-list.ts'

/** Only finds resources with our tag. Kubernetes creates no networks, so one with only its tag belongs to the user. */
const ours = (search: Search) => ({ Filters: [withOurTag(search)] })

export async function findVpcs(client: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeVpcs({ client }, ours(search)), 'Vpcs')
  return found.map(({ VpcId, Tags }) => leftoverOf(VpcId, Tags))
}

export async function findSubnets(client: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeSubnets({ client }, ours(search)), 'Subnets')
  return found.map(({ SubnetId, Tags }) => leftoverOf(SubnetId, Tags))
}

export async function findRouteTables(client: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeRouteTables({ client }, ours(search)), 'RouteTables')
  return found.map(({ RouteTableId, Tags }) => leftoverOf(RouteTableId, Tags))
}

export async function findGateways(client: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeInternetGateways({ client }, ours(search)), 'InternetGateways')
  return found.map(({ InternetGatewayId, Tags }) => leftoverOf(InternetGatewayId, Tags))
}

/** Includes endpoints that are being deleted, since they still use their security group. */
export async function findEndpoints(client: EC2Client, search: Search): Promise<Leftover[]> {
  const found = await allPages(paginateDescribeVpcEndpoints({ client }, ours(search)), 'VpcEndpoints')
  return found.map(({ VpcEndpointId, Tags }) => leftoverOf(VpcEndpointId, Tags))
}

/** The interface endpoints of a cluster. AWS charges per interface, from the creation time in milliseconds since the epoch. */
export async function endpointInterfaces(
  client: EC2Client,
  cluster: string,
): Promise<{ readonly createdAt: number; readonly interfaces: number }[]> {
  const pages = paginateDescribeVpcEndpoints({ client }, { Filters: [ofCluster(cluster)] })
  return (await allPages(pages, 'VpcEndpoints'))
    .filter(({ VpcEndpointType }) => VpcEndpointType === 'Interface')
    .map(({ CreationTimestamp, SubnetIds = [] }) => ({
      createdAt: CreationTimestamp?.getTime() ?? Number.NaN,
      interfaces: SubnetIds.length,
    }))
    .filter(({ createdAt }) => !Number.isNaN(createdAt))
}

const tryDelete = (notFound: string, deletion: Promise<unknown>) =>
  isDeleted(deletion, { notFound, inUse: ['DependencyViolation'] })

export const deleteSubnet = (ec2: EC2Client, SubnetId: string) =>
  tryDelete('InvalidSubnetID.NotFound', ec2.send(new DeleteSubnetCommand({ SubnetId })))

export const deleteRouteTable = (ec2: EC2Client, RouteTableId: string) =>
  tryDelete('InvalidRouteTableID.NotFound', ec2.send(new DeleteRouteTableCommand({ RouteTableId })))

export const deleteVpc = (ec2: EC2Client, VpcId: string) =>
  tryDelete('InvalidVpcID.NotFound', ec2.send(new DeleteVpcCommand({ VpcId })))

/** Detaches the gateway first, which fails while the VPC has public addresses in use. */
export async function deleteGateway(ec2: EC2Client, id: string): Promise<boolean> {
  const vpcId = await attachedTo(ec2, id)
  if (vpcId !== undefined && !(await detach(ec2, id, vpcId))) return false
  const deleted = ec2.send(new DeleteInternetGatewayCommand({ InternetGatewayId: id }))
  return tryDelete('InvalidInternetGatewayID.NotFound', deleted)
}

async function attachedTo(client: EC2Client, id: string): Promise<string | undefined> {
  const Filters = toFilters({ 'internet-gateway-id': id })
  for await (const page of paginateDescribeInternetGateways({ client }, { Filters }))
    for (const { Attachments } of page.InternetGateways ?? []) return Attachments?.[0]?.VpcId
  return undefined
}

const detach = (ec2: EC2Client, InternetGatewayId: string, VpcId: string) =>
  tryDelete('Gateway.NotAttached', ec2.send(new DetachInternetGatewayCommand({ InternetGatewayId, VpcId })))

/**
 * Starts the deletion of endpoints, which takes minutes. Those that are already being deleted are skipped.
 * @returns ids of the endpoints that still exist
 * @throws Error with the endpoints that EC2 refuses to delete
 */
export async function deleteEndpoints(ec2: EC2Client, ids: readonly string[]): Promise<string[]> {
  const Filters = toFilters({ 'vpc-endpoint-id': ids })
  const { VpcEndpoints = [] } = await ec2.send(new DescribeVpcEndpointsCommand({ Filters }))
  const existing = VpcEndpoints.filter(({ State }) => !/^delet/i.test(State ?? ''))
  if (existing.length) await deleteAll(ec2, idsOf(existing))
  return idsOf(VpcEndpoints)
}

const idsOf = (endpoints: readonly VpcEndpoint[]) =>
  endpoints.flatMap(({ VpcEndpointId }) => VpcEndpointId ?? [])

async function deleteAll(ec2: EC2Client, VpcEndpointIds: string[]): Promise<void> {
  const { Unsuccessful = [] } = await ec2.send(new DeleteVpcEndpointsCommand({ VpcEndpointIds }))
  const refused = Unsuccessful.filter(({ Error: error }) => !error?.Code?.endsWith('.NotFound'))
  if (refused.length)
    throw new Error(
      refused.map(({ ResourceId, Error: error }) => `${ResourceId}: ${error?.Message}`).join('; '),
    )
}
