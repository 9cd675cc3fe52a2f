import { compareRelease, type Finding, UPDATE } from './compare.ts'
import { CILIUM_VALUES, isInstalled, knownRelease, type StandIn, settingsOf } from './known-release.ts'
import { readRelease } from './read-release.ts'
import { writeData } from './write-data.ts'

export interface CompareOptions {
  /** Contains the files of one release. */
  readonly directory: string
  readonly arch: 'amd64' | 'arm64'
  readonly helm: string
  readonly standIn: StandIn
  /** The repository, to add the release to its generated data. */
  readonly update?: string
}

export interface Comparison {
  readonly release: string
  readonly findings: readonly Finding[]
  /** Files with generated data that were changed. */
  readonly updated: readonly string[]
  /** The differences, as Markdown. */
  readonly report: string
}

/** Compares a release with what the code knows. @throws UserError when the release can't be read */
export function compareDirectory({ directory, arch, helm, standIn, update }: CompareOptions): Comparison {
  const how = { known: settingsOf(), ciliumValues: CILIUM_VALUES, installs: isInstalled }
  const release = readRelease({ directory, arch, helm, ...how })
  const { version } = release
  const all = compareRelease(release, knownRelease(version, arch, standIn))
  const updated = update === undefined ? [] : writeData(update, release)
  const findings = update === undefined ? all : all.filter(({ fix }) => fix !== UPDATE)
  return { release: version, findings, updated, report: reportOf(version, findings) }
}

/** The differences of one release as Markdown, which reads as well in a terminal. */
function reportOf(version: string, findings: readonly Finding[]): string {
  if (!findings.length) return `## RKE2 ${version}\n\nNothing differs from what this code knows.\n`
  const groups = new Map<string, Finding[]>()
  for (const finding of findings) {
    const { part, change, why } = finding
    const key = [part, change, why].join()
    groups.set(key, [...(groups.get(key) ?? []), finding])
  }
  const updates = findings.some(({ fix }) => fix === UPDATE)
  return [
    `## RKE2 ${version}`,
    '',
    ...[...groups.values()].flatMap((group) => linesOf(group, version)),
    ...(updates ? ['', `Generated data is renewed with \`${updateCommand(version)}\`.`] : []),
    '',
  ].join('\n')
}

const updateCommand = (version: string) => `npm run upstream -- ${version} ${UPDATE}`

function linesOf(group: readonly Finding[], version: string): string[] {
  const [first] = group
  if (!first) return []
  const { part, change, effect, why, fix } = first
  const names = group.map(({ what }) => `\`${what}\``).join(', ')
  return [
    `- ${part}, ${change}: ${names}`,
    `  - ${effect}: ${why}`,
    `  - fix: ${fix === UPDATE ? updateCommand(version) : fix}`,
  ]
}
