import { changedCiliumValues } from '../../decisions/cilium/cilium-settings.ts'
import { withApplied } from '../stored/applied-record.ts'
import { type KnownSettings, knownOf, type StoredSettings, withoutSettings } from '../stored/kept-settings.ts'
import { findEntry } from '../table/inputs.ts'
import type { InputError } from '../table/settings.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { type Desired, desiredSettings } from './desired-settings.ts'
import type { Intent } from './intent.ts'
import type { FoundCluster, Observed } from './observed.ts'
import type { Requested } from './request.ts'
import { resolveApplied } from './resolve-applied.ts'
import { type LifetimeChange, resolveLifetime } from './resolve-lifetime.ts'
import { dictatedBySnapshot, inheritedFromBackup } from './restored-settings.ts'
import { validateChange } from './validate-change.ts'

/** How a run changes the settings of a cluster. */
export interface SettingChanges extends Omit<Desired, 'spec' | 'faults'>, LifetimeChange, FoundCluster {
  /** What the user gave, and what a restore adds to that. */
  readonly chosen: KnownSettings
  /** Names of changed values of Cilium. */
  readonly cilium: readonly string[]
  /** Whether all settings of the cluster are known, and not only those that AWS shows. */
  readonly isComplete: boolean
  /** Whether the stored settings were deleted, and neither a server nor this run has them. */
  readonly areLost: boolean
}

export interface Resolved {
  /** The final settings. */
  readonly spec: ClusterSpec
  readonly changes: SettingChanges
  /** If there are any, the run must be refused. */
  readonly faults: readonly InputError[]
  readonly warnings: readonly string[]
}

/**
 * Decides the settings that a cluster has after a run. Each source overrides those above it:
 *
 * 1. the defaults of the table
 * 2. the defaults of `setup`'s stack
 * 3. what the cluster has stored, or the save that it is a copy of
 * 4. the change that an interrupted `upgrade` has begun, in the next `upgrade`
 * 5. what a restore inherits from its backup, unless the same cluster has stored a later value
 * 6. what follows from a setting that the user gave, such as a schedule from `backup-to`
 * 7. what the user gave: `config`, then the inputs
 * 8. what the snapshot of a restore dictates
 *
 * A setting that can't change while the cluster exists keeps its stored value, and another one is a fault.
 */
export function resolve(request: Requested, observed: Observed, intent: Intent): Resolved {
  const current = withoutSettings(withSetupKey(observed), request.unused ?? [])
  const inherited = inheritedFromBackup(request, observed)
  const brought = broughtAlong(request.chosen, { ...current.settings, ...inherited }, intent)
  const chosen = { ...inherited, ...brought, ...request.chosen, ...dictatedBySnapshot(request) }
  const situation = { exists: observed.exists, restarts: intent === 'upgrade', names: request.names }
  const asked = desiredSettings(current, chosen, situation)
  const lifetime = resolveLifetime(asked.spec, { ...request, chosen }, { ...observed, current })
  // The cluster keeps the `ttl` that its expiry comes from.
  const { ttl: _, ...withoutTtl } = chosen
  const desired =
    lifetime.lifetime === 'unconfirmed' ? desiredSettings(current, withoutTtl, situation) : asked
  const spec = {
    ...desired.spec,
    registries: resolveRegistries(chosen, observed),
    permissionsBoundary: desired.spec.permissionsBoundary ?? observed.setup.boundary,
  }
  const { faults, warnings } = validateChange(spec, { chosen, intent }, { ...observed, current })
  const changes = describeChanges({ ...desired, spec }, { ...request, chosen }, { ...observed, current })
  return { spec, changes: { ...changes, ...lifetime }, faults: [...desired.faults, ...faults], warnings }
}

const broughtAlong = (given: KnownSettings, settings: KnownSettings, intent: Intent): KnownSettings =>
  Object.assign(
    {},
    ...Object.entries(given).map(([name, value]) => findEntry(name)?.brings?.(value, { settings, intent })),
  )

const withSetupKey = ({ current, setup: { kmsKey } }: Observed): StoredSettings =>
  kmsKey ? { ...current, settings: { ...current.settings, 'kms-key': kmsKey } } : current

/** A deployment may not delete the parameter, so an empty file takes the place of a removed one. */
const resolveRegistries = (chosen: KnownSettings, { registries }: Observed): string =>
  'registries' in chosen ? String(chosen['registries']) || (registries && '{}') : registries

function describeChanges(
  { spec, faults: _, ...desired }: Desired,
  { chosen, names }: Requested,
  { cluster, current, exists, registries, storage }: Observed,
): Omit<SettingChanges, keyof LifetimeChange> {
  const record = resolveApplied(spec, { ...cluster, registries })
  const lacksRegistries = exists && cluster.progress === 'started' && spec.registries !== registries
  // A workflow gives all settings in each run. A person signals that they are complete by giving the size.
  const givesAllSettings = 'servers' in chosen && names.includes('server-instance-type')
  return {
    ...cluster,
    ...desired,
    chosen,
    after: withApplied(desired.after, record),
    afterRestart: withApplied(desired.afterRestart, record),
    unapplied: lacksRegistries ? [...desired.unapplied, 'registries'] : desired.unapplied,
    // The other steps of a chain have inputs for the rest.
    unknown: desired.unknown.filter((name) => !names.includes('config') || names.includes(name)),
    cilium: exists ? changedCiliumValues({ ...spec, ...ciliumSettingsIn(current.settings) }, spec) : [],
    areLost: storage === 'deleted' && !givesAllSettings,
    isComplete: !desired.unknown.length && (!exists || storage === 'stored' || storage === 'read-back'),
  }
}

/** The settings that decide Cilium's values, as far as they are known. */
const ciliumSettingsIn = ({ hubble, wireguard, 'cilium-values': ciliumValues, mesh }: KnownSettings) =>
  knownOf({ hubble, wireguard, ciliumValues, mesh })
