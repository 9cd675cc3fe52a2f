import type { Context, ResolvedContext } from '../../context/context.ts'
import { BALANCED_PORTS } from '../../decisions/network/port-matrix.ts'
import { names, roleNames } from '../../decisions/state/names.ts'
import {
  balancerWithName,
  groupsWithName,
  isForeign,
  roleAndProfileWithName,
  targetGroupWithName,
} from '../../platform/aws/named-resources.ts'
import { ignoreSkipped, skipOutages } from '../../platform/aws/skip-outages.ts'
import { compact } from '../../runtime/compact.ts'
import { UserError } from '../../runtime/errors.ts'
import type { Choice } from './choose-machines.ts'

/** The context for checks of names. A running cluster has its roles, and only a load balancer needs its service. */
export function forChecks(
  context: ResolvedContext,
  hasRoles = context.changes.progress === 'started',
): ResolvedContext {
  const { aws, spec } = context
  const services = compact([hasRoles && ('iam' as const), spec.balancer !== 'nlb' && ('elb' as const)])
  return { ...context, aws: skipOutages(aws, services) }
}

/**
 * Other people's resources that have a name which this cluster needs, a sentence each. A run finds its own resources by name, so it
 * would add rules to somebody else's security group, or permissions to their role. Resources named in the settings don't count.
 */
export async function findConflictingResources(
  { aws, spec }: Context,
  { network: { vpcId } }: Pick<Choice, 'network'>,
): Promise<string[]> {
  const { clusterName: cluster } = spec
  const groups = [names.nodesSecurityGroup(cluster), names.balancerSecurityGroup(cluster)]
  if (spec.createEndpoints) groups.push(names.endpointsSecurityGroup(cluster))
  const searches = [
    // A new VPC is empty.
    vpcId ? groupsWithName(aws.ec2, vpcId, groups) : [],
    balancerWithName(aws.elb, names.loadBalancer(cluster)),
    ...[...BALANCED_PORTS, ...spec.expose].map((port) =>
      targetGroupWithName(aws.elb, names.targetGroup(cluster, port)),
    ),
    ...Object.values(roleNames(cluster, aws.region)).map((name) =>
      spec.instanceProfile ? [] : roleAndProfileWithName(aws.iam, name),
    ),
  ]
  const found = await Promise.all(searches.map((one) => Promise.resolve(one).catch(ignoreSkipped)))
  return found
    .flatMap((some) => some ?? [])
    .filter((resource) => isForeign(resource, cluster))
    .map(({ what }) => {
      const article = /^[aeiou]/.test(what) ? 'an' : 'a'
      return `cluster-name: ${article} ${what} exists and does not belong to this cluster. Choose another cluster-name`
    })
}

/** @throws UserError with every conflicting resource */
export async function assertNoConflicts(context: Context, choice: Pick<Choice, 'network'>): Promise<void> {
  const conflicts = await findConflictingResources(context, choice)
  if (conflicts.length)
    throw new UserError(conflicts.join('\n'), { code: 'name-taken', hint: 'Nothing was created.' })
}
