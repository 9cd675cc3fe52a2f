import type { ClusterRef, Context, ResolvedContext } from '../../context/context.ts'
import type { ClusterView } from '../../decisions/state/cluster-view.ts'
import { isSameRun } from '../../decisions/state/lease.ts'
import { names } from '../../decisions/state/names.ts'
import { runRepository } from '../../decisions/state/owner.ts'
import { NOBODY, type Ownership, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { tagParameter } from '../../platform/aws/parameters.ts'
import type { RunIdentity } from '../../platform/github/run-identity.ts'
import { runUrl } from '../../platform/github/run-url.ts'

/**
 * Whether `id` names this run. Repositories are not compared: ids are unique without them, and the id of a run
 * from another repository is stored with the owner's repository.
 */
const isRun = (id: string, run: RunIdentity): boolean =>
  isSameRun({ ...run, run: id }, { ...run, run: run.id })

/**
 * Called before a run continues a cluster that another run created. From now on the join token names this run, but the
 * cluster keeps its repository, and all other resources keep the tags of the first run. The token also says whether the cluster worked before, for a cleanup job after a killed one.
 * @returns the tags for a token that does not exist yet
 */
export async function takeOver(
  { aws, run, spec, changes }: ResolvedContext,
  owner: Ownership,
): Promise<Tags> {
  const isNew = changes.progress === 'new'
  const ownTags = { [tagKeys.run]: run.id, [tagKeys.repository]: runRepository(owner) ?? run.repository }
  const tags = { ...ownTags, [tagKeys.startedBy]: isNew ? run.id : NOBODY }
  // This job may complete what another one has failed at.
  const hasFailed = changes.view.token?.[tagKeys.failedIn] !== undefined
  if (!isNew || owner.run !== run.id || hasFailed)
    await tagParameter(aws.ssm, names.token(spec.clusterName), {
      // While it is unknown whether the cluster has worked, this run doesn't claim to have started it.
      ...(changes.mayHaveRun ? ownTags : tags),
      ...(hasFailed && { [tagKeys.failedIn]: NOBODY }),
    })
  return tags
}

/** Called when the job that started a cluster has failed and leaves it. A cleanup job that is re-run alone can't know that otherwise. */
export const recordFailure = ({ aws, run, spec }: Context<ClusterRef>): Promise<void> =>
  tagParameter(aws.ssm, names.token(spec.clusterName), { [tagKeys.failedIn]: run.id })

/** Whether an attempt of this run started the cluster and failed, and nobody has continued it since. */
function failedInThisRun(token: Tags, run: RunIdentity): boolean {
  const failedIn = token[tagKeys.failedIn]
  if (!failedIn || failedIn !== token[tagKeys.startedBy] || failedIn !== token[tagKeys.run]) return false
  return isRun(failedIn, run)
}

/** Whether the cluster worked before this attempt of this run. The token is created first, so another run's nodes without one have lost it. */
export const workedBefore = (view: ClusterView, run: RunIdentity): boolean =>
  view.token
    ? view.token[tagKeys.startedBy] !== run.id && !failedInThisRun(view.token, run)
    : view.hasNodes && !isOwnedBy(view, run)

/** Whether this run has created or taken over any of the resources. */
export const isOwnedBy = ({ owners }: ClusterView, run: RunIdentity): boolean =>
  owners.some((owner) => isRun(owner.run, run))

/** URLs of the runs that created the resources; empty when this run created some of them, or no tag names a run. */
export function otherRuns(view: ClusterView, run: RunIdentity): string[] {
  if (isOwnedBy(view, run)) return []
  // The token may name a run that has only taken the cluster over.
  const creators = view.owners.filter((owner) => owner.run !== view.token?.[tagKeys.run])
  return [...new Set((creators.length ? creators : view.owners).map(runUrl))]
}
