import type { ClusterView } from '../decisions/state/cluster-view.ts'
import { BACKSTOP_SECONDS, timeFrom, UNLIMITED } from '../decisions/state/expiry.ts'
import { names } from '../decisions/state/names.ts'
import { allNodes, type ClusterNodes } from '../decisions/state/nodes.ts'
import {
  clusterTags,
  latestTime,
  type Ownership,
  type Tags,
  tagKeys,
  timeOfTag,
} from '../decisions/state/tags.ts'
import { inheritTags, userTags } from '../decisions/state/user-tags.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { findStackTags } from '../platform/aws/find-setup.ts'
import { findRole } from '../platform/aws/roles.ts'
import { findSecurityGroups } from '../platform/aws/security-groups.ts'
import { tagsOf } from '../platform/aws/tag-list.ts'
import { sourceFor, sourceOf } from '../platform/machines/find-machines.ts'
import type { ClusterRef, Context, ResolvedContext } from './context.ts'

/**
 * The tags of all the cluster's resources. A run that continues another one's work reads them from the security groups, which
 * are created first: with the same tags a repeated launch is idempotent, and does not create a second machine.
 */
export const ownership = (context: ResolvedContext): Promise<Ownership> =>
  readOwnership(context, context.changes)

/** @param known what gives a cluster without tags its expiry: the one that the run asks for, or else that of its other resources */
export async function readOwnership(
  context: Context,
  known: { readonly expiresAt?: number | undefined; readonly view?: ClusterView | undefined },
): Promise<Ownership> {
  const { spec, aws, run } = context
  const { view } = known
  const tags = await fetchFirstTags(aws, spec.clusterName)
  const { [tagKeys.run]: id = run.id, [tagKeys.repository]: repository = run.repository } = tags
  const expiresAt = timeOfTag(tags[tagKeys.expiresAt])
  // The user's tags are inherited, so that later steps need no `tags` input. The first resource gets those that `setup` was given.
  const inherited = Object.keys(tags).length ? tags : await findStackTags(aws)
  const customTags = inheritTags(inherited, userTags(spec.tags))
  const owner = { cluster: spec.clusterName, run: id, repository, customTags }
  if (!Number.isNaN(expiresAt)) return { ...owner, expiresAt }
  return { ...owner, expiresAt: known.expiresAt ?? (view?.expiresAt || fallbackExpiry(context, view)) }
}

/** For a cluster that has lost its expiry tags, in a run that doesn't set its lifetime. */
function fallbackExpiry({ clock, spec }: Context, view: ClusterView | undefined): number {
  if (spec.ttl === undefined && (view?.hasNodes || !sourceFor(spec).isCharged)) return UNLIMITED
  return timeFrom(clock.now(), spec.ttl ?? BACKSTOP_SECONDS)
}

/** The tags for a new resource of the cluster. */
export const ownerTags = async (context: ResolvedContext): Promise<Tags> =>
  clusterTags(await ownership(context))

/**
 * The expiry of a cluster in milliseconds since the epoch. An interrupted run may have moved only some tags; then the latest counts, as for a sweep.
 * The tag of an EC2 instance says what its timer has. `latest` is undefined if nothing has the tag.
 */
export async function readExpiry(context: Context<ClusterRef>, nodes: ClusterNodes, view?: ClusterView) {
  const timers = allNodes(nodes)
    .filter((node) => sourceOf(node).hasTimers)
    .map(({ expiresAt }) => expiresAt)
  const first = (await fetchFirstTags(context.aws, context.spec.clusterName))[tagKeys.expiresAt]
  const all = [...(first === undefined ? [] : [timeOfTag(first)]), ...timers]
  const latest = all.reduce(latestTime, view?.expiresAt ?? Number.NaN)
  return {
    latest: latest || undefined,
    isUniform: all.every((time) => time === latest) && !view?.disagreement,
  }
}

/** The tags of the resource that is created first: a security group, or on the user's own machines the role. Empty without one. */
export async function fetchFirstTags(aws: Context['aws'], cluster: string): Promise<Tags> {
  const [group] = await findSecurityGroups(aws.ec2, { cluster })
  if (group) return group.tags
  // A plan works without this permission.
  const found = await ignoreErrors(['AccessDenied'], findRole(aws.iam, names.role(cluster, aws.region)))
  const tags = tagsOf(found?.Role?.Tags)
  return tags[tagKeys.cluster] === cluster ? tags : {}
}
