import { step } from '../../runtime/next-step.ts'
import { clustersIn, type FoundCluster, NEVER } from './expiry.ts'
import { names } from './names.ts'
import { NOBODY, type Tags, tagKeys, timeOfTag, timeTag } from './tags.ts'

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
  readonly exists: boolean
  readonly isProtected: boolean
  /** Each run that has created a resource, or taken the cluster over. */
  readonly owners: readonly { readonly run: string; readonly repository: string }[]
  /** The tags of the join token; undefined without one. */
  readonly token: Tags | undefined
  /** Which resources have which expiry; undefined if they agree. */
  readonly disagreement: string | undefined
}

/**
 * Whether a resource's expiry tag follows changes of `ttl`. Activations and buckets are never tagged again. Volumes of the EBS driver, and
 * machines that have only just registered, get the tags that the cluster had at its creation or invitation.
 */
const hasCurrentExpiry = (kind: string, { tags }: Resource): boolean =>
  !(
    ['activations', 'buckets'].includes(kind) ||
    'ebs.csi.aws.com/cluster' in tags ||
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
  const cluster = clustersIn(counted).find((one) => one.name === name)
  return {
    ...(cluster ?? { ...NOTHING, name }),
    exists: cluster !== undefined,
    isProtected: cluster?.expiresAt === NEVER,
    owners: all.flatMap(({ tags: { [tagKeys.run]: run, [tagKeys.repository]: repository = '' } }) =>
      run ? { run, repository } : [],
    ),
    token: all.find(({ id }) => id === names.token(name))?.tags,
    disagreement: describeDisagreement(current),
  }
}

const NOTHING: Omit<FoundCluster, 'name'> = {
  ...{ expiresAt: Number.NaN, heldUntil: Number.NaN, markedAt: Number.NaN, unreadableHold: undefined },
  ...{ run: '', repository: '', resources: 0 },
}

function describeDisagreement(resources: readonly Resource[]): string | undefined {
  const times = [...new Set(resources.map(expiryOf))].toSorted((one, other) => other - one)
  if (times.length < 2) return undefined
  const describe = (time: number) => {
    const [first, ...others] = resources.filter((one) => expiryOf(one) === time)
    return `${time === NEVER ? 'never' : timeTag(time)} on ${first?.name}${others.length ? ` and ${others.length} more` : ''}`
  }
  return `its resources disagree on the expiry, so the latest counts: ${times.slice(0, 3).map(describe).join('; ')}`
}

/** A warning for a command that reports the latest expiry, and moves no timer. Undefined if resources agree, or all have expired. */
export const describeStaleTimers = (
  { name, disagreement, expiresAt }: ClusterView,
  now: number,
): string | undefined =>
  !disagreement || expiresAt <= now
    ? undefined
    : `${name}: ${disagreement}. A tag doesn’t move the timers of EC2 instances, which may still shut down at the earlier time. To move them, run ${step('cluster')}`

/**
 * Whether a cluster without a stored kubeconfig has ever run. It has if a server says so, or if the token's tag shows that a run continued
 * it. If no server answers and the token is missing too, parameters were deleted, and the cluster is assumed to have data.
 * @param published for each server that has answered, whether it has ever stored the kubeconfig
 */
export function hasEverRun(
  { token }: Pick<ClusterView, 'token'>,
  { hasServers, published }: { hasServers: boolean; published: readonly boolean[] },
): boolean {
  if (published.includes(true) || token?.[tagKeys.startedBy] === NOBODY) return true
  return hasServers && !token && !published.length
}
