import { readTime } from './read-time.ts'
import { type Tags, tagKeys, timeOfTag, timeTag } from './tags.ts'

/** A cluster, as its tags describe it for the sweep. Times are in milliseconds since the epoch, NaN if there is no such tag. */
export interface FoundCluster {
  readonly name: string
  /** The latest expiry of its resources. */
  readonly expiresAt: number
  /** The latest date until which someone wants to keep it. */
  readonly heldUntil: number
  /** The value of a hold tag that is not a date. */
  readonly unreadableHold: string | undefined
  /** The same for an expiry tag. */
  readonly unreadableExpiry?: string | undefined
  /** When an earlier sweep marked it because it has no expiry; not finite unless all of its resources are marked. */
  readonly markedAt: number
  /** The run and repository that created it; empty if no tag says it. */
  readonly run: string
  readonly repository: string
  readonly resources: number
}

export interface Tagged {
  readonly tags: Tags
  /** Whether the resource can be tagged after its creation. If not, a missing mark does not count. Default true. */
  readonly takesTags?: boolean
}

/** Groups tagged resources by cluster. Resources without a cluster tag belong to someone else. */
export function clustersIn(resources: readonly Tagged[]): FoundCluster[] {
  const clusters = new Map<string, FoundCluster>()
  for (const resource of resources) {
    const name = resource.tags[tagKeys.cluster]
    if (name) clusters.set(name, mergeClusters(clusters.get(name), clusterOf(name, resource)))
  }
  return [...clusters.values()].toSorted((a, b) => a.name.localeCompare(b.name))
}

function clusterOf(name: string, { tags, takesTags = true }: Tagged): FoundCluster {
  const [hold, expiry] = [readTime(tags[tagKeys.holdUntil]), readTime(tags[tagKeys.expiresAt])]
  return {
    name,
    expiresAt: timeOfTag(tags[tagKeys.expiresAt]),
    // A guess, as for `Jan 10 2027`, may keep machines running longer. It never allows a deletion.
    heldUntil: hold.state === 'unreadable' ? Date.parse(hold.text) : timeOfTag(tags[tagKeys.holdUntil]),
    unreadableHold: hold.state === 'unreadable' ? hold.text : undefined,
    unreadableExpiry: expiry.state === 'unreadable' ? expiry.text : undefined,
    markedAt: takesTags ? timeOfTag(tags[tagKeys.markedAt]) : Number.NEGATIVE_INFINITY,
    run: tags[tagKeys.run] ?? '',
    repository: tags[tagKeys.repository] ?? '',
    resources: 1,
  }
}

function mergeClusters(a: FoundCluster | undefined, b: FoundCluster): FoundCluster {
  if (!a) return b
  return {
    name: a.name,
    expiresAt: latestTime(a.expiresAt, b.expiresAt),
    heldUntil: latestTime(a.heldUntil, b.heldUntil),
    unreadableHold: a.unreadableHold ?? b.unreadableHold,
    unreadableExpiry: a.unreadableExpiry ?? b.unreadableExpiry,
    // A resource without the mark was created after the sweep that marked the others, so the cluster is in use.
    markedAt: Math.max(a.markedAt, b.markedAt),
    run: a.run || b.run,
    repository: a.repository || b.repository,
    resources: a.resources + b.resources,
  }
}

/** The expiry of a protected cluster. Timers and the sweeps of release 2e1b13ca and earlier respect it too, and it needs no other permission. */
export const NEVER = Date.parse('9999-12-31T23:59:59Z')

interface Lifetime {
  /** The cluster's expiry, in milliseconds since the epoch, as `now`. */
  readonly current: number
  readonly now: number
  /** Seconds. */
  readonly ttl: number
}

/** The expiry that a run with the input `ttl` asks for; undefined if it stays. */
export function requestedExpiry(
  { current, now, ttl }: Lifetime,
  given: { ttl?: unknown; protect?: unknown },
): number | undefined {
  if (given.protect === true) return NEVER
  if (current === NEVER) return given.protect === false ? timeFrom(now, ttl) : undefined
  return given.ttl !== undefined || current <= now ? timeFrom(now, ttl) : undefined
}

/** How many seconds a cluster must have left while a run works on it: enough to move its timers. */
export const expiryMargin = (ttl: number): number => Math.min(300, ttl / 2)

/** The expiry while a run works on the cluster: the requested one, unless that is too near. */
export function workingExpiry({ current, now, ttl }: Lifetime, requested = current): number {
  const margin = expiryMargin(ttl)
  const [soonest, postponed] = [timeFrom(now, margin), timeFrom(now, 2 * margin)]
  return [requested, Math.min(current, postponed)].find((time) => time >= soonest) ?? postponed
}

/** `seconds` after `now`, rounded up to a full second, as in a tag. Times are in milliseconds since the epoch. */
export const timeFrom = (now: number, seconds: number): number => Math.ceil(now / 1000 + seconds) * 1000

/** The later of two times; NaN means none. */
export const latestTime = (a: number, b: number) =>
  Number.isNaN(a) ? b : Number.isNaN(b) ? a : Math.max(a, b)

/** Whether a hold tag keeps the cluster beyond the time at which its machines stop themselves. */
export const isHeldLonger = ({ heldUntil, expiresAt }: FoundCluster, now: number): boolean =>
  heldUntil > now && !(heldUntil <= expiresAt)

/** What a sweep does with a cluster, and why. */
export interface SweepDecision {
  readonly decision: 'keep' | 'mark' | 'remove'
  readonly why: string
}

/** What a sweep does with an image, and why. */
export interface ImageDecision {
  readonly decision: 'keep' | 'remove'
  readonly why: string
}

/** How long a cluster without an expiry is kept after it was marked. */
export const GRACE_MS = 30 * 60_000

/** Quotes a tag that keeps the cluster because it is no time; undefined without one. */
export function describeUnreadable({ unreadableHold, unreadableExpiry }: FoundCluster): string | undefined {
  const [key, text] =
    unreadableHold === undefined ? ['expires-at', unreadableExpiry] : ['hold-until', unreadableHold]
  return text === undefined
    ? undefined
    : `its ${key} tag says "${text}", which is not a date such as 2027-03-01 or 2027-03-01T19:00:00Z`
}

/** Decides by the tags alone. A cluster without an expiry is marked first, and deleted by a later sweep. */
export function decideSweep(cluster: FoundCluster, now: number): SweepDecision {
  const { expiresAt, heldUntil, markedAt } = cluster
  if (expiresAt === NEVER) return { decision: 'keep', why: 'it is protected' }
  const unreadable = describeUnreadable(cluster)
  if (unreadable) return { decision: 'keep', why: unreadable }
  if (heldUntil > now) return { decision: 'keep', why: `held until ${timeTag(heldUntil)}` }
  if (expiresAt > now) return { decision: 'keep', why: `expires-at ${timeTag(expiresAt)}` }
  if (!Number.isNaN(expiresAt)) return { decision: 'remove', why: `expires-at ${timeTag(expiresAt)}` }
  if (!Number.isFinite(markedAt)) return { decision: 'mark', why: 'it has no expires-at tag' }
  const since = `it has no expires-at tag; marked at ${timeTag(markedAt)}`
  return { decision: now - markedAt >= GRACE_MS ? 'remove' : 'keep', why: since }
}
