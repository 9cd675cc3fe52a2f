import { compareRelease, type Finding, UPDATE } from './compare.ts'
import { CILIUM_VALUES, isInstalled, knownRelease, type StandIn, settingsOf } from './known-release.ts'
import { readRelease } from './read-release.ts'
import { reportOf } from './report.ts'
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
