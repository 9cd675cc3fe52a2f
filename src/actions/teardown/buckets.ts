import { tagKeys } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { fetchBucketTags, listBuckets, locateBucket } from '../../platform/aws/cluster-bucket.ts'
import { awsCode, credentialFault } from '../../platform/aws/errors.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { isDenied } from '../../platform/aws/s3.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { systemClock } from '../../runtime/clock.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { step } from '../../runtime/next-step.ts'
import { type Kind, oneByOne } from './kind.ts'

/**
 * The bucket that brings container images to a cluster's nodes. Its unfinished uploads go with it. Most clusters have none, so a role without
 * rights for S3, or a runner without a route to it, must still be able to delete them.
 */
export const buckets: Kind = {
  name: 'buckets',
  async find(aws, { cluster }) {
    const clusters = cluster ? [cluster] : await listClusters(aws)
    return (await Promise.all(clusters.map((one) => findBucket(aws, one)))).flat()
  },
  remove: oneByOne((_, { tags }, permit) => permit.deleteBucket(tags[tagKeys.cluster] ?? '')),
}

/** Clients for a search that must not wait for the services that only buckets need. */
export const skippingBuckets = (aws: AwsClients): AwsClients => skipOutages(aws, ['s3', 'sts'])

/** By cluster: why a run can't tell whether it has a bucket. The run does not ask again. */
const lookupFailures = new WeakMap<AwsClients['policy'], Map<string, unknown>>()

/** For each run, the clusters whose names appear in S3's list of buckets. */
const listed = new WeakMap<AwsClients['policy'], readonly string[]>()

const contextOf = (aws: AwsClients) => ({ aws, clock: systemClock, log: silentLog })

/** Whether a search must fail as it does for any other service: AWS has an outage, or rejects the credentials. */
const mustFail = (error: unknown): boolean =>
  credentialFault(error) !== undefined ||
  /^(Internal|ServiceUnavailable|SlowDown|Throttling)/.test(awsCode(error))

const listClusters = (aws: AwsClients): Promise<string[]> =>
  listBuckets(contextOf(aws)).then(
    (all) => {
      const clusters = all.map(({ cluster }) => cluster)
      listed.set(aws.policy, clusters)
      return clusters
    },
    (error: unknown) => {
      if (mustFail(error)) throw error
      return []
    },
  )

async function findBucket(aws: AwsClients, cluster: string): Promise<Leftover[]> {
  const failures = lookupFailures.get(aws.policy) ?? new Map()
  lookupFailures.set(aws.policy, failures)
  if (failures.has(cluster)) return []
  try {
    const location = await locateBucket(contextOf(aws), cluster)
    const tags = await fetchBucketTags(contextOf(aws), location)
    return tags?.[tagKeys.cluster] === cluster ? [{ id: location.bucket, name: location.bucket, tags }] : []
  } catch (error) {
    if (mustFail(error)) throw error
    failures.set(cluster, error)
    return []
  }
}

/** A warning, if an earlier search could not prove that the cluster has no bucket. */
export function describeUnknownBucket(aws: AwsClients, cluster: string): string | undefined {
  const failure = lookupFailures.get(aws.policy)?.get(cluster)
  if (!failure) return undefined
  return isDenied(failure)
    ? `${cluster} seems to have a bucket, which this role may not delete: ${firstLineOf(failure)}. Give the role the current policies/teardown.json or policies/sweep.json, and run ${step('teardown')} again`
    : `if images were loaded into ${cluster}, its bucket remains, because S3 can’t be reached: ${firstLineOf(failure)}`
}

/** The clusters whose bucket S3 has listed, but whose tags could not be read. */
export const clustersWithUnknownBucket = (aws: AwsClients): string[] =>
  (listed.get(aws.policy) ?? []).filter((cluster) => lookupFailures.get(aws.policy)?.has(cluster))

/** For a sweep, whose warnings nobody reads: an error if an earlier search has shown a bucket that it could not read. */
export function unknownBucketError(aws: AwsClients, cluster: string): UserError | undefined {
  const cause = lookupFailures.get(aws.policy)?.get(cluster)
  if (!cause || !(isDenied(cause) || clustersWithUnknownBucket(aws).includes(cluster))) return undefined
  return new UserError(
    `the bucket of ${cluster} remains, because its tags could not be read: ${firstLineOf(cause)}`,
    {
      code: 'listing-failed',
      hint: 'Check that the role has the current policies/sweep.json, and that no policy of the bucket denies it. The next sweep tries again.',
      cause,
    },
  )
}
