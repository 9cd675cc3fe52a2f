import { balancers } from '../../actions/teardown/balancer-leftovers.ts'
import { tryFindHold } from '../../actions/teardown/holds.ts'
import { resourceIds } from '../../actions/teardown/kind.ts'
import type { ScopeContext } from '../../actions/teardown/scope.ts'
import { readHold } from '../../decisions/state/hold.ts'
import { ABSENT, mergeReadings, type TimeReading } from '../../decisions/state/read-time.ts'
import { kubernetesTags } from '../../decisions/state/tags.ts'
import { isEnding } from '../../platform/aws/instances.ts'
import { hasOurTag, type Leftover, matchesSearch } from '../../platform/aws/leftover.ts'
import { volumesBy } from '../../platform/aws/leftovers.ts'
import { groupsWithTagKeys } from '../../platform/aws/security-groups.ts'
import { listAllBalancers } from '../../platform/balancer/classic-balancers.ts'
import { findListeners, listTargetGroups } from '../../platform/balancer/tagged-balancers.ts'
import { distinct } from '../../runtime/distinct.ts'
import type { SurveyedCluster } from './survey-region.ts'

type RegionContext = Omit<ScopeContext, 'cluster'>

const hasHold = ({ tags }: Leftover) => readHold(tags).state !== 'absent'

/** What a search for our tag doesn't find. */
export interface Unlisted {
  /** Resources that Kubernetes may have created, by their tags. */
  readonly fromKubernetes: readonly Leftover[]
  /** Disks that go with their machine, and have a hold. */
  readonly heldDisks: readonly Leftover[]
}

/** Searches for all clusters together. What the role may not list is left out. */
export async function findUnlisted(
  { aws, scan }: RegionContext,
  clusters: readonly SurveyedCluster[],
): Promise<Unlisted> {
  const keys = distinct(clusters.flatMap(({ name }) => kubernetesTags(name).map(({ key }) => key)))
  const machines = clusters.flatMap(({ instances }) => instances.filter((instance) => !isEnding(instance)))
  const [disks, ...others] = await Promise.all([
    volumesBy(
      aws.ec2,
      'attachment.instance-id',
      machines.map(({ id }) => id),
    ).catch(() => []),
    ...[
      volumesBy(aws.ec2, 'tag-key', keys),
      groupsWithTagKeys(aws.ec2, keys),
      listAllBalancers(aws, scan),
      listTargetGroups(aws.elb, scan),
    ].map((search) => search.catch(() => [])),
  ])
  return {
    fromKubernetes: others.flat().filter((resource) => !hasOurTag(resource)),
    heldDisks: disks.filter((disk) => !disk.outlives && hasHold(disk)),
  }
}

/** The resources that have a tag with which Kubernetes names this cluster. Another cluster may have the same name. */
export const namedAfter = (cluster: string, { fromKubernetes }: Unlisted): Leftover[] =>
  fromKubernetes.filter(({ tags }) => matchesSearch(tags, { cluster, fromKubernetes: true }))

export const ownBalancers = ({ found }: SurveyedCluster): Leftover[] =>
  found.flatMap(({ kind, resources }) => (kind === balancers ? resources : []))

/** As `tryFindHold`, which takes a dozen calls to decide what is the cluster's. That is needed only if something with its name has a hold. */
export async function findUnlistedHold(
  context: RegionContext,
  cluster: SurveyedCluster,
  unlisted: Unlisted,
): Promise<TimeReading> {
  const listenersOn = (some: readonly Leftover[]) =>
    findListeners(context.aws.elb, resourceIds(some.filter(({ type }) => type === 'balancer'))).catch(
      () => [],
    )
  const named = namedAfter(cluster.name, unlisted)
  const [own, ofNamed] = await Promise.all([listenersOn(ownBalancers(cluster)), listenersOn(named)])
  const disks = unlisted.heldDisks.filter(({ users }) =>
    cluster.instances.some(({ id }) => users?.includes(id)),
  )
  const ofKubernetes = [...named, ...ofNamed].some(hasHold)
    ? await tryFindHold({ ...context, cluster: cluster.name })
    : ABSENT
  return mergeReadings(readHold(...[...own, ...disks].map(({ tags }) => tags)), ofKubernetes)
}
