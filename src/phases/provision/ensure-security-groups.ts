import type { Context } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { BALANCED_PORTS, INGRESS_RULES } from '../../decisions/network/port-matrix.ts'
import { rulesBetweenNodes } from '../../decisions/network/ports-between-nodes.ts'
import { closedPorts } from '../../decisions/node-config/closed-ports.ts'
import { exposingRules } from '../../decisions/settings/exposed-ports.ts'
import { names } from '../../decisions/state/names.ts'
import { kubernetesTag, type Tags } from '../../decisions/state/tags.ts'
import { authorizeClients, authorizeNodeTraffic } from '../../platform/aws/ingress-rules.ts'
import { ensureSecurityGroup } from '../../platform/aws/security-groups.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import type { Choice } from '../choose/choose-machines.ts'

/** Ids of the cluster's security groups, with their rules: of the nodes, and of the load balancer if there is one. They are created first: their tags name the cluster's owner. */
export async function ensureSecurityGroups(
  context: Context,
  { network, ranges }: Pick<Choice, 'network' | 'ranges'>,
  tags: Tags,
): Promise<{ nodes: string; balancer: string | undefined }> {
  const { spec, aws, log } = context
  const { clusterName } = spec
  const group = (own: Context, name: string, description: string, more: Tags = {}) =>
    retryUntilVisible(own, name, () =>
      ensureSecurityGroup(aws.ec2, { name, description, vpcId: network.vpcId, tags: { ...tags, ...more } }),
    )
  // AWS's controllers open ports for their load balancers in the group with this tag.
  const { key, value } = kubernetesTag(clusterName)
  const [nodes, balancer] = await runTogether(context, [
    (own) =>
      group(own, names.nodesSecurityGroup(clusterName), `RKE2 nodes of ${clusterName}`, { [key]: value }),
    (own) =>
      spec.balancer === 'nlb'
        ? group(own, names.balancerSecurityGroup(clusterName), `Load balancer of ${clusterName}`)
        : undefined,
  ])
  await retryUntilVisible(context, 'the security groups', async () => {
    await Promise.all([
      authorizeNodeTraffic(aws.ec2, { nodes, balancer }, [
        ...INGRESS_RULES,
        ...exposingRules(spec.expose),
        ...rulesBetweenNodes(spec.portsBetweenNodes),
      ]),
      // Without a load balancer clients use the API on the servers themselves; only nodes need the supervisor.
      authorizeClients(aws.ec2, balancer ?? nodes, {
        cidrs: [...network.cidrs, ...ranges.allowed],
        ports: balancer ? BALANCED_PORTS : [6443],
      }),
      balancer &&
        authorizeClients(aws.ec2, balancer, {
          cidrs: [...network.cidrs, ...ranges.exposed],
          ports: spec.expose,
        }),
    ])
  })
  for (const closed of closedPorts(spec)) log.warning(closed)
  return { nodes: nodes.id, balancer: balancer?.id }
}
