import { BALANCED_PORTS } from '../../../decisions/network/port-matrix.ts'
import type { ClusterNode } from '../../../decisions/state/nodes.ts'
import type { AwsClients } from '../../../platform/aws/clients.ts'
import type { BalancerState } from './balancer.ts'
import { privateAddresses } from './balancer-addresses.ts'
import { findNetworkBalancer } from './network-balancer.ts'
import { targetGroupsOn, targetHealth } from './target-groups.ts'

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
