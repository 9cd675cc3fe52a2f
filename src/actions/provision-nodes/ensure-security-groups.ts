import type { Context } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { unknownSettings } from '../../context/unknown-settings.ts'
import {
  describeJobRule,
  describePersonRule,
  desiredRules,
  formatRule,
  type GroupRule,
  planRules,
} from '../../decisions/network/group-rules.ts'
import { closedPorts } from '../../decisions/node-config/closed-ports.ts'
import { RUNNER } from '../../decisions/settings/access.ts'
import { names } from '../../decisions/state/names.ts'
import { kubernetesTag, type Tags } from '../../decisions/state/tags.ts'
import { authorizeRules, revokeRules } from '../../platform/aws/ingress-rules.ts'
import { type ExistingGroup, ensureSecurityGroup } from '../../platform/aws/security-groups.ts'
import { isByHand } from '../../platform/github/run-identity.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { allOf } from '../../runtime/all-of.ts'
import type { Choice } from './choose-machines.ts'

/**
 * Creates the security groups of the nodes and of any load balancer, with their rules, and returns their ids.
 * They are created first, because their tags name the cluster's owner.
 */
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
  const desired = desiredRules(spec, {
    nodesGroup: nodes.id,
    balancerGroup: balancer?.id,
    vpcRanges: network.cidrs,
  })
  await allOf([
    ensureRules(context, nodes, desired.nodes, ranges.runner),
    balancer && ensureRules(context, balancer, desired.balancer, ranges.runner),
  ])
  for (const closed of closedPorts(spec)) log.warning(closed)
  return { nodes: nodes.id, balancer: balancer?.id }
}

async function ensureRules(
  context: Context,
  { id, rules: existing }: ExistingGroup,
  desired: readonly GroupRule[],
  runnerRange: string | undefined,
): Promise<void> {
  const { aws, log } = context
  const runner = runnerRange ? { source: runnerRange, description: describeRunner(context) } : undefined
  const { revoke, authorize } = planRules({ existing, desired, runner, unknown: unknownSettings(context) })
  // Revoking comes first: a group has room for 60 rules, and a rule is replaced when its address gets another lifetime.
  await revokeRules(aws.ec2, id, revoke)
  await retryUntilVisible(context, 'the security groups', () => authorizeRules(aws.ec2, id, authorize))
  const reopened = authorize.map(formatRule)
  const closed = revoke.map(formatRule).filter((rule) => !reopened.includes(rule))
  if (closed.length) log.info(`closed in ${id}: ${closed.join(', ')}`)
}

/**
 * The description of the rule for `runner`. A person's rule outlasts the command only if this command asks
 * for `runner`, because a stored `runner` may have been meant for jobs.
 */
function describeRunner({ run, changes }: Context): string {
  const given = [changes?.chosen['allowed-cidrs'], changes?.chosen['expose-cidrs']].flat()
  return isByHand(run) && given.includes(RUNNER) ? describePersonRule(run) : describeJobRule(run)
}
