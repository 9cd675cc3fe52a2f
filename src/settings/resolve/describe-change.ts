import { isObject } from '../../decisions/values/yaml-object.ts'
import { durationText, isDuration, isSame, UNKNOWN } from '../stored/kept-settings.ts'
import { findEntry } from '../table/inputs.ts'

/** `1 → 2`, or `adds debug; removes kubelet-arg`. Values of files, scripts and URLs are left out, as they may be secret. */
export function describeChange(name: string, before: unknown, after: unknown): string {
  const next = keysOf(after)
  if (!next)
    return findEntry(name)?.isFreeText ? 'changes' : `${showValue(name, before)} → ${showValue(name, after)}`
  const all = differences(keysOf(before) ?? new Map(), next)
  const parts = VERBS.flatMap((verb) => {
    const paths = all.filter((one) => one.verb === verb).map(({ path }) => path)
    return paths.length ? `${verb} ${paths.join(', ')}` : []
  })
  if (before === UNKNOWN) parts.push('the previous entries are unknown, and remain on existing nodes')
  return parts.join('; ') || 'same entries'
}

const VERBS = ['adds', 'changes', 'removes'] as const

type Keys = ReadonlyMap<string, unknown>

interface Difference {
  readonly verb: (typeof VERBS)[number]
  /** `gpu.taints` */
  readonly path: string
}

/** A new value replaces the whole old one, so what a nested mapping loses is named too. */
const differences = (old: Keys, next: Keys, prefix = ''): Difference[] =>
  [...new Set([...next.keys(), ...old.keys()])].flatMap((key): Difference[] => {
    const [path, before, after] = [`${prefix}${key}`, old.get(key), next.get(key)]
    if (!old.has(key)) return [{ verb: 'adds', path }]
    if (!next.has(key)) return [{ verb: 'removes', path }]
    if (isObject(before) && isObject(after))
      return differences(entriesOf(before), entriesOf(after), `${path}.`)
    return isSame(before, after) ? [] : [{ verb: 'changes', path }]
  })

const entriesOf = (mapping: object): Keys => new Map(Object.entries(mapping))

function keysOf(value: unknown): Keys | undefined {
  if (Array.isArray(value))
    return new Map(value.map((item) => [String(isObject(item) ? item['name'] : item), item]))
  return isObject(value) ? entriesOf(value) : undefined
}

/** A value that is no file or script, as a user would write it. */
export const showValue = (name: string, value: unknown): string =>
  value === UNKNOWN ? 'unknown' : `${isDuration(name, value) ? durationText(value) : (value ?? '')}` || 'none'
