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

/** The mirror’s releases, newest first: the last one of each minor in November 2026, and an older one. */
const CONTENTS = {
  'v1.37.2+rke2r1': { cilium: '1.20.4', etcd: '3.7.1', ...SINCE_JULY_2026 },
  'v1.36.6+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.35.10+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.35.4+rke2r1': { cilium: '1.19.3', etcd: '3.6.7', hasRetry: false, countsImports: false },
  'v1.34.13+rke2r1': { cilium: '1.20.4', etcd: '3.6.14', ...SINCE_JULY_2026 },
  'v1.33.13+rke2r2': { cilium: '1.19.6', etcd: '3.6.14', ...SINCE_JULY_2026 },
} as const satisfies Readonly<Record<string, Contents>>

/** Newest first. */
export type Releases = readonly [string, ...string[]]

export const RELEASES = Object.keys(CONTENTS) as [string, ...string[]]

/** The default version of a cluster. */
export const STABLE = 'v1.36.6+rke2r1'

/** What a release contains. One that the mirror lacks has what the default one has. */
export const contentsOf = (release: string): Contents =>
  new Map<string, Contents>(Object.entries(CONTENTS)).get(release) ?? CONTENTS[STABLE]

/** Where a release channel points among `releases`: `stable`, `latest`, or a minor such as `v1.35`. */
export function releaseOf(channel: string, releases: Releases): string | undefined {
  if (channel === 'stable') return releases.find((release) => release === STABLE) ?? releases[0]
  if (channel === 'latest') return releases[0]
  return /^v\d+\.\d+$/.test(channel)
    ? releases.find((release) => release.startsWith(`${channel}.`))
    : undefined
}

/** All releases, beginning with that of a version or channel; with the stable one if the mirror lacks it. */
export function releasesFrom(version: string): Releases {
  const first = RELEASES.find((release) => release === version) ?? releaseOf(version, RELEASES) ?? STABLE
  return [first, ...RELEASES.filter((release) => release !== first)]
}
