import { hybridNodes } from '../../actions/teardown/access.ts'
import { allKinds } from '../../actions/teardown/all-kinds.ts'
import {
  buckets,
  clustersWithUnknownBucket,
  skippingBuckets,
  unknownBucketError,
} from '../../actions/teardown/buckets.ts'
import { findKeptVolumes, isOfAnyCluster } from '../../actions/teardown/doubtful.ts'
import { tryFindAll } from '../../actions/teardown/find-resources.ts'
import { warnAboutDoubtful } from '../../actions/teardown/teardown.ts'
import { reportCaller } from '../../context/open-context.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { ageLimitOf, rolePathOf } from '../../decisions/state/age-limit.ts'
import { type Doubtful, inDeletionOrder } from '../../decisions/state/doubt.ts'
import { clustersIn } from '../../decisions/state/expiry.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findStackTags } from '../../platform/aws/find-setup.ts'
import { compact } from '../../runtime/compact.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { type SweptImage, sweepImages } from '../machine-images/sweep-images.ts'
import { sweepAddresses } from './sweep-addresses.ts'
import {
  failedCluster,
  type SweepContext,
  type SweepResults,
  type SweptCluster,
  sweepCluster,
} from './sweep-cluster.ts'
import { isMisnamed, sweepMisnamed } from './sweep-misnamed.ts'
import { sweepPullRequests } from './sweep-pull-requests.ts'
import { sweepRoles } from './sweep-roles.ts'
import { checkTimers } from './warn-about-timers.ts'

export interface Sweep {
  readonly clusters: readonly SweptCluster[]
  /** Names of clusters that had nothing left but expired leases. These are deleted, except in a dry run. */
  readonly leases: readonly string[]
  /** Images of bake-image, saved clusters, and snapshots that have lost their image. */
  readonly images: readonly SweptImage[]
  /** Roles and instance profiles without a cluster. These are deleted, except in a dry run. */
  readonly roles: readonly string[]
  /** What may belong to the deleted clusters, and stays. */
  readonly doubtful: readonly Doubtful[]
  /** Failed searches, and errors of single clusters: the others were swept all the same. */
  readonly failures: readonly unknown[]
}

async function deleteSaves(context: SweepContext): Promise<Sweep> {
  const failures: unknown[] = []
  const images = await sweepImages(context, failures)
  return { clusters: [], leases: [], images, roles: [], doubtful: [], failures }
}

/**
 * Deletes every expired cluster of the region and those of pull requests that are too old, and marks those that have no expiry.
 * All clusters are swept at the same time, so that one which is stuck delays no other.
 * With `unwanted` it deletes only those saved clusters.
 * @throws UserError when no AWS service answers
 */
export async function sweep(context: SweepContext): Promise<Sweep> {
  // The report is not awaited, because deleting resources that cost money comes first.
  void reportCaller(context, OUTCOME).catch(() => undefined)
  if (context.unwanted?.length) return await deleteSaves(context)
  // Hybrid nodes can only be listed by cluster.
  const kinds = allKinds.filter((kind) => kind !== hybridNodes)
  const { found, failedSearches } = await tryFindAll(skippingBuckets(context.aws), {}, kinds)
  if (found.every(({ kind }) => kind === buckets)) throw failedSearches[0]?.failure
  const results: SweepResults = {
    failures: failedSearches.map(({ failure }) => failure),
    kept: [],
    leases: [],
    doubtful: [],
  }
  const ofStack = await findStackTags(skippingBuckets(context.aws), 'main').catch((error: unknown) => {
    context.log.warning(
      `only tags decide in this sweep, because its role could not be read: ${firstLineOf(error)}`,
    )
    return {}
  })
  const limit = ageLimitOf(ofStack)
  const resources = found.flatMap((one) => one.resources)
  const swept = await Promise.all(
    clustersIn(resources).map(async ({ name }) => {
      const own = resources.filter(({ tags }) => tags[tagKeys.cluster] === name)
      if (!isMisnamed(name)) return sweepCluster({ ...context, limit }, { name, listed: own }, results)
      await sweepMisnamed(context, { cluster: name, limit, all: found }).catch((error: unknown) =>
        results.failures.push(error),
      )
      return undefined
    }),
  )
  context.signal.throwIfAborted()
  const clusters = compact(swept)
  for (const name of clustersWithUnknownBucket(context.aws)) {
    // The bucket of a pull request is deleted by its age, whatever its tags.
    if (clusters.some((one) => one.name === name) || (limit && name.startsWith(PULL_REQUEST_PREFIX))) continue
    const error = unknownBucketError(context.aws, name)
    results.failures.push(error)
    clusters.push(failedCluster({ name, listed: [] }, error))
  }
  if (!clusters.length && !failedSearches.length)
    context.log.info(`no clusters were found in ${context.aws.region}`, OUTCOME)
  if (limit) await sweepPullRequests({ ...context, limit }, results.failures)
  // A volume without a name is found for each cluster, and one of them may know more about it.
  const doubtful = inDeletionOrder([
    ...results.doubtful.toSorted((a, b) => Number(isOfAnyCluster(a)) - Number(isOfAnyCluster(b))),
    ...(await findKeptVolumes(context)),
  ])
  warnAboutDoubtful(context, doubtful)
  const images = await sweepImages(context, results.failures)
  const roles = await sweepRoles(
    { ...context, limit, path: rolePathOf(ofStack) },
    results.failures,
    clusters.map(({ name }) => name),
  )
  await sweepAddresses(context, results)
  await checkTimers(context, results.kept)
  return { clusters, leases: results.leases, images, roles, doubtful, failures: results.failures }
}
