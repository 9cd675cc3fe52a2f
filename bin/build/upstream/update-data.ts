import type { KnownReleases } from '../../../src/decisions/rke2/rke2-releases.ts'
import { type Key, readKeys } from '../../../src/decisions/rke2/rke2-settings.ts'
import type { ChartTree } from './chart-tree.ts'
import type { Release } from './release.ts'

// The data of a file with a release added, as text. Nothing here reads or writes files.

interface Numbers {
  readonly minor: number
  readonly patch: number
}

/** Adds a release, with its minor of Cilium. */
export function withRelease(known: KnownReleases, { minor, patch }: Numbers, cilium: number): KnownReleases {
  const { newest = 0, cilium: firsts = {} } = known[minor] ?? {}
  // For each minor of Cilium, the table has the first patch of RKE2 that ships it. A new minor of RKE2 starts at patch 0, whichever patch was checked.
  const first = Object.keys(firsts).length ? Math.min(firsts[cilium] ?? patch, patch) : 0
  return { ...known, [minor]: { newest: Math.max(newest, patch), cilium: { ...firsts, [cilium]: first } } }
}

/** The table as it stands in rke2-releases.ts. */
export const writeReleases = (known: KnownReleases): string =>
  Object.entries(known)
    .map(([minor, { newest, cilium }]) => {
      const firsts = Object.entries(cilium).map(([one, patch]) => `${one}: ${patch}`)
      return `  ${minor}: { newest: ${newest}, cilium: { ${firsts.join(', ')} } },`
    })
    .join('\n')

/** Adds the settings of a release. @param minors of RKE2 that the code knows */
export function withSettings(
  text: string,
  { settings }: Pick<Release, 'settings'>,
  { minor, patch }: Numbers,
  minors: readonly number[],
): string {
  const lines = readKeys(text)
  for (const [name, { type, roles, since }] of lines)
    if (type !== 'k3s') lines.set(name, { type, roles, since: sinceOf(since, name in settings) })
  for (const [name, { takes, roles }] of Object.entries(settings)) {
    const known = lines.get(name)
    const isNew = !known || known.type === 'k3s'
    lines.set(name, { type: takes, roles, since: isNew ? firstSeen() : known.since })
  }
  return [...lines]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(writeLine)
    .join('\n')

  function sinceOf(since: Key['since'], has: boolean): Key['since'] {
    const first = since.get(minor) ?? 0
    // An older patch may lack what a newer one has.
    if (has ? patch >= first : patch < first) return since
    return withPatch(since, has ? patch : Number.POSITIVE_INFINITY)
  }
  function firstSeen(): Key['since'] {
    const older = minors.filter((one) => one < minor).map((one) => [one, Number.POSITIVE_INFINITY] as const)
    return withPatch(new Map(older), patch)
  }
  function withPatch(since: Key['since'], first: number): Key['since'] {
    return new Map([...since, [minor, first] as const].filter(([, one]) => one > 0))
  }
}

function writeLine([name, { type, roles, since }]: readonly [string, Key]): string {
  const patches = [...since]
    .sort(([a], [b]) => a - b)
    .map(([minor, patch]) => `${minor}.${patch === Infinity ? 'none' : patch}`)
  return [name, type, roles, patches.join(',')].join(' ').trim()
}

/** All keys of two charts of the same minor. */
export const union = (one: ChartTree, other: ChartTree): ChartTree =>
  Object.fromEntries(
    [...new Set([...Object.keys(one), ...Object.keys(other)])].map((key) => [
      key,
      union(one[key] ?? {}, other[key] ?? {}),
    ]),
  )

/** The lines of CHART_CRDS. @param crds by minor of Cilium */
export function writeCrds(crds: ReadonlyMap<number, readonly string[]>): string {
  const minors = (line: string) => [...crds].flatMap(([minor, lines]) => (lines.includes(line) ? minor : []))
  return [...new Set([...crds.values()].flat())]
    .sort((a, b) => (a < b ? -1 : 1))
    .map((line) => `${minors(line).sort((a, b) => a - b)} ${line}`)
    .join('\n')
}
