import { AwsFault, type ServiceName } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

/** A table of the world with eventual consistency. */
export interface Table {
  readonly name: TableName
  /** Input members that contain ids of this table's resources. */
  readonly members: readonly string[]
  /** Operations that create these resources, and so may name a missing one. */
  readonly createOperations: readonly string[]
  /** The service's "not found" error; undefined when no call refers to these resources. */
  readonly unknown: ((id: string) => AwsFault) | undefined
}

type TableName =
  | 'activations'
  | 'classicBalancers'
  | 'endpoints'
  | 'gateways'
  | 'instances'
  | 'interfaces'
  | 'listeners'
  | 'loadBalancers'
  | 'nodes'
  | 'parameters'
  | 'profiles'
  | 'roles'
  | 'routeTables'
  | 'securityGroups'
  | 'subnets'
  | 'tags'
  | 'targetGroups'
  | 'volumes'
  | 'vpcs'

const table = (
  name: TableName,
  members: readonly string[] = [],
  unknown?: Table['unknown'],
  createOperations: readonly string[] = [],
): Table => ({ name, members, createOperations, unknown })

const fault = (code: string, words: (id: string) => string) => (id: string) => new AwsFault(code, words(id))

/** A table whose resources can be tagged, and whose ids EC2 reports as not found in its usual words. */
const ec2Table = (name: TableName, members: readonly string[], code: string, what: string) =>
  table(
    name,
    [...members, 'Resources'],
    fault(`${code}.NotFound`, (id) => `The ${what} '${id}' does not exist`),
  )

const iam = (what: string) => (id: string) =>
  new AwsFault('NoSuchEntity', `${what} ${id} cannot be found.`, { status: 404 })

export const TABLES: Readonly<Partial<Record<ServiceName, readonly Table[]>>> = {
  ec2: [
    ec2Table('instances', ['InstanceId', 'InstanceIds'], 'InvalidInstanceID', 'instance ID'),
    ec2Table('securityGroups', ['GroupId', 'GroupIds', 'SecurityGroupIds'], 'InvalidGroup', 'security group'),
    table(
      'volumes',
      ['VolumeId', 'VolumeIds', 'Resources'],
      fault('InvalidVolume.NotFound', (id) => `The volume '${id}' does not exist.`),
    ),
    ec2Table('interfaces', ['NetworkInterfaceIds'], 'InvalidNetworkInterfaceID', 'networkInterface ID'),
    ec2Table('vpcs', ['VpcId', 'VpcIds'], 'InvalidVpcID', 'vpc ID'),
    ec2Table('subnets', ['SubnetId', 'SubnetIds'], 'InvalidSubnetID', 'subnet ID'),
    ec2Table(
      'gateways',
      ['InternetGatewayId', 'InternetGatewayIds'],
      'InvalidInternetGatewayID',
      'internetGateway ID',
    ),
    ec2Table('routeTables', ['RouteTableId', 'RouteTableIds'], 'InvalidRouteTableID', 'routeTable ID'),
    ec2Table('endpoints', ['VpcEndpointIds'], 'InvalidVpcEndpointId', 'vpcEndpoint ID'),
    table('tags'),
  ],
  elb: [
    table(
      'classicBalancers',
      ['LoadBalancerNames'],
      fault('LoadBalancerNotFound', (name) => `There is no ACTIVE Load Balancer named '${name}'`),
    ),
    table('tags'),
  ],
  elbv2: [
    table(
      'loadBalancers',
      ['LoadBalancerArn', 'LoadBalancerArns', 'ResourceArns'],
      fault('LoadBalancerNotFound', (arn) => `Load balancer '${arn}' not found`),
    ),
    table(
      'targetGroups',
      ['TargetGroupArn', 'TargetGroupArns', 'ResourceArns'],
      fault('TargetGroupNotFound', () => 'One or more target groups not found'),
    ),
    table(
      'listeners',
      ['ListenerArn', 'ListenerArns'],
      fault('ListenerNotFound', () => 'One or more listeners not found'),
    ),
    table('tags'),
  ],
  iam: [
    table('roles', ['RoleName'], iam('The role with name'), ['CreateRole']),
    table('profiles', ['InstanceProfileName'], iam('Instance Profile'), ['CreateInstanceProfile']),
    table('tags'),
  ],
  ssm: [
    table(
      'parameters',
      ['Name'],
      fault('ParameterNotFound', () => ''),
      ['PutParameter'],
    ),
    table(
      'parameters',
      ['ResourceId'],
      fault('InvalidResourceId', () => ''),
    ),
    table(
      'activations',
      ['ActivationId'],
      fault('InvalidActivation', () => ''),
    ),
    table('nodes'),
    table('tags'),
  ],
}

export type Content = ReadonlyMap<string, unknown>

/** Records are never modified, so a shallow copy of the table is enough. */
export const contentOf = ({ network, ...world }: World, { name }: Table): Content =>
  new Map<string, unknown>({ ...world, ...network }[name])
