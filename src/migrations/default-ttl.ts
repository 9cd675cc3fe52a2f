import type { ClusterView } from '../decisions/state/cluster-view.ts'
import { UNLIMITED } from '../decisions/state/expiry.ts'
import { timeIn } from '../decisions/state/read-time.ts'
import { tagKeys } from '../decisions/state/tags.ts'

// Release 492a2bda and earlier ones gave a cluster without `ttl` four hours, and stored them as if somebody had chosen them.

/** They wrote four hours as `240m`, chosen or not. Today only a chosen `ttl` is stored, and four hours are `4h`. */
export const withoutDefaultTtl = (stored: Readonly<Record<string, unknown>>) =>
  stored['ttl'] === '240m' ? { ...stored, ttl: null } : stored

/** Whether a cluster on the user's own machines has an expiry that may be that default. Today's releases tag such machines with `ttl-checked`. */
export const mayHaveDefaultExpiry = ({ ownMachines, expiry }: ClusterView): boolean =>
  ownMachines.length > 0 &&
  !ownMachines.some((tags) => tagKeys.ttlChecked in tags) &&
  (timeIn(expiry) ?? 0) < UNLIMITED

/**
 * Removes the expiry of such a cluster, unless it has a stored `ttl`.
 * @param settings the stored settings; empty if they can't be read
 */
export const withoutDefaultExpiry = (view: ClusterView, settings: { ttl?: unknown }): ClusterView =>
  settings.ttl === undefined
    ? { ...view, expiry: { state: 'time', at: UNLIMITED }, expiresAt: UNLIMITED }
    : view
