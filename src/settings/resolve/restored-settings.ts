import { type KnownSettings, parseSettings, pick } from '../stored/kept-settings.ts'
import { entries } from '../table/inputs.ts'
import type { RestoreKind } from '../table/setting.ts'
import type { Settings } from '../table/settings.ts'
import { chosenMachines } from '../table/topology.ts'
import type { Observed } from './observed.ts'
import type { Requested } from './request.ts'
import { withoutBucket } from './without-bucket.ts'

/** What a backup says about the cluster that it was taken of. */
export interface RestoredFrom {
  /** The URL or path of the snapshot. */
  readonly place: string
  /** The cluster's name; undefined for a snapshot that `backup` did not take. */
  readonly cluster: string | undefined
  /** Its settings, with `registries`. */
  readonly settings: KnownSettings
  readonly isProtected: boolean
  /** Whether its token is that of the lost cluster which the restore replaces. */
  readonly sharesToken: boolean
  /** What the snapshot's objects depend on: the ranges of addresses and the version of RKE2. */
  readonly fixed: KnownSettings
}

/** The settings that a run takes from a backup, unless the user gives others. Each entry of the table says whether it is among them. */
export function inheritedFromBackup(request: Requested, { cluster, registries }: Observed): KnownSettings {
  const keep = request.backupKeep ? { 'backup-keep': request.backupKeep } : {}
  if (!request.restore) return keep
  const { original } = request.restore
  const chosen: Partial<Settings> = request.chosen
  const isIsolated = chosen.isolate ?? true
  const restore: RestoreKind = {
    isIsolated,
    isReplacement: !isIsolated && original.cluster === chosen['cluster-name'],
    isTest: chosen.teardown === 'always',
    wasProtected: original.isProtected,
    lost: parseSettings(cluster.stored ?? '{}'),
  }
  // The tags of a lost cluster's remaining resources are more recent than its snapshot.
  const inheritsProtection =
    restore.isReplacement && original.isProtected && cluster.progress === 'new' && !restore.isTest
  // An isolated restore has stored settings that its original never had.
  const hasLaterSettings = restore.isReplacement && original.sharesToken && !restore.lost['isolate']
  const later = hasLaterSettings ? [...Object.keys(restore.lost), ...(registries ? ['registries'] : [])] : []
  const settings = Object.entries(withoutBucket(original.settings)).filter(([name]) => !later.includes(name))
  return {
    ...inheritedSettings(Object.fromEntries(settings), chosen, restore),
    ...(inheritsProtection ? { protect: true } : {}),
    ...(isIsolated ? { agents: 0, 'create-vpc': true } : {}),
    ...keep,
  }
}

function inheritedSettings(original: KnownSettings, chosen: Partial<Settings>, restore: RestoreKind) {
  const { machines } = chosenMachines(chosen)
  // Either of the two replaces both.
  const replaced = 'agents' in chosen || 'node-groups' in chosen ? ['agents', 'node-groups'] : []
  const inherited = Object.entries(entries).filter(
    ([name, { inRestore, only }]) =>
      original[name] !== undefined &&
      !replaced.includes(name) &&
      (only?.machines ?? machines) === machines &&
      typeof inRestore === 'function' &&
      inRestore(restore, original[name]),
  )
  return pick(
    original,
    inherited.map(([name]) => name),
  )
}

/** The settings of a restore that the user can't choose. */
export function dictatedBySnapshot({ chosen, restore }: Requested): KnownSettings {
  if (!restore) return {}
  const { fixed, place } = restore.original
  // A lost cluster of this name may have been a copy.
  return { ...fixed, from: undefined, 'restore-from': place, isolate: chosen['isolate'] ?? true }
}
