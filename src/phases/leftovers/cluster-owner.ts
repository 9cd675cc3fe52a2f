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
  if (!isNew || owner.run !== run.id) await tagParameter(aws.ssm, names.token(spec.clusterName), tags)
  return tags
}

/** Whether the cluster worked before this attempt of this run. Without a token it never has. */
export const workedBefore = ({ token }: ClusterView, run: RunIdentity): boolean =>
  token !== undefined && token[tagKeys.startedBy] !== run.id

/** Whether this run has created or taken over any of the resources. */
export const isOwnedBy = ({ owners }: ClusterView, run: RunIdentity): boolean =>
  owners.some((owner) => isSameRun(owner, { run: run.id, repository: run.repository }))

/** URLs of the runs that created the resources; empty when this run created some of them, or no tag names a run. */
export const otherRuns = (view: ClusterView, run: RunIdentity): string[] =>
  isOwnedBy(view, run) ? [] : [...new Set(view.owners.map(runUrl))]
