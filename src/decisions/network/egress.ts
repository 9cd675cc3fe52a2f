import { contains } from '../values/cidr.ts'
import { isAwsHost } from '../values/partitions.ts'
import type { Subnet } from './network-faults.ts'

/** A route table, with its default route. */
export interface RouteTable {
  readonly id: string
  readonly main: boolean
  readonly subnetIds: readonly string[]
  /** Target of the default route (igw-…, nat-…, tgw-…); undefined if there is none, or if its target was deleted. */
  readonly egress: string | undefined
  /** The target of a route to other networks of the company (tgw-…, pcx-…), which matters if there is no default route. */
  readonly company?: string
}

/** A gateway endpoint, which adds routes to a service to its route tables. */
export interface GatewayEndpoint {
  /** `com.amazonaws.eu-west-1.s3` */
  readonly service: string
  readonly tableIds: readonly string[]
}

/** An interface endpoint for an AWS service. */
export interface Endpoint {
  readonly id: string
  /** `com.amazonaws.eu-west-1.ssm` */
  readonly service: string
  readonly available: boolean
  /** Whether it has the service's own DNS name, which the agent uses. */
  readonly privateDns: boolean
  /** Ranges that its security groups allow on 443. */
  readonly allowedRanges: readonly string[]
  /** The cluster that it belongs to, and is deleted with. */
  readonly cluster?: string
}

/**
 * The services that the SSM agent needs since version 3.3.40, which all supported images have. Older versions also need
 * `ec2messages`, which regions since 2024 don't have (Systems Manager user guide, "Reference: ec2messages, ssmmessages, and other API operations").
 */
export const AGENT_SERVICES = ['ssm', 'ssmmessages'] as const

/** Subnets from which AWS's services can't be reached, and why. */
export interface Isolation {
  /** Subnets without internet access. */
  readonly subnets: readonly Subnet[]
  /** Isolated subnets that have a route to an internet gateway: their machines only lack a public address. */
  readonly withoutAddress: readonly Subnet[]
  /** Short names of the services for which an endpoint is missing. */
  readonly missing: readonly string[]
  /** Problems that a new endpoint would not fix, one per line, with the input or resource to change. */
  readonly faults: readonly string[]
  /** Gateways to other networks, if all of these subnets have one: endpoints there may serve them, which this VPC doesn't show. */
  readonly through: readonly string[]
}

/** Finds the subnets from which machines can't reach AWS's services, from the VPC's route tables and endpoints. */
export function isolationOf(
  cluster: string,
  subnets: readonly Subnet[],
  tables: readonly RouteTable[],
  endpoints: readonly Endpoint[],
): Isolation {
  const named = subnets.map((subnet) => ({ subnet, egress: tableOf(subnet, tables)?.egress }))
  const withoutAddress = named.flatMap(({ subnet, egress }) =>
    egress?.startsWith('igw-') && !subnet.publicAddresses ? [subnet] : [],
  )
  const withoutRoute = named.flatMap(({ subnet, egress }) => (egress === undefined ? [subnet] : []))
  const isolated = [...withoutAddress, ...withoutRoute]
  if (!isolated.length) return { subnets: [], withoutAddress, missing: [], faults: [], through: [] }
  const usable = (service: string) =>
    endpoints.filter((one) => one.privateDns && one.service.endsWith(`.${service}`))
  const missing = AGENT_SERVICES.filter((service) => !usable(service).length)
  const others = isolated.flatMap((subnet) => tableOf(subnet, tables)?.company ?? [])
  return {
    subnets: isolated,
    withoutAddress,
    through: others.length === isolated.length ? [...new Set(others)] : [],
    missing,
    faults: AGENT_SERVICES.flatMap((one) => faultsOf(usable(one), isolated, cluster)),
  }
}

/** Why an internet-facing load balancer can't work in these subnets; undefined if it can. */
export function unreachableBalancer(
  subnets: readonly Subnet[],
  tables: readonly RouteTable[],
): string | undefined {
  const privateSubnets = subnets.filter((subnet) => !tableOf(subnet, tables)?.egress?.startsWith('igw-'))
  if (!privateSubnets.length) return undefined
  return `load-balancer: internet-facing needs subnets with a route to an internet gateway, and ${privateSubnets.map(({ id }) => id).join(', ')} have none`
}

/** Whether artifacts come from an S3 bucket or access point: `https://bucket.s3.eu-west-1.amazonaws.com`. */
export function isInS3(artifactUrl: string): boolean {
  const { hostname } = new URL(artifactUrl)
  return /^(.*\.)?s3[.-]/.test(hostname) && isAwsHost(hostname)
}

/** The route tables of isolated subnets that have no gateway endpoint for S3. */
export function tablesWithoutS3(
  isolated: readonly Subnet[],
  tables: readonly RouteTable[],
  gateways: readonly GatewayEndpoint[],
): string[] {
  const leading = gateways
    .filter(({ service }) => service.endsWith('.s3'))
    .flatMap(({ tableIds }) => tableIds)
  const own = isolated.flatMap((subnet) => tableOf(subnet, tables)?.id ?? [])
  return [...new Set(own)].filter((id) => !leading.includes(id))
}

/** Why isolated machines can't download RKE2; undefined if they may have another source. */
export function unreachableArtifacts(
  { subnets }: Isolation,
  { artifactUrl, image }: { artifactUrl: string; image: string },
): string | undefined {
  // The user's own image may already contain RKE2's files.
  if (!subnets.length || image.startsWith('ami-') || new URL(artifactUrl).hostname !== 'github.com')
    return undefined
  return `artifact-url: machines in ${subnets.map(({ id }) => id).join(', ')} have no internet access, so they can’t download RKE2 from github.com: use a mirror that they can reach`
}

/** The route table of a subnet: its own, or the main one of the VPC. */
export const tableOf = ({ id }: Subnet, tables: readonly RouteTable[]) =>
  tables.find(({ subnetIds }) => subnetIds.includes(id)) ?? tables.find(({ main }) => main)

function faultsOf(usable: readonly Endpoint[], isolated: readonly Subnet[], cluster: string): string[] {
  return usable.flatMap(({ id, service, available, allowedRanges, cluster: owner }) => {
    if (owner === cluster) return []
    if (owner)
      return [
        `subnet-ids: ${id} (${service}) belongs to the cluster ${owner} and will be deleted with it: create permanent endpoints, or add a route to a NAT gateway`,
      ]
    if (!available) return [`subnet-ids: ${id} (${service}) is not available`]
    const blocked = isolated.filter(({ cidr }) => !allowedRanges.some((range) => contains(range, cidr)))
    if (!blocked.length) return []
    return [
      `subnet-ids: the security groups of ${id} (${service}) don’t allow ${blocked.map((one) => `${one.id} (${one.cidr})`).join(', ')}: open TCP 443 for these ranges`,
    ]
  })
}

/** The error message for isolated subnets. */
export const describeIsolation = ({ subnets, missing }: Isolation, vpcId: string): string =>
  `subnet-ids: machines in ${subnets.map(({ id }) => id).join(', ')} can’t reach Systems Manager: they have no NAT gateway and no public address, and ${vpcId} has no VPC endpoint with private DNS for ${missing.join(', ')}`
