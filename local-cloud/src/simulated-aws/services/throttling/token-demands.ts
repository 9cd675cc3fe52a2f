import type { Call } from '../../wire/service.ts'
import type { TokenBucket } from '../../world/token-bucket.ts'

/** Tokens that a call takes from one of the account's buckets in its region. */
export interface TokenDemand {
  /** Name of the bucket, such as `ec2:RunInstances`. */
  name: string
  bucket: TokenBucket
  tokens: number
  /** Set for tokens for resources, which a failed call gets back. */
  ofResources?: true
}

type Input = Readonly<Record<string, unknown>>
type ApiCall = Pick<Call, 'service' | 'operation'>

const bucket = (capacity: number, refill: number): TokenBucket => ({ capacity, refill })

export const isRead = (operation: string) => /^(Describe|Get|List)/.test(operation)

/**
 * The tokens that a call takes, from AWS's published tables: "Request throttling for the Amazon EC2 API" (each operation has a
 * bucket, and some one more for the resources that they touch) and "Request throttling for the Elastic Load Balancing API"
 * (for each version of it one for the account and one for each category), and "Managing Parameter Store throughput". For the
 * rest of Systems Manager, IAM and STS no figures are published, so they are not throttled.
 */
export function tokenDemands(call: ApiCall, input: Input): TokenDemand[] {
  const { service, operation } = call
  if (service === 'ec2') return [ofRequest(operation, input), ...ofResources(operation, input)]
  if (service === 'elb' || service === 'elbv2') return ofBalancing(service, operation)
  return ofParameters(operation)
}

/** Calls a second, at the default throughput. The three reads share theirs. */
const PARAMETER_RATES: Readonly<Record<string, number>> = {
  GetParameter: 40,
  DescribeParameters: 10,
  PutParameter: 3,
  DeleteParameter: 3,
  DeleteParameters: 3,
}

/** AWS publishes no burst, so a bucket holds the calls of one second. */
function ofParameters(operation: string): TokenDemand[] {
  const name = operation.replace(/^GetParameters(ByPath)?$/, 'GetParameter')
  const rate = PARAMETER_RATES[name]
  return rate ? [{ name: `ssm:${name}`, bucket: bucket(rate, rate), tokens: 1 }] : []
}

const EC2_READ = bucket(100, 20)
const EC2_WRITE = bucket(50, 5)
const UNFILTERED = bucket(50, 10)
const OWN: Readonly<Record<string, TokenBucket>> = {
  CreateTags: bucket(100, 10),
  CreateVolume: bucket(100, 5),
  CreateVpcEndpoint: bucket(4, 0.3),
  CreateNatGateway: bucket(10, 1),
  DeleteNatGateway: bucket(10, 1),
  DeleteTags: bucket(100, 10),
  DeleteVolume: bucket(100, 5),
  DeleteVpcEndpoints: bucket(4, 0.3),
  RunInstances: bucket(5, 2),
  StartInstances: bucket(5, 2),
  TerminateInstances: bucket(100, 5),
}
/** Unfiltered and unpaginated calls use a smaller bucket. */
const COSTLY_READS = [
  'DescribeInstances',
  'DescribeInstanceStatus',
  'DescribeNetworkInterfaces',
  'DescribeSecurityGroups',
  'DescribeSnapshots',
  'DescribeVolumes',
]

function ofRequest(operation: string, { Filters: filters, MaxResults: page }: Input): TokenDemand {
  const name = `ec2:${operation}`
  if (COSTLY_READS.includes(operation) && filters === undefined && page === undefined)
    return { name: `${name} without filter`, bucket: UNFILTERED, tokens: 1 }
  return { name, bucket: OWN[operation] ?? (isRead(operation) ? EC2_READ : EC2_WRITE), tokens: 1 }
}

const RESOURCES: Readonly<Record<string, TokenBucket>> = {
  RunInstances: bucket(1000, 2),
  StartInstances: bucket(1000, 2),
  StopInstances: bucket(1000, 20),
  TerminateInstances: bucket(1000, 20),
}

function ofResources(operation: string, input: Input): TokenDemand[] {
  const resources = RESOURCES[operation]
  if (!resources) return []
  const { MaxCount: most = 1, InstanceIds: ids } = input
  const tokens = Array.isArray(ids) ? ids.length : Number(most)
  return [{ name: `ec2:${operation} by instance`, bucket: resources, tokens, ofResources: true }]
}

function ofBalancing(service: string, operation: string): TokenDemand[] {
  const category = (name: string, capacity: number, refill: number): TokenDemand[] => [
    { name: service, bucket: bucket(40, 10), tokens: 1 },
    { name: `${service} ${name}`, bucket: bucket(capacity, refill), tokens: 1 },
  ]
  if (operation === 'CreateLoadBalancer') return category('resource-intensive', 10, 0.2)
  if (/^(Register|Deregister)Targets$/.test(operation)) return category('registration', 20, 4)
  return isRead(operation) ? category('non-mutating', 40, 10) : category('mutating', 20, 3)
}
