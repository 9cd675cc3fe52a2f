import { readHold } from './hold.ts'
import {
  ABSENT,
  describeUnreadableTag,
  isAfter,
  mergeReadings,
  readTime,
  type TimeReading,
  timeIn,
} from './read-time.ts'
import { type Tags, tagKeys, timeTag } from './tags.ts'

/** Whether an earlier sweep has marked a cluster because it has no expiry. `at` is in milliseconds since the epoch. */
type ExpiryMark =
  | { readonly state: 'marked'; readonly at: number }
  /** At least one resource lacks the mark. */
  | { readonly state: 'unmarked' }
  /** None of its resources takes tags. */
  | { readonly state: 'untaggable' }

/** A cluster, as its tags describe it for the sweep. */
export interface FoundCluster {
  readonly name: string
  readonly expiry: TimeReading
  /** Until when someone wants to keep it. */
  readonly hold: TimeReading
  readonly mark: ExpiryMark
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

/** A cluster without resources. */
export const emptyCluster = (name: string): FoundCluster => ({
  name,
  expiry: ABSENT,
  hold: ABSENT,
  mark: { state: 'untaggable' },
  run: '',
  repository: '',
  resources: 0,
})

const clusterOf = (name: string, resource: Tagged): FoundCluster => ({
  name,
  expiry: readTime(resource.tags[tagKeys.expiresAt]),
  hold: readHold(resource.tags),
  mark: markOf(resource),
  run: resource.tags[tagKeys.run] ?? '',
  repository: resource.tags[tagKeys.repository] ?? '',
  resources: 1,
})

function markOf({ tags, takesTags = true }: Tagged): ExpiryMark {
  if (!takesTags) return { state: 'untaggable' }
  const time = readTime(tags[tagKeys.markedAt])
  return time.state === 'time' ? { state: 'marked', at: time.at } : { state: 'unmarked' }
}

function mergeClusters(a: FoundCluster | undefined, b: FoundCluster): FoundCluster {
  if (!a) return b
  return {
    name: a.name,
    expiry: mergeReadings(a.expiry, b.expiry),
    hold: mergeReadings(a.hold, b.hold),
    mark: mergeMarks(a.mark, b.mark),
    run: a.run || b.run,
    repository: a.repository || b.repository,
    resources: a.resources + b.resources,
  }
}

function mergeMarks(a: ExpiryMark, b: ExpiryMark): ExpiryMark {
  if (a.state === 'untaggable') return b
  if (b.state === 'untaggable') return a
  if (a.state === 'marked' && b.state === 'marked') return { state: 'marked', at: Math.max(a.at, b.at) }
  // A resource without the mark was created after the sweep that marked the others, so the cluster is in use.
  return { state: 'unmarked' }
}

/** The expiry of a protected cluster. Timers respect it too, and it needs no other permission. */
export const NEVER = Date.parse('9999-12-31T23:59:59Z')

/** The expiry of a cluster that has no `ttl` and needs none. Unlike a protected cluster, it can be deleted and scaled down. */
export const UNLIMITED = Date.parse('9999-01-01T00:00:00Z')

export const neverExpires = (expiresAt: number): boolean => expiresAt >= UNLIMITED

/** The lifetime of a cluster without `ttl` that is meant to be short, in case nothing deletes it. */
export const BACKSTOP_SECONDS = 4 * 3600

interface RunningCluster {
  /** The cluster's expiry, in milliseconds since the epoch, as `now`. */
  readonly current: number
  readonly now: number
  /** Seconds. */
  readonly ttl: number | undefined
}

/** How many seconds a cluster must have left while a run works on it: enough to move its timers. */
export const expiryMargin = (ttl = Number.POSITIVE_INFINITY): number => Math.min(300, ttl / 2)

/** The expiry while a run works on the cluster: the requested one, unless that is too near. */
export function workingExpiry({ current, now, ttl }: RunningCluster, requested = current): number {
  const margin = expiryMargin(ttl)
  const [soonest, postponed] = [timeFrom(now, margin), timeFrom(now, 2 * margin)]
  return [requested, Math.min(current, postponed)].find((time) => time >= soonest) ?? postponed
}

/** `seconds` after `now`, rounded up to a full second, as in a tag. Times are in milliseconds since the epoch. */
export const timeFrom = (now: number, seconds: number): number => Math.ceil(now / 1000 + seconds) * 1000

/** The later of a cluster's expiry and its hold, as far as they can be read; undefined without either. */
export const endOf = ({ expiry, hold }: FoundCluster): number | undefined =>
  timeIn(mergeReadings(expiry, hold))

/** What a sweep does with a cluster, and why. */
export interface SweepDecision {
  readonly decision: 'keep' | 'mark' | 'remove'
  readonly why: string
}

/** What a sweep does with an image, and why. */
export interface ImageDecision {
  readonly decision: 'keep' | 'remove'
  readonly why: string
  /** Set if it stays only until somebody corrects its expiry tag. */
  readonly isUnreadable?: true
}

/** Keeps an image or a save whose expiry is no time; undefined for any other. */
export function keepIfUnreadable(expiry: TimeReading): ImageDecision | undefined {
  const why = describeUnreadableTag('expires-at', expiry)
  return why === undefined ? undefined : { decision: 'keep', why, isUnreadable: true }
}

/** Keeps an image, a save or a snapshot that somebody holds; undefined for any other. `now` is in milliseconds since the epoch. */
export function keepIfHeld(hold: TimeReading, now: number): ImageDecision | undefined {
  const why = describeUnreadableTag('hold-until', hold)
  if (why) return { decision: 'keep', why, isUnreadable: true }
  return hold.state === 'time' && hold.at > now
    ? { decision: 'keep', why: `held until ${timeTag(hold.at)}` }
    : undefined
}

/** The expiry of an image or a save, as the reason of a decision. */
export const describeExpiry = (expiry: TimeReading): string =>
  expiry.state === 'time' ? `expires-at ${timeTag(expiry.at)}` : 'it has no expires-at tag'

/** How long a cluster without an expiry is kept after it was marked. */
export const GRACE_MS = 30 * 60_000

/** Quotes a tag that keeps the cluster because it is no time; undefined without one. */
export const describeUnreadable = ({ hold, expiry }: FoundCluster): string | undefined =>
  describeUnreadableTag('hold-until', hold) ?? describeUnreadableTag('expires-at', expiry)

/** Why the tags forbid a sweep to delete the cluster now; undefined if they don't. */
export function reasonToKeep(cluster: FoundCluster, now: number): string | undefined {
  const { expiry, hold } = cluster
  if (timeIn(expiry) === NEVER) return 'it is protected'
  if (timeIn(expiry) === UNLIMITED) return 'it has no ttl'
  const unreadable = describeUnreadable(cluster)
  if (unreadable) return unreadable
  if (hold.state === 'time' && hold.at > now) return `held until ${timeTag(hold.at)}`
  return isAfter(expiry, now) ? describeExpiry(expiry) : undefined
}

/** Decides by the tags alone. A cluster without an expiry is marked first, and deleted by a later sweep. */
export function decideSweep(cluster: FoundCluster, now: number): SweepDecision {
  const { expiry, mark } = cluster
  const kept = reasonToKeep(cluster, now)
  if (kept) return { decision: 'keep', why: kept }
  const why = describeExpiry(expiry)
  if (expiry.state === 'time') return { decision: 'remove', why }
  if (mark.state !== 'marked') return { decision: 'mark', why }
  return {
    decision: now - mark.at >= GRACE_MS ? 'remove' : 'keep',
    why: `${why}; marked at ${timeTag(mark.at)}`,
  }
}
