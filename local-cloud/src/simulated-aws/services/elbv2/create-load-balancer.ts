import { isDeepStrictEqual } from 'node:util'
import type { CreateLoadBalancerInput } from '@aws-sdk/client-elastic-load-balancing-v2'
import { AwsFault } from '../../wire/service.ts'
import { shortHash } from '../../world/ids.ts'
import { BALANCER_ATTRIBUTES, type ClassicBalancer, type LoadBalancer } from '../../world/load-balancer.ts'
import type { Subnet } from '../../world/network.ts'
import type { World } from '../../world/world.ts'
import { delay, inBackground } from '../background.ts'
import type { Cloud } from '../cloud.ts'
import { checkMayBalance } from '../new-account.ts'
import { enforceQuota } from '../quotas/quota-table.ts'
import { attach, checkFreeAddresses, subnetsFor } from './balancer-network.ts'
import { checkName, checkSecurityGroups, elbArn, resourceId } from './find.ts'
import { balancerView } from './load-balancers.ts'
import { tagResource } from './tags.ts'

/** "Typically two to three minutes" (AWS documentation). */
const PROVISIONING_SECONDS = 150

/** Idempotent for the same settings. @throws AwsFault DuplicateLoadBalancerName */
export async function createLoadBalancer(cloud: Cloud, input: CreateLoadBalancerInput) {
  const { world } = cloud
  const name = input.Name ?? ''
  checkName(name, 'Load balancer')
  if (name.startsWith('internal-'))
    throw new AwsFault('ValidationError', `Load balancer name '${name}' cannot begin with 'internal-'`)
  if (input.Type !== 'network')
    throw new AwsFault('InvalidConfigurationRequest', 'the local cloud supports only network load balancers')
  const subnets = subnetsFor(world, input).map((subnet) => ({
    ...subnet,
    chosen: input.SubnetMappings?.find(({ SubnetId }) => SubnetId === subnet.id)?.PrivateIPv4Address,
  }))
  const groupIds = input.SecurityGroups ?? []
  checkSecurityGroups(world, groupIds)
  const wanted = {
    scheme: input.Scheme ?? 'internet-facing',
    groupIds,
    subnetIds: subnets.map(({ id }) => id),
  }
  checkMayBalance(world)
  const existing = sameNamed(world.loadBalancers.values(), name, wanted)
  const balancer = existing ?? build(world, name, wanted, subnets)
  if (!existing) {
    tagResource(world, balancer.arn, input.Tags)
    await cloud.syncNetwork()
    inBackground(cloud, () => activate(cloud, balancer.arn))
  }
  return { LoadBalancers: [balancerView(world, balancer)] }
}

interface Wanted {
  scheme: LoadBalancer['scheme']
  groupIds: readonly string[]
  subnetIds: readonly string[]
}

/** @throws AwsFault DuplicateLoadBalancerName */
export function sameNamed<Balancer extends LoadBalancer | ClassicBalancer>(
  all: Iterable<Balancer>,
  name: string,
  wanted: Wanted,
): Balancer | undefined {
  const existing = [...all].find((one) => one.name === name)
  if (!existing) return undefined
  const is: Wanted = { ...existing, subnetIds: existing.nodes.map(({ subnetId }) => subnetId) }
  if (isDeepStrictEqual(comparable(is), comparable(wanted))) return existing
  throw new AwsFault(
    'DuplicateLoadBalancerName',
    `A load balancer with the same name '${name}' exists, but with different settings`,
  )
}

/** Settings for comparison, ignoring the order of groups and subnets. */
const comparable = ({ scheme, groupIds, subnetIds }: Wanted) => [
  scheme,
  new Set(groupIds),
  new Set(subnetIds),
]

/** @throws AwsFault InvalidSubnet, TooManyLoadBalancers */
function build(world: World, name: string, wanted: Wanted, subnets: readonly Subnet[]): LoadBalancer {
  checkFreeAddresses(world, subnets)
  enforceQuota(world, 'L-69A177A2', world.loadBalancers.size + 1)
  const id = resourceId(world, name)
  const arn = elbArn(world, `loadbalancer/net/${name}/${id}`)
  const balancer: LoadBalancer = {
    arn,
    name,
    dnsName: `${name}-${shortHash(arn, 16)}.elb.${world.region}.amazonaws.com`,
    scheme: wanted.scheme,
    groupIds: wanted.groupIds,
    nodes: subnets.map((subnet) => attach(world, subnet, arn, `ELB net/${name}/${id}`, wanted.groupIds)),
    state: 'provisioning',
    createdAt: world.clock.now(),
    attributes: BALANCER_ATTRIBUTES,
  }
  world.loadBalancers.set(arn, balancer)
  return balancer
}

async function activate(cloud: Cloud, arn: string): Promise<void> {
  const { world } = cloud
  await delay(world, PROVISIONING_SECONDS)
  const balancer = world.loadBalancers.get(arn)
  if (!balancer) return
  world.loadBalancers.set(arn, { ...balancer, state: 'active' })
  await cloud.syncNetwork()
}
