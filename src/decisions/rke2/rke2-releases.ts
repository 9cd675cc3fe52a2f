/** What is known of one minor of RKE2. */
interface KnownMinor {
  /** The newest patch that was looked up. */
  readonly newest: number
  /** The first patch with each minor of Cilium. */
  readonly cilium: Readonly<Record<number, number>>
}

export type KnownReleases = Readonly<Record<number, KnownMinor>>

/** By minor of RKE2 (rancher/rke2-docs, release notes; rancher/rke2, charts/chart_versions.yaml at each tag). */
export const KNOWN_RELEASES: KnownReleases = {
  33: { newest: 13, cilium: { 17: 0, 18: 4, 19: 8 } },
  34: { newest: 13, cilium: { 18: 0, 19: 4, 20: 12 } },
  35: { newest: 12, cilium: { 18: 0, 19: 1, 20: 9 } },
  36: { newest: 8, cilium: { 19: 0, 20: 5 } },
  37: { newest: 4, cilium: { 20: 0 } },
}

const minors = Object.keys(KNOWN_RELEASES).map(Number)
export const FIRST_MINOR = Math.min(...minors)
const LAST_MINOR = Math.max(...minors)

/** `v1.33 to v1.37` */
const SUPPORTED = `v1.${FIRST_MINOR} to v1.${LAST_MINOR}`

/** Minor and patch of a version, as far as it has them: `v1.35.4+rke2r1`, `v1.35`, `stable`. */
export function numbersOf(version: string): { minor?: number; patch?: number } {
  const [, minor, patch] = /^v1\.(\d+)(?:\.(\d+))?/.exec(version) ?? []
  return {
    ...(minor === undefined ? {} : { minor: Number(minor) }),
    ...(patch === undefined ? {} : { patch: Number(patch) }),
  }
}

/** Whether our tables have all keys of this version. A channel may lead to a newer release, so it is never covered. */
export function isCoveredByTables(version = ''): boolean {
  const { minor, patch } = numbersOf(version)
  if (minor === undefined || patch === undefined) return false
  return minor < FIRST_MINOR || patch <= (KNOWN_RELEASES[minor]?.newest ?? -1)
}

/**
 * The warning for a release that this code was not checked against, or undefined. A newer patch matters only to settings that it may no
 * longer have.
 * @param version exact
 * @param hasOwnSettings whether there are settings for RKE2 or Cilium
 */
export function unknownRelease(version: string, hasOwnSettings: boolean): string | undefined {
  const { minor = 0, patch = 0 } = numbersOf(version)
  const newest = KNOWN_RELEASES[minor]?.newest
  if (minor < FIRST_MINOR)
    return `RKE2 ${version} is older than the releases that this version of rke2-action supports, ${SUPPORTED}: it may not start, and settings that it doesn’t have yet are ignored`
  if (newest === undefined)
    return `RKE2 ${version} is newer than the releases that this version of rke2-action knows, ${SUPPORTED}: settings that it no longer has are ignored. Update rke2-action, or set rke2-version: v1.${LAST_MINOR}`
  return patch > newest && hasOwnSettings
    ? `RKE2 ${version} is newer than v1.${minor}.${newest}, the latest release that this version of rke2-action knows. Any setting in rke2-config or cilium-values that has been removed since then has no effect`
    : undefined
}
