import type { Context } from '../../context/context.ts'
import {
  AGENT_SERVICES,
  describeIsolation,
  type Isolation,
  isInS3,
  isolationOf,
  type RouteTable,
  tablesWithoutS3,
  unreachableArtifacts,
  unreachableBalancer,
} from '../../decisions/network/egress.ts'
import { isAgentBehindProxy } from '../../decisions/network/proxy-settings.ts'
import {
  allowsPrivateDns,
  findGatewayEndpoints,
  interfaceEndpointsOf,
  routeTablesOf,
} from '../../platform/aws/egress.ts'
import { type EndpointService, endpointServices } from '../../platform/aws/endpoints.ts'
import type { Network } from '../../platform/aws/network.ts'
import { UserError } from '../../runtime/errors.ts'
import { isIsolated } from '../../settings/table/spec.ts'

/** VPC endpoints to create. */
export interface PlannedEndpoints {
  /** Full names of services that get interfaces. */
  readonly services: readonly string[]
  /** By service: the zones whose subnet gets an interface. Machines in other zones use those. */
  readonly zones: Readonly<Record<string, readonly string[]>>
  /** Full names of services that get a route in each of the tables. */
  readonly gateways: readonly string[]
  readonly tableIds: readonly string[]
}

const NO_ENDPOINTS: PlannedEndpoints = { services: [], zones: {}, gateways: [], tableIds: [] }

/**
 * The endpoints that are missing in private subnets, when `create-endpoints` is set, and those of an isolated cluster.
 * @throws UserError when machines in these subnets could not reach AWS, and no endpoint may be created or none would help
 */
export async function planEndpoints(context: Context, network: Network): Promise<PlannedEndpoints> {
  const { aws, spec } = context
  if (isIsolated(spec)) {
    const services = await endpointServices(aws.ec2, aws.region, AGENT_SERVICES)
    return { ...NO_ENDPOINTS, ...placeInterfaces(services, network.subnets) }
  }
  if (spec.createVpc) return NO_ENDPOINTS
  const tables = await routeTablesOf(aws.ec2, network.vpcId)
  const unreachable = spec.loadBalancer === 'internet-facing' && unreachableBalancer(network.subnets, tables)
  if (unreachable)
    throw refusal(unreachable, 'Set subnet-ids to public subnets, or set load-balancer: internal.')
  if (isAgentBehindProxy(spec)) return NO_ENDPOINTS
  // Only subnets without a route to the internet need endpoints.
  if (!isolationOf(spec.clusterName, network.subnets, tables, []).subnets.length)
    return withoutEndpoints(context)
  const endpoints = await interfaceEndpointsOf(aws.ec2, network.vpcId)
  const isolation = isolationOf(spec.clusterName, network.subnets, tables, endpoints)
  await validateIsolation(context, network, isolation)
  const tableIds = await planS3(context, network, { isolation, tables })
  const { missing, subnets } = isolation
  if (!spec.createEndpoints || (!missing.length && !tableIds.length)) return NO_ENDPOINTS
  const serviceNames = [...missing, ...(tableIds.length ? ['s3'] : [])]
  const found = await endpointServices(aws.ec2, aws.region, serviceNames)
  const gateways = found.slice(missing.length).map(({ name }) => name)
  return { ...placeInterfaces(found.slice(0, missing.length), subnets), gateways, tableIds }
}

function withoutEndpoints({ spec, log }: Context): PlannedEndpoints {
  if (spec.createEndpoints)
    log.info('create-endpoints: none are created, because all subnets have a route to the internet')
  return NO_ENDPOINTS
}

/** Not every service has endpoints in every zone (aws/aws-cdk, issue 4912). @throws UserError if one has none in the zones of the subnets */
function placeInterfaces(services: readonly EndpointService[], subnets: readonly { zone: string }[]) {
  const wanted = subnets.map(({ zone }) => zone)
  const placed = services.map(({ name, zones = wanted }) => {
    const shared = wanted.filter((zone) => zones.includes(zone))
    if (shared.length) return [name, shared] as const
    throw refusal(
      `${name} has no VPC endpoints in ${wanted.join(', ')}`,
      `Use another region, or a subnet in a zone that has them: ${zones.join(', ') || 'none in this region'}.`,
    )
  })
  return { services: services.map(({ name }) => name), zones: Object.fromEntries(placed) }
}

const refusal = (what: string, hint: string) =>
  new UserError(what, { code: 'network-unreachable', hint: `${hint} Nothing was changed.` })

async function validateIsolation(
  { aws, spec, log }: Context,
  { vpcId }: Network,
  isolation: Isolation,
): Promise<void> {
  const artifacts = !spec.nodeProxy && unreachableArtifacts(isolation, spec)
  if (artifacts)
    throw refusal(
      artifacts,
      publicAddressHint(isolation) ??
        'Set artifact-url to a mirror that they can reach, such as an S3 bucket, or add a route to a NAT gateway. Behind a proxy, set node-proxy.',
    )
  if (isolation.faults.length)
    throw new UserError(isolation.faults.join('\n'), {
      code: 'endpoint-unusable',
      hint: 'Nothing was changed.',
    })
  if (!isolation.missing.length) return
  if (!spec.createEndpoints && isolation.through.length) {
    log.warning(
      `${describeIsolation(isolation, vpcId)}. They may reach endpoints in another network through ${isolation.through.join(', ')}, which can’t be checked`,
    )
    return
  }
  if (!spec.createEndpoints)
    throw refusal(
      describeIsolation(isolation, vpcId),
      publicAddressHint(isolation) ??
        `Set create-endpoints: true, or create those endpoints yourself, or add a route to a NAT gateway. ${spec.nodeProxy ? 'The SSM agent can’t use a proxy that needs a login, which would have to be in the machines’ user data.' : 'Behind a proxy, set node-proxy.'}`,
    )
  if (await allowsPrivateDns(aws.ec2, vpcId)) return
  throw refusal(
    `create-endpoints: ${vpcId} does not support endpoints with private DNS`,
    `Enable it: aws ec2 modify-vpc-attribute --vpc-id ${vpcId} --enable-dns-support, and --enable-dns-hostnames.`,
  )
}

/** The simplest remedy, if all of the subnets have a route to an internet gateway. */
function publicAddressHint({ subnets, withoutAddress }: Isolation): string | undefined {
  if (withoutAddress.length < subnets.length) return undefined
  const commands = withoutAddress.map(
    ({ id }) => `aws ec2 modify-subnet-attribute --map-public-ip-on-launch --subnet-id ${id}`,
  )
  return `These subnets have an internet gateway, so let their machines get public addresses:\n${commands.join('\n')}\n`
}

/** The route tables that need a gateway endpoint to reach the S3 bucket of `artifact-url`. */
async function planS3(
  { aws, spec }: Context,
  { vpcId }: Network,
  { isolation, tables }: { isolation: Isolation; tables: readonly RouteTable[] },
): Promise<string[]> {
  if (!isInS3(spec.artifactUrl) || (spec.nodeProxy && !spec.createEndpoints)) return []
  const tableIds = tablesWithoutS3(isolation.subnets, tables, await findGatewayEndpoints(aws.ec2, vpcId))
  if (!tableIds.length || spec.createEndpoints || isolation.through.length) return tableIds
  throw refusal(
    `artifact-url: the mirror is in S3, and ${tableIds.join(', ')} of ${vpcId} has no route to S3, because there is no gateway endpoint`,
    'Set create-endpoints: true, or create a gateway endpoint for S3 with those route tables.',
  )
}
