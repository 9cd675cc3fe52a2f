import { clustersIn, emptyCluster, type FoundCluster, NEVER, neverExpires } from './expiry.ts'
import { readHold } from './hold.ts'
import { isDeletionRecord, names } from './names.ts'
import { mergeReadings, type TimeReading, timeIn } from './read-time.ts'
import { latestTime, NOBODY, type Tags, tagKeys, timeOfTag, timeTag } from './tags.ts'

interface Resource {
  readonly id: string
  readonly name: string
  readonly tags: Tags
}

/** The resources of one kind that a search has found. A kind without `tag` takes no tags after its creation. */
export interface FoundKind {
  readonly kind: { readonly name: string; readonly tag?: unknown }
  readonly resources: readonly Resource[]
}

/** What all resources of a cluster say about it. Where they disagree, the answer that destroys nothing counts. */
export interface ClusterView extends FoundCluster {
  /** The expiry and the hold for timers and messages, in milliseconds since the epoch; NaN without one. No deletion depends on them. */
  readonly expiresAt: number
  readonly heldUntil: number
  readonly exists: boolean
  readonly isProtected: boolean
  /** Each run that has created a resource, or taken the cluster over. */
  readonly owners: readonly { readonly run: string; readonly repository: string }[]
  /** The tags of the join token; undefined without one. */
  readonly token: Tags | undefined
  readonly hasNodes: boolean
  /** The tags of each of the user's own machines. */
  readonly ownMachines: readonly Tags[]
  /** Whether Kubernetes has created a volume, which proves that the cluster has run. */
  readonly hasVolumes: boolean
  /** In milliseconds since the epoch; infinite without an expiry. */
  readonly earliestExpiry: number
  /** Which resources have which expiry; undefined if they agree. */
  readonly disagreement: string | undefined
}

/** The EBS CSI driver sets this tag on each of its volumes. */
const OF_EBS_DRIVER = 'ebs.csi.aws.com/cluster'

/**
 * Whether a resource's expiry tag follows changes of `ttl`. Activations, buckets and records are never tagged again. Volumes of the EBS driver, and
 * machines that have only just registered, get the tags that the cluster had at its creation or invitation.
 */
const hasCurrentExpiry = (kind: string, { id, tags }: Resource): boolean =>
  !(
    ['activations', 'buckets'].includes(kind) ||
    isDeletionRecord(id) ||
    OF_EBS_DRIVER in tags ||
    (kind === 'hybrid nodes' && !(tagKeys.index in tags))
  )

const expiryOf = ({ tags }: Resource) => timeOfTag(tags[tagKeys.expiresAt])

const withoutExpiry = <One extends Resource>(one: One): One => ({
  ...one,
  tags: Object.fromEntries(Object.entries(one.tags).filter(([key]) => key !== tagKeys.expiresAt)),
})

/** The one place that decides whether a cluster exists, whose it is, and until when it stays. */
export function viewOf(name: string, found: readonly FoundKind[]): ClusterView {
  const all = found.flatMap(({ kind, resources }) =>
    resources.map((resource) => ({
      ...resource,
      takesTags: Boolean(kind.tag),
      isCurrent: hasCurrentExpiry(kind.name, resource),
    })),
  )
  const current = all.filter((one) => one.isCurrent && !Number.isNaN(expiryOf(one)))
  const counted = all.map((one) => (one.isCurrent || !current.length ? one : withoutExpiry(one)))
  const cluster = clustersIn(counted).find((one) => one.name === name) ?? emptyCluster(name)
  // Also of a parameter that a node has stored without our tags.
  const hold = all.map(({ tags }) => readHold(tags)).reduce(mergeReadings, cluster.hold)
  return {
    ...cluster,
    hold,
    expiresAt: timeIn(cluster.expiry) ?? Number.NaN,
    heldUntil: timerOfHold(hold),
    exists: cluster.resources > 0,
    isProtected: timeIn(cluster.expiry) === NEVER,
    owners: all.flatMap(({ tags: { [tagKeys.run]: run, [tagKeys.repository]: repository = '' } }) =>
      run ? { run, repository } : [],
    ),
    token: all.find(({ id }) => id === names.token(name))?.tags,
    hasNodes: all.some(({ tags }) => tagKeys.index in tags),
    ownMachines: found.flatMap(({ kind, resources }) =>
      kind.name === 'hybrid nodes' ? resources.map(({ tags }) => tags) : [],
    ),
    hasVolumes: all.some(({ tags }) => OF_EBS_DRIVER in tags),
    earliestExpiry: current.reduce((time, one) => Math.min(time, expiryOf(one)), Number.POSITIVE_INFINITY),
    disagreement: describeDisagreement(current),
  }
}

/** Adds the hold of resources that a search for our tag doesn't find. */
export function withHold<View extends ClusterView>(view: View, other: TimeReading): View {
  const hold = mergeReadings(view.hold, other)
  return { ...view, hold, heldUntil: timerOfHold(hold) }
}

/** A guess, as for `Jan 10 2027`, may keep machines running longer: existing clusters may rely on such a tag. */
const timerOfHold = (hold: TimeReading): number =>
  latestTime(timeIn(hold) ?? Number.NaN, hold.state === 'unreadable' ? Date.parse(hold.text) : Number.NaN)

/** Whether a hold tag keeps the cluster beyond the time at which its machines stop themselves. */
export const isHeldLonger = ({ heldUntil, expiresAt }: ClusterView, now: number): boolean =>
  heldUntil > now && !(heldUntil <= expiresAt)

function describeDisagreement(resources: readonly Resource[]): string | undefined {
  const times = [...new Set(resources.map(expiryOf))].toSorted((one, other) => other - one)
  if (times.length < 2) return undefined
  const describe = (time: number) => {
    const [first, ...others] = resources.filter((one) => expiryOf(one) === time)
    return `${neverExpires(time) ? 'never' : timeTag(time)} on ${first?.name}${others.length ? ` and ${others.length} more` : ''}`
  }
  return `its resources disagree on the expiry, so the latest counts: ${times.slice(0, 3).map(describe).join('; ')}`
}

/**
 * Whether a cluster without a stored kubeconfig has ever run. It has if a server says so, if the token's tag shows that a run continued
 * it, or if it has volumes and its token. If no server answers and the token is missing too, parameters were deleted, and the cluster is
 * assumed to have data.
 * @param published for each server that has answered, whether it has ever stored the kubeconfig
 * @returns undefined if only a server could tell that doesn't answer
 */
export function hasEverRun(
  { token, hasVolumes }: Pick<ClusterView, 'token' | 'hasVolumes'>,
  { servers, published }: { servers: number; published: readonly boolean[] },
): boolean | undefined {
  if (published.includes(true) || token?.[tagKeys.startedBy] === NOBODY) return true
  if (token ? hasVolumes : servers > 0 && !published.length) return true
  return published.length < servers ? undefined : false
}
