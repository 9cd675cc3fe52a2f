import { isBalanced } from '../../../decisions/network/port-matrix.ts'
import { names } from '../../../decisions/state/names.ts'
import type { AwsClients } from '../../../platform/aws/clients.ts'
import type { Balancer } from './balancer.ts'
import { privateAddresses } from './balancer-addresses.ts'
import { findLoadBalancer } from './network-balancer.ts'
import { findPair } from './pair.ts'
import { releaseTarget, targetHealth } from './target-groups.ts'

/** The load balancer of a cluster; undefined if it has none. */
export const findBalancer = async (aws: AwsClients, cluster: string): Promise<Balancer | undefined> =>
  (await findNlb(aws, cluster)) ?? (await findPair(aws, cluster))

/** The network load balancer that provision-nodes creates. It has its own health checks, and needs minutes before it accepts connections. */
async function findNlb({ elb }: AwsClients, cluster: string): Promise<Balancer | undefined> {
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
