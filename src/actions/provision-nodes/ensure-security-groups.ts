import type { ResolvedContext } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { withRuleTags } from '../../context/with-rule-tags.ts'
import {
  describePeople,
  desiredRules,
  formatRule,
  type GroupRule,
  isSameRule,
} from '../../decisions/network/group-rules.ts'
import { closedPorts } from '../../decisions/node-config/closed-ports.ts'
import { names } from '../../decisions/state/names.ts'
import { kubernetesTag, type Tags } from '../../decisions/state/tags.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { authorizeRules, revokeRules } from '../../platform/aws/ingress-rules.ts'
import { type ExistingGroup, ensureSecurityGroup } from '../../platform/aws/security-groups.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { allOf } from '../../runtime/all-of.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { Choice, ClientRanges } from './choose-machines.ts'
import { planGroup } from './plan-rules.ts'

/**
 * Creates the security groups of the nodes and of any load balancer, with their rules, and returns their ids.
 * They are created first, because their tags name the cluster's owner.
 */
export async function ensureSecurityGroups(
  context: ResolvedContext,
  { network, ranges }: Pick<Choice, 'network' | 'ranges'>,
  tags: Tags,
): Promise<{ nodes: string; balancer: string | undefined }> {
  const { spec, aws, log } = context
  const { clusterName } = spec
  const group = (own: ResolvedContext, name: string, description: string, more: Tags = {}) =>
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
  const rules = await allOf([
    ensureRules(context, nodes, { desired: desired.nodes, ranges, tags }),
    balancer ? ensureRules(context, balancer, { desired: desired.balancer, ranges, tags }) : [],
  ])
  const people = describePeople(rules.flat())
  if (people.length) log.info(`open to people who have asked for runner: ${people.join(', ')}`, OUTCOME)
  for (const closed of closedPorts(spec)) log.warning(closed)
  return { nodes: nodes.id, balancer: balancer?.id }
}

/** Opens before it closes, so that a failure locks nobody out. @returns the rules that the group has now */
async function ensureRules(
  context: ResolvedContext,
  { id, rules: existing }: ExistingGroup,
  { desired, ranges, tags }: { desired: readonly GroupRule[]; ranges: ClientRanges; tags: Tags },
): Promise<GroupRule[]> {
  const { aws, log } = context
  const { kept, revoke, authorize } = planGroup(context, { existing, desired, ranges })
  const open = (rules: readonly GroupRule[]) =>
    retryUntilVisible(context, 'the security groups', () =>
      withRuleTags(context, tags, (own) => authorizeRules(aws.ec2, id, rules, own)),
    )
  const close = (rules: readonly GroupRule[]) => revokeRules(aws.ec2, id, rules)
  const [added, removed] = [without(authorize, revoke), without(revoke, authorize)]
  try {
    await open(added)
    await close(removed)
  } catch (error) {
    if (awsCode(error) !== 'RulesPerSecurityGroupLimitExceeded' || !removed.length) throw error
    // The group has no room for both. If the quota could not be read, the new rules may not even fit alone.
    await close(removed)
    await open(added).catch(async (refusal: unknown) => {
      await open(removed)
      throw refusal
    })
  }
  if (removed.length) log.info(`closed in ${id}: ${removed.map(formatRule).join(', ')}`)
  // Our roles can change a description only by replacing the rule.
  await close(without(revoke, removed))
  await open(without(authorize, added))
  return [...kept, ...authorize]
}

const without = (rules: readonly GroupRule[], others: readonly GroupRule[]) =>
  rules.filter((rule) => !others.some((other) => isSameRule(other, rule)))
