import { BALANCED_PORTS, isBalanced } from '../../decisions/network/port-matrix.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import type { AwsClients } from '../aws/clients.ts'
import type { Balancer, BalancerState } from './balancer.ts'
import { findLoadBalancer, findNetworkBalancer, privateAddresses } from './network-balancer.ts'
import { releaseTarget, targetGroupsOn, targetHealth } from './target-groups.ts'

/** The network load balancer that provision-nodes creates. It has its own health checks, and needs minutes before it accepts connections. */
export async function findNlb({ elb }: AwsClients, cluster: string): Promise<Balancer | undefined> {
  const found = await findLoadBalancer(elb, names.loadBalancer(cluster))
  if (!found) return undefined
  const { name, dnsName, scheme } = found
  return {
    name,
    scheme,
    host: dnsName,
    targetGroups: found.targetGroups,
    release: async (aws, { instanceId, role }) => {
      const groups = found.targetGroups.filter((group) => role === 'server' || !isBalanced(group))
      await Promise.all(groups.map((group) => releaseTarget(aws.elb, group, instanceId)))
    },
    readState: async ({ aws }) => {
      const [addresses, ...health] = await Promise.all([
        privateAddresses(aws.ec2, found),
        ...found.targetGroups.map((group) => targetHealth(aws.elb, group)),
      ])
      const all = health.flat()
      return {
        dnsName,
        addresses,
        targets: all.filter(isBalanced),
        exposed: all.filter((target) => !isBalanced(target)),
      }
    },
  }
}

const API = 6443

/** The network load balancer that passes connections to the API of these servers, whoever created it. */
export async function findBalancerOf(
  { ec2, elb }: AwsClients,
  servers: readonly ClusterNode[],
): Promise<BalancerState | undefined> {
  const vpcId = servers.find((server) => server.vpcId)?.vpcId
  if (!vpcId) return undefined
  // Targets are instances or addresses.
  const idOf = (target: string) =>
    servers.find(({ instanceId, privateIp }) => target === instanceId || target === privateIp)?.instanceId
  const groups = await Promise.all(
    (await targetGroupsOn(elb, vpcId, BALANCED_PORTS)).map(async (group) => ({
      ...group,
      targets: (await targetHealth(elb, group)).map((one) => ({
        ...one,
        instanceId: idOf(one.instanceId) ?? one.instanceId,
      })),
    })),
  )
  const ours = groups.filter(({ targets }) => targets.some(({ instanceId }) => idOf(instanceId)))
  for (const arn of ours.flatMap(({ port, balancers }) => (port === API ? balancers : []))) {
    const balancer = await findNetworkBalancer(elb, arn)
    if (!balancer) continue
    const passed = ours.filter(({ balancers }) => balancers.includes(arn))
    return {
      dnsName: balancer.dnsName,
      addresses: await privateAddresses(ec2, balancer),
      targets: passed.flatMap(({ targets }) => targets),
      isForApiOnly: passed.every(({ port }) => port === API),
    }
  }
  return undefined
}
