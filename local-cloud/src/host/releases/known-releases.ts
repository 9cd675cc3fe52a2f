import { DEFAULT_MINOR } from '../../../../src/decisions/rke2/default-minor.ts'

/** Versions of programs in a release, as its release notes list them (rancher/rke2-docs, docs/release-notes). */
interface Contents {
  readonly cilium: string
  readonly etcd: string
  /** Whether its charts have the failure policy `retry`, and its CRDs accept that (rancher/rke2, charts/build-chart.sh). */
  readonly hasRetry: boolean
  /** Whether its log has the number of images that it has imported (k3s-io/k3s#14266). */
  readonly countsImports: boolean
}

const SINCE_JULY_2026 = { hasRetry: true, countsImports: true }

/** The mirror’s releases, newest first: the last one of each minor in December 2026, and older ones that users may have pinned. */
const CONTENTS: Readonly<Record<string, Contents>> = {
  'v1.37.4+rke2r1': { cilium: '1.20.5', etcd: '3.7.4', ...SINCE_JULY_2026 },
  'v1.37.2+rke2r1': { cilium: '1.20.4', etcd: '3.7.1', ...SINCE_JULY_2026 },
  'v1.36.8+rke2r1': { cilium: '1.20.5', etcd: '3.6.17', ...SINCE_JULY_2026 },
  'v1.36.6+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.35.12+rke2r1': { cilium: '1.20.5', etcd: '3.6.17', ...SINCE_JULY_2026 },
  'v1.35.10+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.35.4+rke2r1': { cilium: '1.19.3', etcd: '3.6.7', hasRetry: false, countsImports: false },
  'v1.34.13+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.33.13+rke2r3': { cilium: '1.19.6', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.33.13+rke2r2': { cilium: '1.19.6', etcd: '3.6.14', ...SINCE_JULY_2026 },
}

/** Newest first. */
export type Releases = readonly [string, ...string[]]

export const RELEASES = Object.keys(CONTENTS) as [string, ...string[]]

/** The release that a new cluster gets by default. */
export const DEFAULT_RELEASE = defaultOf(RELEASES)

/** The newest release of the default minor. A mirror that the user has filled with others serves its first one instead. */
function defaultOf(releases: Releases): string {
  return releases.find((release) => release.startsWith(`${DEFAULT_MINOR}.`)) ?? releases[0]
}

/** What a release contains. One that the mirror lacks has what the default one has. */
export const contentsOf = (release: string): Contents => CONTENTS[release] ?? contentsOf(DEFAULT_RELEASE)

/** Where a release channel points among `releases`: `stable`, `latest`, or a minor such as `v1.35`. */
export function releaseOf(channel: string, releases: Releases): string | undefined {
  if (channel === 'stable') return defaultOf(releases)
  if (channel === 'latest') return releases[0]
  return /^v\d+\.\d+$/.test(channel)
    ? releases.find((release) => release.startsWith(`${channel}.`))
    : undefined
}

/** Where the channel server redirects. The default minor always has an answer, so that a cluster without `rke2-version` can start. */
export const redirectOf = (channel: string, releases: Releases): string | undefined =>
  channel === DEFAULT_MINOR ? defaultOf(releases) : releaseOf(channel, releases)

/** All releases, beginning with that of a version or channel; with the default one if the mirror lacks it. */
export function releasesFrom(version: string): Releases {
  const first =
    RELEASES.find((release) => release === version) ?? releaseOf(version, RELEASES) ?? DEFAULT_RELEASE
  return [first, ...RELEASES.filter((release) => release !== first)]
}
