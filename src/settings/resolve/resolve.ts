import { changedCiliumValues } from '../../decisions/cilium/cilium-settings.ts'
import { type AppliedRecord, withApplied } from '../stored/applied-record.ts'
import { type KnownSettings, knownOf, type StoredSettings, withoutSettings } from '../stored/kept-settings.ts'
import { findOutdatedMachines, type OutdatedMachines } from '../stored/outdated-machines.ts'
import { findEntry } from '../table/inputs.ts'
import type { InputError } from '../table/settings.ts'
import type { ClusterSpec } from '../table/spec.ts'
import { type Desired, desiredSettings } from './desired-settings.ts'
import { type Intent, mayCreate, restartsNodes } from './intent.ts'
import type { FoundCluster, Observed } from './observed.ts'
import { defaultsOf, findOmitted, omissionFaults, recordFiles } from './omitted-keys.ts'
import type { Requested } from './request.ts'
import { resolveApplied } from './resolve-applied.ts'
import { type LifetimeChange, resolveLifetime } from './resolve-lifetime.ts'
import { dictatedBySnapshot, inheritedFromBackup } from './restored-settings.ts'
import { validateChange } from './validate-change.ts'

/** How a run changes the settings of a cluster. */
export interface SettingChanges extends Omit<Desired, 'spec' | 'faults'>, LifetimeChange, FoundCluster {
  /** What the user gave, and what a restore adds to that. */
  readonly chosen: KnownSettings
  /** The names of those that get their default, because they have left the config file. */
  readonly reverted: readonly string[]
  /** Whether the run gives existing resources all the changes that it can, as `up` does. */
  readonly appliesAll: boolean
  /** The machines that lack a setting, and the names of the settings for which the user has ordered their restart or replacement. */
  readonly outdated: OutdatedMachines
  readonly ordered: readonly string[]
  /** Which config file has set which keys, once the reverted ones are applied. */
  readonly files: AppliedRecord['files']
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
 * 4. the change of RKE2's settings that an interrupted run has begun, in the next `up` or `upgrade`
 * 5. the default of a key that has left the config file from which it came, in `up`
 * 6. what a restore inherits from its backup, unless the same cluster has stored a later value
 * 7. what follows from a setting that the user gave, such as a schedule from `backup-to`
 * 8. what the user gave: `config`, then the inputs
 * 9. what the snapshot of a restore dictates
 *
 * A setting that can't change while the cluster exists keeps its stored value, and another one is a fault.
 */
export function resolve(request: Requested, observed: Observed, intent: Intent): Resolved {
  const current = withoutSettings(withSetupDefaults(observed), request.unused ?? [])
  const inherited = inheritedFromBackup(request, observed)
  const appliesAll = intent === 'apply'
  const omitted = findOmitted(request, observed)
  const reverted = appliesAll ? defaultsOf(omitted, request.chosen, observed) : {}
  const brought = broughtAlong(request.chosen, { ...current.settings, ...reverted, ...inherited }, intent)
  const chosen = { ...reverted, ...inherited, ...brought, ...request.chosen, ...dictatedBySnapshot(request) }
  const situation = {
    exists: observed.exists,
    restarts: restartsNodes(intent),
    appliesAll,
    names: request.names,
  }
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
  const run = { intent, omitted, reverted: Object.keys(reverted), given: request }
  const changes = describeChanges({ ...desired, spec }, { ...run, chosen }, { ...observed, current })
  const harmful = omissionFaults(run.reverted, chosen, observed)
  // Other faults would follow from defaults that the user hasn't asked for.
  const all = harmful.length ? harmful : [...desired.faults, ...faults]
  return { spec, changes: { ...changes, ...lifetime }, faults: all, warnings }
}

const broughtAlong = (given: KnownSettings, settings: KnownSettings, intent: Intent): KnownSettings =>
  Object.assign(
    {},
    ...Object.entries(given).map(([name, value]) => findEntry(name)?.brings?.(value, { settings, intent })),
  )

const withSetupDefaults = ({ current, setup: { kmsKey, iamPath } }: Observed): StoredSettings => ({
  ...current,
  settings: { ...current.settings, ...knownOf({ 'kms-key': kmsKey, 'iam-path': iamPath }) },
})

/** A deployment may not delete the parameter, so an empty file takes the place of a removed one. */
const resolveRegistries = (chosen: KnownSettings, { registries }: Observed): string =>
  'registries' in chosen ? String(chosen['registries']) || (registries && '{}') : registries

interface Run {
  readonly intent: Intent
  readonly given: Requested
  readonly chosen: KnownSettings
  /** The keys that have left the config file, and those of them that get their default in this run. */
  readonly omitted: readonly string[]
  readonly reverted: readonly string[]
}

function describeChanges(
  { faults: _, ...wanted }: Desired,
  { intent, given, chosen, omitted, reverted }: Run,
  observed: Observed,
): Omit<SettingChanges, keyof LifetimeChange> {
  const { cluster, current, exists, registries, storage } = observed
  const { spec, ...desired } = wanted
  const { names } = given
  const appliesAll = intent === 'apply'
  const lacksRegistries = exists && cluster.progress === 'started' && spec.registries !== registries
  const changed = lacksRegistries ? [...desired.changedNames, 'registries'] : desired.changedNames
  // A failed restart stores the former value again, so a reverted key stays with its file until the run has ended.
  const files = recordFiles(given, observed, { changed, omitted: appliesAll ? reverted : omitted })
  const record = {
    ...resolveApplied(wanted, { ...cluster, registries }, mayCreate(intent) ? Object.keys(chosen) : []),
    files,
  }
  const after = withApplied(desired.after, record)
  // A workflow gives all settings in each run. A person signals that they are complete by giving the size.
  const givesAllSettings = 'servers' in chosen && names.includes('server-instance-type')
  return {
    ...cluster,
    ...desired,
    chosen,
    reverted,
    appliesAll,
    outdated: findOutdatedMachines(after, cluster.nodes),
    ordered: record.ordered,
    files: appliesAll ? recordFiles(given, observed, { changed, omitted: [] }) : files,
    after,
    afterRestart: withApplied(desired.afterRestart, record),
    unapplied: lacksRegistries && !appliesAll ? [...desired.unapplied, 'registries'] : desired.unapplied,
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
