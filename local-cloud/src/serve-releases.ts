import { mkdir, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { UserError } from '../../src/runtime/errors.ts'
import type { Architecture } from './host/releases/architecture.ts'
import { RELEASES, releaseOf } from './host/releases/known-releases.ts'
import { checksumList } from './host/releases/release-files.ts'
import type { MirrorOptions } from './machines/mirror.ts'
import { createQueue } from './machines/queue.ts'
import { assembleRelease } from './simulated-rke2/artifacts/assemble-release.ts'
import { buildArtifacts } from './simulated-rke2/artifacts.ts'

/** The user's mirror, already checked by the launcher. */
export const userMirrorSchema = z.object({
  directory: z.string(),
  versions: z.tuple([z.string()], z.string()),
  /** Versions that are served with images of the simulated Cilium. */
  withSimulatedCilium: z.array(z.string()),
  /** Versions whose archives are only downloaded once a node asks for one. */
  withoutArchives: z.array(z.string()),
  /** Whether the launcher can download more releases into the directory. */
  canFetch: z.boolean(),
})
type UserMirror = z.output<typeof userMirrorSchema>

interface ReleaseOptions {
  /** Where releases are built. */
  directory: string
  arch: Architecture
  /** Path of a file next to this program. */
  bundled(name: string): string
}

/** Releases of the simulated RKE2, built on first request. */
export function simulatedReleases({ directory, arch, bundled }: ReleaseOptions): MirrorOptions {
  const build = oncePerKey((version) =>
    buildArtifacts({
      version,
      directory: join(directory, version),
      arch,
      program: bundled('rke2.js'),
      charts: bundled('charts'),
    }),
  )
  const provide = async (version: string) => {
    if (!(RELEASES as readonly string[]).includes(version)) return false
    await build(version)
    return true
  }
  return { directory, provide }
}

/**
 * The user's releases, completed with the simulated Cilium where they have none.
 * @param fetch asks the launcher to download a release
 */
export function userReleases(
  mirror: UserMirror,
  { directory, arch, bundled }: ReleaseOptions,
  fetch: (version: string) => Promise<unknown>,
): MirrorOptions {
  const download = oncePerKey(fetch)
  const build = oncePerKey(async (version) => {
    const [real, served] = [join(mirror.directory, version), join(directory, version)]
    if (mirror.withSimulatedCilium.includes(version))
      await assembleRelease({ real, directory: served, program: bundled('rke2.js'), arch })
    else await mkdir(directory, { recursive: true }).then(() => symlink(real, served))
  })
  const provide = async (version: string, file: string) => {
    if (!mirror.versions.includes(version)) return false
    if (mirror.withoutArchives.includes(version) && file !== checksumList(arch)) await download(version)
    await build(version)
    return true
  }
  return { directory, provide }
}

const fetchedRelease = z.object({ version: z.string(), withSimulatedCilium: z.boolean() })

/**
 * Adds a release to the user's mirror, unless it is there.
 * @param requested a version or a channel
 * @param fetch asks the launcher to download it
 * @returns its exact version
 * @throws UserError when the release can't be had
 */
export async function addRelease(
  mirror: UserMirror,
  requested: string,
  fetch: (requested: string) => Promise<Buffer>,
): Promise<string> {
  if (mirror.versions.includes(requested)) return requested
  if (!mirror.canFetch) {
    const found = releaseOf(requested, mirror.versions)
    if (found) return found
    throw new UserError(
      `RKE2 ${requested} is not in ${mirror.directory}, which has ${mirror.versions.join(', ')}`,
    )
  }
  const { version, withSimulatedCilium } = fetchedRelease.parse(JSON.parse(String(await fetch(requested))))
  if (!mirror.versions.includes(version)) mirror.versions.push(version)
  if (withSimulatedCilium) mirror.withSimulatedCilium.push(version)
  return version
}

/** Runs `work` once per key. Concurrent calls wait for the first. */
function oncePerKey(work: (key: string) => Promise<unknown>) {
  const inOrder = createQueue()
  const done = new Set<string>()
  return (key: string) =>
    inOrder(key, async () => {
      if (!done.has(key)) await work(key)
      done.add(key)
    })
}
