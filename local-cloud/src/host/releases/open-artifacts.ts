import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'
import { hostArchitecture } from './architecture.ts'
import { fetchRelease } from './fetch-release.ts'
import { inspectRelease, needsSimulatedCilium, type Release } from './inspect-release.ts'
import { releaseOf } from './known-releases.ts'
import type { Mode } from './mode.ts'
import { RELEASE_VERSION } from './release-files.ts'

/** The user's own mirror of RKE2 releases, already checked. */
export interface Artifacts {
  /** Contains one directory per version. */
  directory: string
  /** At least one. */
  releases: Release[]
}

/**
 * Opens the value of `--artifacts`: a directory with one directory per version, or the URL of a release.
 * @throws UserError when a file is missing, incomplete, damaged or for another architecture.
 */
export async function openArtifacts(place: string, log: (line: string) => void): Promise<Artifacts> {
  const arch = hostArchitecture()
  if (/^https?:\/\//.test(place)) {
    const { version, directory } = await fetchRelease(place, arch, log)
    return { directory, releases: [await inspectRelease(version, join(directory, version), arch)] }
  }
  const directory = resolve(place)
  if (!existsSync(directory))
    throw new UserError(`the directory ${directory} does not exist`, {
      hint: 'Pass an existing directory or a URL with --artifacts.',
    })
  const versions = (await readdir(directory)).filter((name) => RELEASE_VERSION.test(name))
  if (!versions.length)
    throw new UserError(`${directory} contains no RKE2 release`, {
      hint: `It must contain one directory per version, such as ${join(directory, 'v1.35.4+rke2r1')}.`,
    })
  const releases: Release[] = []
  for (const version of versions.sort(byVersion).reverse())
    releases.push(await inspectRelease(version, join(directory, version), arch))
  return { directory, releases }
}

const byVersion = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true })

/** The release that a cluster of this version or channel gets; the newest if the mirror has no such release. */
export function defaultRelease({ releases }: Artifacts, requested: string): Release | undefined {
  const [first = '', ...others] = releases.map(({ version }) => version)
  const exact = releaseOf(requested, [first, ...others]) ?? requested
  return releases.find(({ version }) => version === exact) ?? releases[0]
}

/** Without a mirror of the user's, RKE2 is simulated. */
export const modeOf = (artifacts: Artifacts | undefined): Mode =>
  artifacts?.releases.some(({ rke2 }) => rke2 === 'real') ? 'real' : 'simulated'

/** A sentence that says which parts of RKE2 and Cilium are real. */
export const describeParts = (artifacts: Artifacts | undefined): string =>
  artifacts
    ? `${artifacts.releases.map(describeRelease).join('; ')}, from ${artifacts.directory}`
    : 'RKE2 and Cilium are simulated, and run no workloads'

const describeRelease = (release: Release) => {
  const { version, rke2, cilium } = release
  if (rke2 === cilium) return `RKE2 ${version} and its Cilium are ${rke2}`
  return needsSimulatedCilium(release)
    ? `RKE2 ${version} is real, its Cilium is simulated, because the mirror has no Cilium images`
    : `RKE2 ${version} is simulated, and does not use the real Cilium images`
}
