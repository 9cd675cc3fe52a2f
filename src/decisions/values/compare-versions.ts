/** Numbers of a version, the most significant first. A release candidate is older than its release. */
function partsOf(version: string): readonly number[] {
  const [, minor = 0, patch = 0, candidate = Number.POSITIVE_INFINITY, revision = 0] = (
    /^v1\.(\d+)\.(\d+)(?:-rc(\d+))?\+rke2r(\d+)$/.exec(version) ?? []
  ).map((part?: string) => (part === undefined ? undefined : Number(part)))
  return [minor, patch, revision, candidate]
}

/** Negative if the first exact version of RKE2 is older than the second one, positive if it is newer. */
export function compareVersions(one: string, other: string): number {
  const theirs = partsOf(other)
  const [first = 0] = partsOf(one).flatMap((part, at) =>
    part === theirs[at] ? [] : [part - (theirs[at] ?? 0)],
  )
  return first
}

export const isOlder = (one: string, other: string): boolean => compareVersions(one, other) < 0
