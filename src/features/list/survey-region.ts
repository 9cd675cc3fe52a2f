import { hybridNodes, parameters, roles } from '../../actions/teardown/access.ts'
import { allKinds } from '../../actions/teardown/all-kinds.ts'
import { classicBalancers } from '../../actions/teardown/balancer-leftovers.ts'
import { type FailedSearch, type Found, tryFindAll } from '../../actions/teardown/find-resources.ts'
import type { Kind } from '../../actions/teardown/kind.ts'
import { machines } from '../../actions/teardown/machines.ts'
import type { Context } from '../../context/context.ts'
import { isDeletionRecord, names, OWN_PATH, roleNames } from '../../decisions/state/names.ts'
import { tagKeys, timeOfTag } from '../../decisions/state/tags.ts'
import { ANY_STATE, findInstances, isEnding, type TaggedInstance } from '../../platform/aws/instances.ts'
import { isSkipped } from '../../platform/aws/outages.ts'
import { listOwnParameters } from '../../platform/aws/parameters.ts'
import type { RegionScan } from '../../platform/aws/region-scan.ts'
import { leftoverOfInstance } from '../../platform/aws/survey.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { groupBy } from '../../runtime/group-by.ts'

/** What the listings of the whole region show of one cluster. */
export interface SurveyedCluster {
  readonly name: string
  readonly found: readonly Found[]
  /** Also those that were terminated within the last hour. */
  readonly instances: readonly TaggedInstance[]
  /** What `found` lacks, because it can only be listed by cluster, or only by a sweep's role. */
  readonly unlistedKinds: readonly Kind[]
  /** When its oldest parameter was written, in milliseconds since the epoch; NaN if unknown. */
  readonly createdAt: number
}

// Doesn't match the parameters of leases and saves, whose names also have a dot.
const CLUSTER_IN_NAME = new RegExp(`^${OWN_PATH}(?:settings\\.)?([^/.]+)/`)
const clusterOfParameter = (name: string) => CLUSTER_IN_NAME.exec(name)?.[1]

/**
 * The tags of each parameter and role take a call of their own, which doubles the calls for a cluster. With more running clusters than this, they
 * are read only where they may decide whether a cluster exists, or has expired.
 */
const MOST_READ_IN_FULL = 50

/**
 * Finds all that a killed run may have left, as far as the role may list it.
 * @throws if EC2 doesn't list machines
 */
export async function surveyRegion(
  { aws, clock, log }: Pick<Context, 'aws' | 'clock' | 'log'>,
  scan: RegionScan,
): Promise<SurveyedCluster[]> {
  const [instances, listed] = await Promise.all([
    findInstances(aws.ec2, { states: ANY_STATE }),
    // The search below reports the error.
    listOwnParameters(aws.ssm, scan).catch(() => []),
  ])
  const instancesOfCluster = groupBy(instances, ({ tags }) => tags[tagKeys.cluster] ?? '')
  const isLiveInstance = (instance: TaggedInstance) =>
    !isEnding(instance) && timeOfTag(instance.tags[tagKeys.expiresAt]) > clock.now()
  const live = new Set(instances.filter(isLiveInstance).map(({ tags }) => tags[tagKeys.cluster] ?? ''))
  const parametersOfCluster = groupBy(listed, ({ name }) => clusterOfParameter(name) ?? '')
  const isCrowded = live.size > MOST_READ_IN_FULL
  const except = [...live].flatMap((cluster) => [
    ...Object.values(roleNames(cluster, aws.region)),
    ...(parametersOfCluster.get(cluster) ?? [])
      .map(({ name }) => name)
      .filter((name) => isCrowded && name !== names.token(cluster)),
  ])
  const others = allKinds.filter((kind) => ![machines, classicBalancers, parameters, roles].includes(kind))
  const searches = await Promise.all([
    tryFindAll(aws, { scan }, others),
    tryFindAll(aws, { scan, except }, [parameters, roles]),
  ])
  warnAboutUnlisted(
    log,
    searches.flatMap(({ failedSearches }) => failedSearches),
  )

  const existing = instances.filter(({ state }) => state !== 'terminated').map(leftoverOfInstance)
  const all = [{ kind: machines, resources: existing }, ...searches.flatMap(({ found }) => found)].flatMap(
    ({ kind, resources }) =>
      resources
        .filter(({ id }) => kind !== parameters || clusterOfParameter(id) || isDeletionRecord(id))
        .map((resource) => ({ kind, resources: [resource] })),
  )
  const unlistedOfLive = isCrowded ? [] : [roles]
  return [...groupBy(all, ({ resources }) => resources[0]?.tags[tagKeys.cluster] ?? '')]
    .toSorted(([a], [b]) => a.localeCompare(b))
    .map(([name, found]) => {
      // A cluster has parameters from its creation, or the invitation of its machines, to its end.
      const times = (parametersOfCluster.get(name) ?? []).flatMap(({ writtenAt }) => writtenAt || [])
      const createdAt = times.length ? Math.min(...times) : Number.NaN
      const unlistedKinds = live.has(name) ? unlistedOfLive : [roles, hybridNodes]
      return { name, found, instances: instancesOfCluster.get(name) ?? [], unlistedKinds, createdAt }
    })
}

/** A role that only lists clusters may not read most kinds, which is not worth a warning. */
function warnAboutUnlisted(log: Context['log'], failed: readonly FailedSearch[]): void {
  for (const { kind, failure } of failed)
    if (kind === parameters)
      log.warning(`could not list clusters without EC2 machines: ${firstLineOf(failure.cause)}`)
  const skipped = failed.filter(({ failure }) => isSkipped(failure)).map(({ kind }) => kind.name)
  if (skipped.length)
    log.warning(
      `could not list ${skipped.join(', ')}, so the list may lack costs, holds, and clusters without machines`,
    )
}
