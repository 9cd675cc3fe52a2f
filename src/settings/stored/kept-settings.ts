import * as z from 'zod'
import { asciiJson } from '../../decisions/values/ascii-json.ts'
import { isOfKind } from '../../decisions/values/value-kinds.ts'
import { withoutDefaultTtl } from '../../migrations/default-ttl.ts'
import { withDefaultExposeCidrs } from '../../migrations/empty-expose-cidrs.ts'
import { unknownAsNull } from '../../migrations/null-settings.ts'
import { entries, findEntry } from '../table/inputs.ts'
import { readSetting } from '../table/spec.ts'

/** The value of a setting that a cluster has, but that is not stored and can't be found out. */
export const UNKNOWN = Symbol('unknown')

/** Settings by name. One that is undefined is not used; one that is missing was never set. */
export type KnownSettings = Readonly<Record<string, unknown>>

/** The settings that a cluster keeps until somebody sets them again. */
export const keptNames: readonly string[] = Object.entries(entries)
  .filter(
    ([, { onChange }]) => onChange !== 'not-kept' && !(typeof onChange === 'object' && onChange.storedApart),
  )
  .map(([name]) => name)

/** What a cluster has stored. */
export interface StoredSettings {
  /** Values may be UNKNOWN. */
  readonly settings: KnownSettings
  /** Changes that need a restart of RKE2, and that some nodes may have already. The last one is to reach all. */
  readonly pending: readonly KnownSettings[]
}

function toStoredValue(name: string, value: unknown): unknown {
  if (isDuration(name, value)) return durationText(value)
  const isEmptyList = Array.isArray(value) && !value.length
  return isEmptyList && findEntry(name)?.stored?.spellsOutNone ? 'none' : (value ?? null)
}

const toJson = (settings: KnownSettings) =>
  Object.fromEntries(
    Object.entries(settings)
      .filter(([, value]) => value !== UNKNOWN)
      .map(([name, value]) => [name, toStoredValue(name, value)]),
  )

export const isSame = (one: unknown, other: unknown): boolean =>
  (one === UNKNOWN) === (other === UNKNOWN) && JSON.stringify(one) === JSON.stringify(other)

export const unknownIn = (settings: KnownSettings): string[] =>
  Object.keys(settings).filter((name) => settings[name] === UNKNOWN)

/** The settings as they are stored. */
export function settingsText(settings: KnownSettings, pending: readonly KnownSettings[] = []): string {
  const lists = Object.entries({ unknown: unknownIn(settings), pending: pending.map(toJson) })
  return asciiJson({
    ...toJson(settings),
    ...Object.fromEntries(lists.filter(([, list]) => list.length)),
  })
}

/** Whether a value is the seconds of a duration, which must be stored as text because `config` accepts nothing else. */
export function isDuration(name: string, value: unknown): value is number {
  const schema = findEntry(name)?.schema
  return typeof value === 'number' && schema !== undefined && isOfKind(schema, 'duration')
}

/** `30d` for 2,592,000 seconds. */
export function durationText(seconds: number): string {
  if (seconds % 86_400 === 0) return `${seconds / 86_400}d`
  if (seconds % 3600 === 0) return `${seconds / 3600}h`
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`
}

const storedJson = z.looseObject({
  unknown: z.array(z.string()).default([]),
  pending: z.array(z.looseObject({})).default([]),
})

/** Settings that this release does not know, or no longer accepts, are left out. */
export function parseStored(text = '{}'): StoredSettings {
  const { unknown, pending, ...values } = storedJson.parse(JSON.parse(text))
  const asUnknown = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, UNKNOWN]))
  const settings = {
    ...asUnknown(unknown),
    ...fromJson(withDefaultExposeCidrs(withoutDefaultTtl(values))),
    ...asUnknown(unknownAsNull(values)),
  }
  return { settings, pending: pending.map(fromJson) }
}

/** The stored settings whose values are known. */
export const parseSettings = (text: string): KnownSettings => withoutUnknown(parseStored(text).settings)

export const withoutUnknown = (settings: KnownSettings): KnownSettings =>
  Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== UNKNOWN))

/** The settings that are known and in use. */
export const knownOf = (settings: KnownSettings) =>
  Object.fromEntries(Object.entries(withoutUnknown(settings)).filter(([, value]) => value !== undefined))

const fromJson = (values: KnownSettings): KnownSettings =>
  Object.fromEntries(
    Object.entries(values).flatMap(([name, value]) => {
      if (!Object.hasOwn(entries, name)) return []
      if (value === null) return [[name, undefined]]
      const setting = readSetting(name, value)
      return 'value' in setting ? [[name, setting.value]] : []
    }),
  )

export const withoutSettings = (stored: StoredSettings, names: readonly string[]): StoredSettings => ({
  ...stored,
  settings: Object.fromEntries(Object.entries(stored.settings).filter(([name]) => !names.includes(name))),
})

/** Whether two values of a setting mean the same. */
export function isSameSetting(name: string, one: unknown, other: unknown): boolean {
  const { canonical = (value: unknown) => value } = findEntry(name) ?? {}
  return isSame(canonical(one), canonical(other))
}

/** These settings, a missing one as undefined. */
export const pick = (settings: KnownSettings, names: readonly string[]): KnownSettings =>
  Object.fromEntries(names.map((name) => [name, settings[name]]))
