import { PULL_REQUEST_PREFIX } from '../permissions/repository.ts'
import { BACKSTOP_SECONDS, NEVER, timeFrom, UNLIMITED } from './expiry.ts'

/** What one run asks for. */
export interface LifetimeRequest {
  /** Seconds. */
  readonly ttl?: number | undefined
  /** Whether `ttl` is `none`. */
  readonly removesTtl?: boolean
  readonly protect?: boolean | undefined
  /** Whether `confirm` repeats the cluster's name. */
  readonly isConfirmed?: boolean | undefined
}

/** The cluster before the run. */
export interface LifetimeFacts {
  readonly name: string
  /** In milliseconds since the epoch; undefined if nothing of the cluster exists, or its tags were removed. */
  readonly expiresAt: number | undefined
  /** The `ttl` that an earlier run chose, in seconds. */
  readonly storedTtl: number | undefined
  readonly hasServers: boolean
  /** Whether it has machines, or has run and may have left volumes. */
  readonly mayHaveData: boolean
  /** On the user's own machines, or in a local cloud. There a forgotten cluster costs nothing. */
  readonly isFree: boolean
  readonly isUnnamed: boolean
  readonly isDeletedWithJob: boolean
  readonly isIsolated: boolean
}

export type Lifetime =
  /** In milliseconds since the epoch. */
  | { readonly outcome: 'set'; readonly expiresAt: number }
  | { readonly outcome: 'unchanged' }
  /** The cluster keeps its expiry, because the `ttl` would end it earlier. */
  | { readonly outcome: 'unconfirmed' }
  /** The run must be refused. */
  | { readonly outcome: 'ttl-required' }

/** Decides when a cluster ends. Only a lifetime that somebody chose does, except for the backstop of a cluster that is meant to be short. */
export function decideLifetime(request: LifetimeRequest, cluster: LifetimeFacts, now: number): Lifetime {
  const { ttl, protect, isConfirmed } = request
  if (protect) return endsAt(NEVER)
  if (cluster.expiresAt === NEVER) return protect === false ? liftProtection(ttl, cluster, now) : UNCHANGED
  if (request.removesTtl) return withoutEnd(cluster, now)
  if (ttl === undefined) return decideWithoutTtl(cluster, now)
  const endsEarlier = timeFrom(now, ttl) < (cluster.expiresAt ?? now)
  return endsEarlier && cluster.mayHaveData && !isConfirmed
    ? { outcome: 'unconfirmed' }
    : endsAt(timeFrom(now, ttl))
}

const UNCHANGED: Lifetime = { outcome: 'unchanged' }
const TTL_REQUIRED: Lifetime = { outcome: 'ttl-required' }
const endsAt = (expiresAt: number): Lifetime => ({ outcome: 'set', expiresAt })

/** A stored `ttl` doesn't count here: it was chosen before somebody found the cluster worth protecting. */
function liftProtection(ttl: number | undefined, cluster: LifetimeFacts, now: number): Lifetime {
  return ttl === undefined ? withoutEnd(cluster, now) : endsAt(timeFrom(now, ttl))
}

/** Only `protect` keeps machines that cost money for ever. */
function withoutEnd(cluster: LifetimeFacts, now: number): Lifetime {
  if (cluster.isFree) return endsAt(UNLIMITED)
  return cluster.isDeletedWithJob ? endsAt(timeFrom(now, BACKSTOP_SECONDS)) : TTL_REQUIRED
}

function decideWithoutTtl(cluster: LifetimeFacts, now: number): Lifetime {
  const { expiresAt = now, storedTtl, isFree, hasServers } = cluster
  const hasEnd = hasServers && cluster.expiresAt !== undefined
  if (!isFree && !hasEnd && storedTtl === undefined && !isShortLived(cluster)) return TTL_REQUIRED
  if (expiresAt > now) return UNCHANGED
  // It is new, or it has expired and is in use again.
  if (isFree && storedTtl === undefined) return endsAt(UNLIMITED)
  return endsAt(timeFrom(now, storedTtl ?? BACKSTOP_SECONDS))
}

const isShortLived = ({ name, isUnnamed, isDeletedWithJob, isIsolated }: LifetimeFacts): boolean =>
  isUnnamed || isDeletedWithJob || isIsolated || name.startsWith(PULL_REQUEST_PREFIX)
