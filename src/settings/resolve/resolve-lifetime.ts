import { decideLifetime, type Lifetime } from '../../decisions/state/lifetime.ts'
import type { Settings } from '../table/settings.ts'
import { type ClusterSpec, isIsolated } from '../table/spec.ts'
import type { Observed } from './observed.ts'
import type { Requested } from './request.ts'

/** What a run does to the end of its cluster. Times are in milliseconds since the epoch. */
export interface LifetimeChange {
  readonly lifetime: Lifetime['outcome']
  /** The expiry that the run asks for; undefined if it stays. */
  readonly expiresAt: number | undefined
  /** The expiry before the run; undefined for a new cluster, and if the action has no input `ttl`. */
  readonly formerExpiry: number | undefined
}

/** Only an action with the input `ttl` changes the end of a cluster. */
export function resolveLifetime(
  spec: ClusterSpec,
  { chosen, names, isConfirmed, isUnnamed = false }: Requested,
  { cluster: { nodes, view, progress }, current, expiresAt: formerExpiry, isFreeCloud, now }: Observed,
): LifetimeChange {
  if (!names.includes('ttl')) return { lifetime: 'unchanged', expiresAt: undefined, formerExpiry: undefined }
  const { ttl, protect }: Partial<Settings> = chosen
  const { ttl: storedTtl } = current.settings
  const decided = decideLifetime(
    { ttl, removesTtl: 'ttl' in chosen && ttl === undefined, protect, isConfirmed },
    {
      name: spec.clusterName,
      expiresAt: formerExpiry,
      storedTtl: typeof storedTtl === 'number' ? storedTtl : undefined,
      hasServers: nodes.servers.length > 0,
      mayHaveData: view.hasNodes || progress !== 'new',
      isFree: spec.machines === 'own' || isFreeCloud,
      isUnnamed,
      isDeletedWithJob: spec.teardown === 'always',
      isIsolated: isIsolated(spec),
    },
    now,
  )
  const expiresAt = decided.outcome === 'set' ? decided.expiresAt : undefined
  return { lifetime: decided.outcome, expiresAt, formerExpiry }
}
