import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readChartKeys } from '../../../src/decisions/cilium/cilium-chart.ts'
import { CHART_CRDS } from '../../../src/decisions/cilium/cilium-chart-crds.ts'
import { KEYS as CHART_KEYS, CHARTS } from '../../../src/decisions/cilium/cilium-chart-keys.ts'
import { crdsOfMinor } from '../../../src/decisions/cilium/cilium-crds.ts'
import { KEYS as SETTING_KEYS } from '../../../src/decisions/rke2/rke2-keys.ts'
import { KNOWN_RELEASES, numbersOf } from '../../../src/decisions/rke2/rke2-releases.ts'
import { treeOfMinor, writeChartKeys } from './chart-keys.ts'
import { isOlder } from './compare.ts'
import type { Release } from './release.ts'
import { union, withRelease, withSettings, writeCrds, writeReleases } from './update-data.ts'

const COMMAND = 'npm run upstream -- VERSION --update'

/** Adds a release to the data of src/decisions. @returns the files that have changed, from the root of the repository */
export function writeData(root: string, release: Pick<Release, 'version' | 'settings' | 'cilium'>): string[] {
  const { minor = 0, patch = 0 } = numbersOf(release.version)
  const cilium = Number(release.cilium.version.split('.')[1])
  const releases = withRelease(KNOWN_RELEASES, { minor, patch }, cilium)
  const settings = withSettings(SETTING_KEYS, release, { minor, patch }, Object.keys(releases).map(Number))
  const table = /(?<=^export const KNOWN_RELEASES.*\n)[\s\S]*?(?=\n\}\n)/m
  const texts: Record<string, (before: string) => string> = {
    'rke2/rke2-releases.ts': (before) => before.replace(table, writeReleases(releases)),
    'rke2/rke2-keys.ts': () =>
      `// Generated from the help of RKE2's releases: ${COMMAND}\nexport const KEYS = \`\n${settings}\`\n`,
    'cilium/cilium-chart-keys.ts': () => chartKeysFile(release.cilium, cilium),
    'cilium/cilium-chart-crds.ts': () => chartCrdsFile(release.cilium, cilium),
  }
  return Object.entries(texts).flatMap(([name, textOf]) => {
    const path = `src/decisions/${name}`
    const before = readFileSync(join(root, path), 'utf8')
    const text = textOf(before)
    if (text === before) return []
    writeFileSync(join(root, path), text)
    return path
  })
}

function chartCrdsFile({ version, crds }: Release['cilium'], minor: number): string {
  const known = Object.keys(CHARTS).map((one) => [Number(one), crdsOfMinor(CHART_CRDS, Number(one))] as const)
  const stays = isOlder(version, CHARTS[minor] ?? '')
  const lines = writeCrds(new Map([...known, ...(stays ? [] : [[minor, crds.objects] as const])]))
  return `// Generated from the charts of RKE2's releases: ${COMMAND}
/**
 * The values with which Cilium's chart has objects that need CRDs. A line has the minors of Cilium, the API group, and conditions as in
 * value-conditions.ts that are all met.
 */
export const CHART_CRDS = \`
${lines}
\`
`
}

function chartKeysFile({ version, keys }: Release['cilium'], minor: number): string {
  const known = readChartKeys(CHART_KEYS)
  const minors = Object.keys(CHARTS).map(Number)
  const trees = Object.fromEntries(minors.map((one) => [one, treeOfMinor(known, one)]))
  const before = CHARTS[minor] ?? ''
  const stays = before !== '' && isOlder(version, before)
  const charts = { ...CHARTS, [minor]: stays ? before : version }
  const all = { ...trees, [minor]: stays ? union(trees[minor] ?? {}, keys) : keys }
  const written = Object.entries(charts).map(([one, chart]) => `  ${one}: '${chart}',\n`)
  const [oldest, newest] = [Math.min(...minors, minor), Math.max(...minors, minor)]
  return `// Generated from the charts of RKE2's releases: ${COMMAND}
/** The newest chart that was compared, by minor of Cilium. */
export const CHARTS: Readonly<Record<number, string>> = {
${written.join('')}}
export const OLDEST_MINOR = ${oldest}
export const NEWEST_MINOR = ${newest}
export const KEYS = \`
${writeChartKeys(all)}\`
`
}
