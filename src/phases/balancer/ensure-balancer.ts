import type { Context, ResolvedContext } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { isTerminatedTarget } from '../../decisions/balancer/target-health.ts'
import { type Subnet, zonesWithoutBalancers } from '../../decisions/network/network-faults.ts'
import { BALANCED_PORTS, isBalanced } from '../../decisions/network/port-matrix.ts'
import { names } from '../../decisions/state/names.ts'
import { type ClusterNode, idsOf } from '../../decisions/state/nodes.ts'
import type { Tags } from '../../decisions/state/tags.ts'
import { lastFreeAddress } from '../../decisions/values/cidr.ts'
import type { Network } from '../../platform/aws/network.ts'
import {
  ensureLoadBalancer,
  findLoadBalancer,
  type LoadBalancer,
  type TargetGroup,
} from '../../platform/balancer/network-balancer.ts'
import {
  deleteListener,
  deleteTargetGroup,
  deregisterTargets,
  ensureTargetGroup,
  registerTargets,
  targetHealth,
} from '../../platform/balancer/target-groups.ts'
import { runForEach } from '../../platform/nodes/run-together.ts'
import { messageOf } from '../../runtime/errors.ts'
import { unknownSettings } from '../../settings/unknown-settings.ts'

/** Finds or creates the NLB, with a listener for each port. */
export async function ensureBalancer(
  context: ResolvedContext,
  options: { network: Network; securityGroup: string; tags: Tags },
): Promise<LoadBalancer> {
  const { spec, aws, log } = context
  const { network, securityGroup, tags } = options
  const name = names.loadBalancer(spec.clusterName)
  const found = await findLoadBalancer(aws.elb, name)
  const existing = found && (await closeFormerPorts(context, found))
  // AWS lists a target group only once its listener exists, which is created last.
  const isComplete = (port: number) => existing?.targetGroups.some((group) => group.port === port)
  const missing = [...BALANCED_PORTS, ...spec.expose].filter((port) => !isComplete(port))
  if (existing && !missing.length) return existing
  // AWS might choose an address that a machine of a copy needs.
  const taken = context.copy?.machines.map(({ privateIp }) => privateIp)
  const create = (subnets: readonly Subnet[]) =>
    retryUntilVisible(context, name, () =>
      ensureLoadBalancer(aws.elb, {
        name,
        scheme: spec.loadBalancer,
        subnetIds: subnets.map(({ id }) => id),
        addresses: taken && subnets.map(({ cidr }) => lastFreeAddress(cidr, taken)),
        securityGroupId: securityGroup,
        // A repeated call must have the same tags, or AWS may reject it.
        tags,
      }),
    )
  const balancer =
    existing && BALANCED_PORTS.every(isComplete)
      ? existing
      : await createInSupportedZones(log, network.subnets, create)
  const targetGroup = (port: number) =>
    ensureTargetGroup(aws.elb, {
      name: names.targetGroup(spec.clusterName, port),
      port,
      vpcId: network.vpcId,
      balancerArn: balancer.arn,
      healthCheck: spec.healthCheck,
      // Port 9345 is checked on 6443 too: RKE2 opens 9345 before the server has joined, so the server could get its own join request.
      ...(spec.expose.includes(port) ? {} : { healthPort: 6443 }),
      tags,
    })
  const targetGroups = await runForEach(context, missing, (portContext, port) =>
    retryUntilVisible(portContext, `the target group of ${port}`, () => targetGroup(port)),
  )
  log.info(`load balancer ${balancer.dnsName}: TCP ${missing.join(', ')}, cross-zone`)
  return { ...balancer, targetGroups: [...(existing?.targetGroups ?? []), ...targetGroups] }
}

/** Deletes our listeners and target groups of ports that `expose` doesn't list. @returns the balancer without them */
async function closeFormerPorts(context: ResolvedContext, balancer: LoadBalancer): Promise<LoadBalancer> {
  const { spec, aws, log } = context
  if (unknownSettings(context).includes('expose')) return balancer
  const isOurs = ({ arn, port }: TargetGroup) =>
    arn.includes(`:targetgroup/${names.targetGroup(spec.clusterName, port)}/`)
  const former = balancer.targetGroups.filter(
    (group) => isOurs(group) && !isBalanced(group) && !spec.expose.includes(group.port),
  )
  for (const group of former) {
    await deleteListener(aws.elb, balancer.arn, group)
    // A group that AWS still counts as in use forwards nothing, and is deleted with the cluster.
    await deleteTargetGroup(aws.elb, group.arn)
    log.info(`load balancer ${balancer.dnsName}: TCP ${group.port} is closed`)
  }
  return { ...balancer, targetGroups: balancer.targetGroups.filter((group) => !former.includes(group)) }
}

/** Cross-zone load balancing reaches machines in zones without load balancers too (Network Load Balancers guide, "Availability Zones"). */
async function createInSupportedZones<T>(
  log: Context['log'],
  subnets: readonly Subnet[],
  create: (subnets: readonly Subnet[]) => Promise<T>,
): Promise<T> {
  try {
    return await create(subnets)
  } catch (error) {
    const refused = zonesWithoutBalancers(messageOf(error))
    const others = subnets.filter(({ zone }) => !refused.includes(zone))
    if (!others.length || others.length === subnets.length) throw error
    log.info(
      `AWS offers no network load balancers in ${refused.join(', ')}: the load balancer reaches its machines from the other zones`,
    )
    return await createInSupportedZones(log, others, create)
  }
}

/** Registers nodes with a target group, and removes terminated ones, which AWS would list for a while. Idempotent. */
export async function ensureTargets(
  { aws, log }: Context,
  group: TargetGroup,
  nodes: readonly ClusterNode[],
): Promise<void> {
  await registerTargets(aws.elb, group.arn, idsOf(nodes))
  const targets = await targetHealth(aws.elb, group)
  const terminated = targets
    .filter((target) => isTerminatedTarget(target, nodes))
    .map(({ instanceId }) => instanceId)
  if (!terminated.length) return
  await deregisterTargets(aws.elb, group.arn, terminated)
  log.info(
    `${terminated.join(', ')} removed from the target group of port ${group.port}: the machine is terminated`,
  )
}
