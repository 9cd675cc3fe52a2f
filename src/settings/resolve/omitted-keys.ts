import { type AppliedRecord, readApplied } from '../stored/applied-record.ts'
import {
  isSameSetting,
  type KnownSettings,
  keptNames,
  knownOf,
  pick,
  UNKNOWN,
} from '../stored/kept-settings.ts'
import { findEntry } from '../table/inputs.ts'
import { NO_WAY_BACK } from '../table/setting.ts'
import type { InputError } from '../table/settings.ts'
import { defaults, specOf } from '../table/spec.ts'
import { showValue } from './describe-change.ts'
import { isImplied, unappliedChange, valuesOf } from './desired-settings.ts'
import type { Observed } from './observed.ts'
import type { Requested } from './request.ts'

// A key that leaves the config file returns to its default, as with `kubectl apply`. The cluster remembers which file has set which keys.

/** The cluster has these too, but not among its stored settings. */
const KEPT_APART = ['registries', 'manifests', 'protect']

const REMEMBERED = [...keptNames, ...KEPT_APART].filter((name) => findEntry(name)?.ifOmitted !== 'stays')

/** The settings that this run's file has set before, and that the run doesn't give. */
export function findOmitted({ file, chosen }: Requested, { cluster, exists }: Observed): string[] {
  const keys = (exists && file && readApplied(cluster.stored).files?.[file.id]) || []
  return keys.filter((name) => !(name in chosen))
}

/** The defaults that take the place of omitted keys, as far as they change anything. */
export function defaultsOf(
  omitted: readonly string[],
  given: KnownSettings,
  { current }: Observed,
): KnownSettings {
  const values = pick(defaults(), omitted)
  const effective = effectiveValues({ ...current.settings, ...values, ...given })
  const states = [current.settings, { ...current.settings, ...current.pending.at(-1) }]
  const differs = (name: string, value: unknown) =>
    states.some((state) => !isSameSetting(name, state[name], value) && !isImplied(name, value, state))
  return Object.fromEntries(
    omitted
      // Node groups take the place of a number of agents.
      .filter((name) => name !== 'agents' || name in effective)
      .map((name) => [name, values[name] ?? effective[name]] as const)
      .filter(([name, value]) => KEPT_APART.includes(name) || differs(name, value)),
  )
}

/** Some defaults depend on other settings. */
const effectiveValues = (settings: KnownSettings) => valuesOf(specOf(knownOf(settings)), keptNames)

/** A fault for each default that would destroy or expose something, or that can't be applied. @param chosen includes the defaults */
export function omissionFaults(
  reverted: readonly string[],
  chosen: KnownSettings,
  { cluster, current }: Observed,
): InputError[] {
  const before: KnownSettings = { ...current.settings, protect: cluster.view.isProtected }
  const after = effectiveValues({ ...current.settings, ...chosen })
  return reverted.flatMap((name) => {
    const { ifOmitted, isFreeText } = findEntry(name) ?? {}
    const findHarm = unappliedChange(name)?.fixed ? NO_WAY_BACK : ifOmitted
    const harm =
      typeof findHarm === 'function' && before[name] !== UNKNOWN && findHarm(before[name], after[name], after)
    if (!harm) return []
    const keep =
      isFreeText || name === 'node-groups'
        ? 'Add it again'
        : `Write ${name}: ${showValue(name, before[name])} to keep it`
    const byDefault = name === 'protect' ? false : chosen[name]
    const change =
      findHarm === NO_WAY_BACK ? '' : `, or write ${name}: ${showValue(name, byDefault)} to change it`
    return { input: name, message: `it was removed from config, but ${harm}. ${keep}${change}` }
  })
}

type Files = NonNullable<AppliedRecord['files']>

/**
 * Which file has set which keys, after a run. A key no longer belongs to a file once another source has changed it.
 * @param omitted keys that stay with this run's file, because their defaults are not applied yet
 */
export function recordFiles(
  { file, chosen }: Requested,
  { cluster }: Observed,
  { changed, omitted }: { changed: readonly string[]; omitted: readonly string[] },
): Files {
  const earlier = readApplied(cluster.stored).files ?? {}
  const staysWith = (id: string) => (name: string) =>
    id === file?.id
      ? name in chosen && !changed.includes(name)
      : !changed.includes(name) && !file?.keys.includes(name)
  const files = Object.fromEntries(
    Object.entries(earlier).map(([id, keys]) => [id, keys.filter(staysWith(id))]),
  )
  if (file) {
    const keys = new Set([...(files[file.id] ?? []), ...file.keys, ...omitted])
    files[file.id] = REMEMBERED.filter((name) => keys.has(name))
  }
  return Object.fromEntries(Object.entries(files).filter(([, keys]) => keys.length))
}
