import { deleteOldBucket } from '../../context/destroy.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { type AgeLimit, endOfLimit } from '../../decisions/state/age-limit.ts'
import { OWN_PATH } from '../../decisions/state/names.ts'
import { listBuckets } from '../../platform/aws/cluster-bucket.ts'
import { deleteParameters, listParameters } from '../../platform/aws/parameters.ts'
import { surveyCluster } from '../../platform/aws/survey.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { clusterName } from '../../settings/values/cluster-name.ts'
import type { StraysContext } from './sweep-roles.ts'

type LimitedStraysContext = StraysContext & { readonly limit: AgeLimit }

/**
 * Deletes the buckets and parameters with a pull request's name that belong to no cluster, by their age. IAM limits their names, but not
 * whether their tags match. Never throws: errors are added to `failures`.
 */
export async function sweepPullRequests(context: LimitedStraysContext, failures: unknown[]): Promise<void> {
  for (const sweep of [sweepBuckets, sweepParameters])
    await sweep(context, failures).catch((error: unknown) => void failures.push(error))
}

const isOld = ({ limit, clock }: LimitedStraysContext, time: number) => endOfLimit(time, limit) <= clock.now()

const report = ({ log, limit, dryRun }: LimitedStraysContext, what: string) =>
  log.info(
    `deleting ${what}${dryRun ? ' (dry run: not done)' : ''}: no cluster owns that, and the stack’s PullRequestHours is ${limit.hours}`,
    OUTCOME,
  )

/** What a cluster has goes with it, and the name may be that of a cluster which no pull request has created. */
async function hasCluster({ aws }: LimitedStraysContext, name: string): Promise<boolean> {
  if (!clusterName.safeParse(name).success) return false
  const { view, failures } = await surveyCluster(aws, name)
  if (failures.length) throw failures[0]
  return view.exists
}

async function sweepBuckets(context: LimitedStraysContext, failures: unknown[]): Promise<void> {
  for (const bucket of await listBuckets(context)) {
    if (!bucket.cluster.startsWith(PULL_REQUEST_PREFIX) || !isOld(context, bucket.createdAt)) continue
    if (await hasCluster(context, bucket.cluster)) continue
    report(context, `the bucket of ${bucket.cluster}`)
    if (!context.dryRun)
      await deleteOldBucket(context, bucket).catch((error: unknown) => void failures.push(error))
  }
}

const CLUSTER_IN_NAME = new RegExp(`^${OWN_PATH}(?:settings\\.|lease\\.)?(${PULL_REQUEST_PREFIX}[^/]*)`)

async function sweepParameters(context: LimitedStraysContext): Promise<void> {
  const { aws, dryRun } = context
  const byCluster = new Map<string, string[]>()
  for (const { name, writtenAt } of await listParameters(aws.ssm, OWN_PATH)) {
    const cluster = CLUSTER_IN_NAME.exec(name)?.[1]
    if (!cluster || !isOld(context, writtenAt)) continue
    if (!byCluster.has(cluster)) byCluster.set(cluster, [])
    byCluster.get(cluster)?.push(name)
  }
  for (const [cluster, names] of byCluster) {
    if (await hasCluster(context, cluster)) continue
    report(context, `${pluralize(names.length, 'parameter')} of ${cluster}`)
    if (!dryRun) await deleteParameters(aws.ssm, names)
  }
}
