import type { TeardownContext } from '../../context/teardown-context.ts'
import { createdByCluster, type Footprint } from '../../decisions/state/provenance.ts'
import { kubernetesTag } from '../../decisions/state/tags.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { findConflictingInstances, findInstances } from '../../platform/aws/instances.ts'
import { hasOurTag, type Leftover, type Search } from '../../platform/aws/leftover.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { balancers, classicBalancers, targetGroups } from '../balancer/balancer-leftovers.ts'
import { parameters } from './access.ts'
import { commandsIn } from './dependents.ts'
import { tryFindAll } from './find-resources.ts'
import { findClusterStart } from './kept-volumes.ts'
import { resourceIds } from './kind.ts'
import { volumes } from './machines.ts'
import { securityGroups, vpcs } from './network.ts'

/** The kinds that Kubernetes creates, in the order of their deletion, each with the command for it. */
const COMMANDS = new Map([
  [balancers, 'elbv2 delete-load-balancer --load-balancer-arn'],
  [classicBalancers, 'elb delete-load-balancer --load-balancer-name'],
  [targetGroups, 'elbv2 delete-target-group --target-group-arn'],
  [securityGroups, 'ec2 delete-security-group --group-id'],
  [volumes, 'ec2 delete-volume --volume-id'],
])

/**
 * What a deletion searches for. It leaves out, with a warning, what Kubernetes may have created for another cluster of this name.
 * @throws if EC2 can't list machines
 */
export async function searchOf(context: TeardownContext): Promise<Search> {
  const { aws, cluster, log } = context
  const byName = { cluster, fromKubernetes: true }
  const [conflicting, { found, failedSearches }] = await Promise.all([
    findConflictingInstances(aws.ec2, cluster),
    tryFindAll(aws, byName, [...COMMANDS.keys()]),
  ])
  if (conflicting.length) {
    log.warning(
      `${conflicting.join(', ')} have the tag ${kubernetesTag(cluster).key} but were not created by rke2-action: another cluster has the same name, so resources that Kubernetes created under this name are not deleted`,
    )
    return { cluster, fromKubernetes: false }
  }
  const all = found.flatMap(({ kind, resources }) =>
    resources.map((one) => ({ ...one, what: one.name, command: `${COMMANDS.get(kind)} ${one.id}` })),
  )
  const named = all.filter((one) => !hasOurTag(one))
  if (!named.length && !failedSearches.length) return byName
  const isOurs = createdByCluster(named, await findFootprint(context, all.filter(hasOurTag)))
  const kept = named.filter((one) => !isOurs(one))
  if (kept.length)
    log.warning(
      `${kept.map(({ name }) => name).join(', ')}: Kubernetes created these for a cluster named ${cluster}, but their time and network don’t show that it was this one. They are not deleted, and may cost money. If no other cluster needs them:${commandsIn(aws.region, kept)}`,
    )
  return { ...byName, isOurs }
}

/** Never throws: what can't be read is no evidence. */
async function findFootprint(
  { aws, cluster }: TeardownContext,
  own: readonly Leftover[],
): Promise<Footprint> {
  const [origin, start, stored, ownVpcs, attached] = await Promise.all([
    findOrigin(aws, cluster).catch(() => undefined),
    findClusterStart(aws, cluster),
    parameters.find(aws, { cluster }).catch(() => []),
    vpcs.find(aws, { cluster }).catch(() => []),
    findInstances(aws.ec2, { cluster })
      .then((machines) =>
        volumesBy(
          aws.ec2,
          'attachment.instance-id',
          machines.map(({ id }) => id),
        ),
      )
      .catch(() => []),
  ])
  const times = [origin?.createdAt, start, ...stored.map(({ createdAt }) => createdAt)]
  return {
    since: Math.min(...times.flatMap((time) => time || [])),
    vpcs: [...own.flatMap(({ vpcId }) => vpcId ?? []), ...resourceIds(ownVpcs)],
    ownVpcs: resourceIds(ownVpcs),
    attached: resourceIds(attached),
  }
}
