import type { CreateVpcEndpointRequest, TagSpecification } from '@aws-sdk/client-ec2'
import type { World } from '../../world/world.ts'
import { anyResource, type Demand, type Rule, type Rules, requestTags } from './demand.ts'
import { existingResource, newResource, tagging } from './ec2-demands.ts'

const DESCRIBING =
  'DescribeAvailabilityZones DescribeInternetGateways DescribeRouteTables DescribeSubnets DescribeVpcEndpointServices DescribeVpcEndpoints DescribeVpcs'

interface CreateInput {
  TagSpecifications?: TagSpecification[]
}

/** Permissions for creating a resource, with its tags. */
const newResources = (
  world: World,
  operation: string,
  type: string,
  { TagSpecifications }: CreateInput,
): Demand[] => [
  newResource(world, type, requestTags(TagSpecifications?.[0]?.Tags)),
  ...tagging(world, operation, TagSpecifications),
]

/** Permissions on all existing resources of a call, given by these input members. */
const existingResources =
  (...members: string[]): Rule =>
  (world, input: Record<string, string | undefined>) =>
    members.map((member) => existingResource(world, input[member] ?? ''))

function createEndpoint(world: World, input: CreateVpcEndpointRequest & CreateInput): Demand[] {
  const { VpcId, RouteTableIds: tables = [], SecurityGroupIds: groups = [], SubnetIds: subnets = [] } = input
  return [
    ...newResources(world, 'CreateVpcEndpoint', 'vpc-endpoint', input),
    ...[VpcId ?? '', ...tables, ...groups, ...subnets].map((id) => existingResource(world, id)),
    ...associateHostedZone(input),
  ]
}

/** Private DNS names are in a hosted zone of AWS, which the caller must be allowed to associate with the VPC. */
const associateHostedZone = ({ VpcEndpointType, PrivateDnsEnabled }: CreateVpcEndpointRequest): Demand[] =>
  VpcEndpointType === 'Interface' && PrivateDnsEnabled
    ? [{ action: 'route53:AssociateVPCWithHostedZone', resource: 'arn:aws:route53:::hostedzone/*', keys: {} }]
    : []

/** Rules for EC2's network operations. */
export const networkRules: Rules = {
  ...anyResource(DESCRIBING),
  CreateVpc: (world, input: CreateInput) => newResources(world, 'CreateVpc', 'vpc', input),
  DescribeVpcAttribute: existingResources('VpcId'),
  ModifyVpcAttribute: existingResources('VpcId'),
  DeleteVpc: existingResources('VpcId'),
  CreateSubnet: (world, input: CreateInput & { VpcId?: string }) => [
    ...newResources(world, 'CreateSubnet', 'subnet', input),
    existingResource(world, input.VpcId ?? ''),
  ],
  ModifySubnetAttribute: existingResources('SubnetId'),
  DeleteSubnet: existingResources('SubnetId'),
  CreateInternetGateway: (world, input: CreateInput) =>
    newResources(world, 'CreateInternetGateway', 'internet-gateway', input),
  AttachInternetGateway: existingResources('InternetGatewayId', 'VpcId'),
  DetachInternetGateway: existingResources('InternetGatewayId', 'VpcId'),
  DeleteInternetGateway: existingResources('InternetGatewayId'),
  CreateRouteTable: (world, input: CreateInput & { VpcId?: string }) => [
    ...newResources(world, 'CreateRouteTable', 'route-table', input),
    existingResource(world, input.VpcId ?? ''),
  ],
  CreateRoute: existingResources('RouteTableId'),
  AssociateRouteTable: existingResources('RouteTableId', 'SubnetId'),
  DeleteRouteTable: existingResources('RouteTableId'),
  CreateVpcEndpoint: createEndpoint,
  DeleteVpcEndpoints: (world, { VpcEndpointIds: ids = [] }: { VpcEndpointIds?: string[] }) =>
    ids.map((id) => existingResource(world, id)),
}
