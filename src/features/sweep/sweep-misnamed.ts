import { roles } from '../../actions/teardown/access.ts'
import { deletionOrder } from '../../actions/teardown/all-kinds.ts'
import { type Found, formatCounts, namesByKind } from '../../actions/teardown/find-resources.ts'
import { permitDeletion } from '../../context/destroy.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { type AgeLimit, isPastLimit } from '../../decisions/state/age-limit.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findOrigin } from '../../platform/aws/cluster-origin.ts'
import { throwAll } from '../../runtime/errors.ts'
import { listNames } from '../../runtime/name-ranges.ts'
import { clusterName } from '../../settings/values/cluster-name.ts'
import type { ImageContext } from '../machine-images/sweep-images.ts'

/** Whether no cluster can have the name in a tag. Then somebody else has written the tag. */
export const isMisnamed = (name: string): boolean => !clusterName.safeParse(name).success

/**
 * Reports what has such a tag, and leaves it alone. But IAM lets a pull request use any tag with its prefix, so that is deleted once it is too
 * old. AWS rejects the names of its lease and roles, so there is no teardown. What is still in use is left to the next sweep.
 * @param all the resources of all clusters
 */
export async function sweepMisnamed(
  context: ImageContext,
  { cluster, limit, all }: { cluster: string; limit: AgeLimit | undefined; all: readonly Found[] },
): Promise<void> {
  if (!limit || !cluster.startsWith(PULL_REQUEST_PREFIX)) return warnAboutStrayTag(context, cluster, all)
  const { aws, clock, log, dryRun } = context
  const found = deletionOrder.map((kind) => {
    const resources = all.find((one) => one.kind === kind && kind !== roles)?.resources ?? []
    return { kind, resources: resources.filter(({ tags }) => tags[tagKeys.cluster] === cluster) }
  })
  const isOld = isPastLimit(await findOrigin(aws, cluster), limit, clock.now())
  const verb = isOld && !dryRun ? 'Deleting' : 'Found'
  log.warning(
    `${JSON.stringify(cluster)} is not a valid cluster name, so the sweep deletes what has this tag after the stack’s PullRequestHours. ${verb}: ${formatCounts(namesByKind(found)) || 'nothing'}`,
  )
  if (!isOld || dryRun) return
  const permit = await permitDeletion({ ...context, cluster, reason: { because: 'too old', limit } })
  const failures: unknown[] = []
  for (const { kind, resources } of found.filter((one) => one.resources.length))
    await kind.remove?.(aws, resources, permit).then(
      (removal) => failures.push(...removal.failures),
      (error: unknown) => failures.push(error),
    )
  throwAll(failures)
}

function warnAboutStrayTag({ log }: ImageContext, value: string, all: readonly Found[]): void {
  const ids = all
    .flatMap(({ resources }) => resources)
    .filter(({ tags }) => tags[tagKeys.cluster] === value)
    .map(({ id }) => id)
  log.warning(
    `${JSON.stringify(value)} is not a valid cluster name, so the sweep keeps what has it in the tag ${tagKeys.cluster}: ${listNames(ids)}. Correct or remove that tag.`,
  )
}
