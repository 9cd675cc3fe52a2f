import {
  CreateVpcEndpointCommand,
  type CreateVpcEndpointCommandInput,
  DescribeVpcEndpointServicesCommand,
  DescribeVpcEndpointsCommand,
  type EC2Client,
} from '@aws-sdk/client-ec2'
import type { Tags } from '../../decisions/state/tags.ts'
import { UserError } from '../../runtime/errors.ts'
import { clientTokenOf } from './client-token.ts'
import { ofCluster, tagSpecifications } from './tag-list.ts'

export interface EndpointService {
  readonly name: string
  /** Where it has interface endpoints; undefined if EC2 does not say. */
  readonly zones: readonly string[] | undefined
}

/**
 * Endpoint services with their full names: `ssm` → `com.amazonaws.eu-west-1.ssm`. They are looked up, since some have another prefix in China.
 * @throws UserError if the region has no endpoints for one of them
 */
export async function endpointServices(
  ec2: EC2Client,
  region: string,
  services: readonly string[],
): Promise<EndpointService[]> {
  const { ServiceNames: names = [], ServiceDetails: details = [] } = await ec2.send(
    new DescribeVpcEndpointServicesCommand({}),
  )
  return services.map((short) => {
    // With the region, since other names may have the same end.
    const name = names.find((one) => one.endsWith(`.${region}.${short}`))
    if (name)
      return { name, zones: details.find(({ ServiceName }) => ServiceName === name)?.AvailabilityZones }
    throw new UserError(`create-endpoints: ${region} has no VPC endpoints for ${short}`, {
      code: 'endpoint-service-missing',
      hint: 'Add a NAT gateway for these subnets, or use public subnets.',
    })
  })
}

/** Creates an interface endpoint with the service's own DNS name. */
export async function createEndpoint(
  ec2: EC2Client,
  options: {
    service: string
    vpcId: string
    subnetIds: readonly string[]
    securityGroupId: string
    name: string
    tags: Tags
  },
): Promise<void> {
  await create(ec2, {
    VpcEndpointType: 'Interface',
    ServiceName: options.service,
    VpcId: options.vpcId,
    SubnetIds: [...options.subnetIds],
    SecurityGroupIds: [options.securityGroupId],
    PrivateDnsEnabled: true,
    TagSpecifications: tagSpecifications('vpc-endpoint', options.name, options.tags),
  })
}

/** Creates a gateway endpoint, which adds a route to the service to each route table. */
export async function createGatewayEndpoint(
  ec2: EC2Client,
  options: { service: string; vpcId: string; tableIds: readonly string[]; name: string; tags: Tags },
): Promise<void> {
  await create(ec2, {
    VpcEndpointType: 'Gateway',
    ServiceName: options.service,
    VpcId: options.vpcId,
    RouteTableIds: [...options.tableIds],
    TagSpecifications: tagSpecifications('vpc-endpoint', options.name, options.tags),
  })
}

/**
 * The SDK sets no ClientToken for this call. Without one, a retry after a lost response would fail, because the DNS name or route of the
 * first attempt already exists.
 */
async function create(ec2: EC2Client, request: CreateVpcEndpointCommandInput): Promise<void> {
  await ec2.send(new CreateVpcEndpointCommand({ ...request, ClientToken: clientTokenOf(request) }))
}

export interface OwnEndpoint {
  readonly id: string
  readonly service: string
  /** 0 for a gateway endpoint. */
  readonly interfaces: number
  /** In lower case. */
  readonly state: string
}

/** The endpoints that belong to a cluster. */
export async function findOwnEndpoints(ec2: EC2Client, cluster: string): Promise<OwnEndpoint[]> {
  const { VpcEndpoints = [] } = await ec2.send(
    new DescribeVpcEndpointsCommand({ Filters: [ofCluster(cluster)] }),
  )
  return VpcEndpoints.map(({ VpcEndpointId: id = '', ServiceName: service = '', State, SubnetIds }) => ({
    id,
    service,
    interfaces: SubnetIds?.length ?? 0,
    state: String(State ?? '').toLowerCase(),
  }))
}
