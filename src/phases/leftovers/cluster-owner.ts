import type { Context } from '../../context/context.ts'
import type { ClusterView } from '../../decisions/state/cluster-view.ts'
import { isSameRun } from '../../decisions/state/lease.ts'
import { names } from '../../decisions/state/names.ts'
import { NOBODY, type Ownership, type Tags, tagKeys } from '../../decisions/state/tags.ts'
import { tagParameter } from '../../platform/aws/parameters.ts'
import type { RunIdentity } from '../../platform/github/run-identity.ts'
import { runUrl } from '../../platform/github/run-url.ts'

export const ownTags = ({ id, repository }: RunIdentity): Tags => ({
  [tagKeys.run]: id,
  [tagKeys.repository]: repository,
})

/**
 * Called before a run continues a cluster that another run created. From now on the join token names this run; all other
 * resources keep the tags of the first run. It also says whether the cluster worked before, for a cleanup job after a killed one.
 * @returns the tags for a token that does not exist yet
 */
export async function takeOver({ aws, run, spec, changes }: Context, owner: Ownership): Promise<Tags> {
  const isNew = (changes?.progress ?? 'new') === 'new'
  const tags = { ...ownTags(run), [tagKeys.startedBy]: isNew ? run.id : NOBODY }
  // While it is unknown whether the cluster has worked, this run doesn't claim to have started it.
  if (!isNew || owner.run !== run.id)
    await tagParameter(aws.ssm, names.token(spec.clusterName), changes?.mayHaveRun ? ownTags(run) : tags)
  return tags
}

/** Whether the cluster worked before this attempt of this run. The token is older than the nodes, so those of another run have lost theirs. */
export const workedBefore = (view: ClusterView, run: RunIdentity): boolean =>
  view.token ? view.token[tagKeys.startedBy] !== run.id : view.hasNodes && !isOwnedBy(view, run)

/** Whether this run has created or taken over any of the resources. */
export const isOwnedBy = ({ owners }: ClusterView, run: RunIdentity): boolean =>
  owners.some((owner) => isSameRun(owner, { run: run.id, repository: run.repository }))

/** URLs of the runs that created the resources; empty when this run created some of them, or no tag names a run. */
export const otherRuns = (view: ClusterView, run: RunIdentity): string[] =>
  isOwnedBy(view, run) ? [] : [...new Set(view.owners.map(runUrl))]
