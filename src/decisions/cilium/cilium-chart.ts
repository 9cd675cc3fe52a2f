import { FIRST_MINOR, KNOWN_RELEASES, numbersOf } from '../rke2/rke2-releases.ts'
import { didYouMean, isMisspelling } from '../values/did-you-mean.ts'
import { isObject, type YamlObject } from '../values/yaml-object.ts'
import { KEYS, NEWEST_MINOR, OLDEST_MINOR } from './cilium-chart-keys.ts'

/** First and last minor version of Cilium that the chart may have: `[18, 18]` is Cilium 1.18. */
export type ChartMinors = readonly [first: number, last: number]

const ANY_MINOR: ChartMinors = [OLDEST_MINOR, NEWEST_MINOR]

/** Which Cilium a release of RKE2 contains, as far as `version` says it: `v1.35.4+rke2r1`, `v1.35`, `stable`. */
export function chartMinors(version: string | undefined): ChartMinors {
  if (version === undefined) return ANY_MINOR
  const { minor, patch = Number.POSITIVE_INFINITY } = numbersOf(version)
  if (minor === undefined) return [19, NEWEST_MINOR]
  const known = KNOWN_RELEASES[minor]
  if (!known) return minor < FIRST_MINOR ? ANY_MINOR : [NEWEST_MINOR, NEWEST_MINOR]
  const having = Object.entries(known.cilium).filter(([, since]) => since <= patch)
  const cilium = Math.max(...having.map(([one]) => Number(one)))
  // A later patch may have a newer one.
  return [cilium, patch > known.newest ? NEWEST_MINOR : cilium]
}

interface ChartKey {
  /** The minors of Cilium that have this key. */
  readonly minors: ChartMinors
  /** Empty for a value, and for a map with arbitrary keys. */
  readonly below: ChartKeys
}
type ChartKeys = ReadonlyMap<string, ChartKey>

/** Parses the output of `generate-cilium-keys.mjs`. */
export function readChartKeys(text: string): ChartKeys {
  const groups: ChartKeys[] = []
  const open: Map<string, ChartKey>[] = [new Map()]
  for (const [token, name = '', since, until, group, opens] of text.matchAll(
    /(\w+)(?:>(\d+))?(?:<(\d+))?(?:=(\d+)|(\())?|\)/g,
  )) {
    if (token === ')') {
      groups.push(open.pop() ?? new Map())
      continue
    }
    const below: ChartKeys = opens ? new Map() : (groups[Number(group)] ?? new Map())
    const minors: ChartMinors = [Number(since ?? OLDEST_MINOR), Number(until ?? NEWEST_MINOR)]
    open.at(-1)?.set(name, { minors, below })
    if (opens) open.push(below as Map<string, ChartKey>)
  }
  return open[0] ?? new Map()
}

let known: ChartKeys | undefined

/** The keys of the charts of all supported RKE2 releases. Parsed on first use, since most runs have no cilium-values. */
const chartKeys = (): ChartKeys => {
  known ??= readChartKeys(KEYS)
  return known
}

// Short keys are too similar to each other: bgp, bpf.
const maxTypos = (key: string) => (key.length < 5 ? 0 : 2)

// All other keys called `enabled` are booleans, and the chart's schema rejects "true".
const NOT_BOOLEAN = [
  'hubble.metrics.enabled',
  'endpointRoutes.enabled',
  'envoy.enabled',
  'tls.secretSync.enabled',
]

/** Keys that any chart of `minors` would ignore or reject: misspelled ones, those of other minors, and those with a value instead of nested keys. */
export const chartKeyFaults = (values: YamlObject, minors: ChartMinors = ANY_MINOR): string[] =>
  checkKeys(values, chartKeys(), minors, '').flatMap(({ fault, mayBeNew }) => (mayBeNew ? [] : fault))

/** A sentence for each key that no chart in our tables has, although a newer one may. */
export const unknownChartKeys = (values: YamlObject): string[] =>
  checkKeys(values, chartKeys(), ANY_MINOR, '').flatMap(({ fault, mayBeNew }) => (mayBeNew ? fault : []))

interface KeyFault {
  readonly fault: string
  readonly mayBeNew?: boolean
}

const checkKeys = (values: YamlObject, keys: ChartKeys, minors: ChartMinors, place: string): KeyFault[] =>
  Object.entries(values).flatMap(([key, value]) => {
    const path = `${place}${key}`
    const known = keys.get(key)
    if (!known) {
      const names = [...keys.keys()]
      return {
        fault: `"${path}" is not a key of the chart${didYouMean(key, names, maxTypos(key))}`,
        mayBeNew: /^\w+$/.test(key) && !isMisspelling(key, names),
      }
    }
    const fault = minorFault(path, known.minors, minors) ?? valueFault(path, value, known.below)
    if (fault) return { fault: `"${path}" ${fault}` }
    return known.below.size && isObject(value) ? checkKeys(value, known.below, minors, `${path}.`) : []
  })

/** What replaced keys that were removed, from the comments of the last chart that had them. */
const REPLACED: Readonly<Record<string, string>> = {
  'encryption.strictMode.enabled': 'encryption.strictMode.egress.enabled',
  'encryption.strictMode.cidr': 'encryption.strictMode.egress.cidr',
  'encryption.strictMode.allowRemoteNodeIdentities': 'encryption.strictMode.egress.allowRemoteNodeIdentities',
  'clustermesh.enableMCSAPISupport': 'clustermesh.mcsapi.enabled',
}

function minorFault(
  path: string,
  [first, last]: ChartMinors,
  [oldest, newest]: ChartMinors,
): string | undefined {
  const instead = REPLACED[path]
  if (last < oldest) return `was removed in Cilium 1.${last + 1}${instead ? `: use ${instead}` : ''}`
  if (first > newest) return `needs Cilium 1.${first}, and this RKE2 version has 1.${newest}`
  return undefined
}

function valueFault(path: string, value: unknown, below: ChartKeys): string | undefined {
  if (/(^|\.)enabled$/.test(path) && typeof value !== 'boolean' && !NOT_BOOLEAN.includes(path))
    return 'must be true or false, without quotes'
  if (!below.size || isObject(value)) return undefined
  return `needs nested keys, not a value: ${[...below.keys()].slice(0, 4).join(', ')}`
}
