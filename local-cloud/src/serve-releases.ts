import { mkdir, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { UserError } from '../../src/runtime/errors.ts'
import type { Architecture } from './launcher/releases/architecture.ts'
import type { MirrorOptions } from './machines/mirror.ts'
import { createQueue } from './machines/queue.ts'
import { RELEASES, releaseOf } from './releases.ts'
import { assembleRelease } from './rke2/artifacts/assemble-release.ts'
import { buildArtifacts } from './rke2/artifacts.ts'

/** The user's own mirror, already checked by the launcher. */
export const userMirror = z.object({
  directory: z.string(),
  versions: z.tuple([z.string()], z.string()),
  /** Versions that are served with images of our own Cilium. */
  withOurCilium: z.array(z.string()),
  /** Whether the launcher can download more releases into the directory. */
  canFetch: z.boolean(),
})
type UserMirror = z.output<typeof userMirror>

interface ReleaseOptions {
  /** Where releases are built. */
  directory: string
  arch: Architecture
  /** Path of a file next to this program. */
  bundled(name: string): string
}

/** Releases of the stand-in, built on first request. */
export function standInReleases({ directory, arch, bundled }: ReleaseOptions): MirrorOptions {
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

/** The user's own releases, completed with our Cilium where they have none. */
export function userReleases(own: UserMirror, { directory, arch, bundled }: ReleaseOptions): MirrorOptions {
  const build = oncePerKey(async (version) => {
    const [genuine, served] = [join(own.directory, version), join(directory, version)]
    if (own.withOurCilium.includes(version))
      await assembleRelease({ genuine, directory: served, program: bundled('rke2.js'), arch })
    else await mkdir(directory, { recursive: true }).then(() => symlink(genuine, served))
  })
  const provide = async (version: string) => {
    if (!own.versions.includes(version)) return false
    await build(version)
    return true
  }
  return { directory, provide }
}

const fetchedRelease = z.object({ version: z.string(), withOurCilium: z.boolean() })

/**
 * Adds a release to the user's mirror, unless it is there.
 * @param requested a version or a channel
 * @param fetch asks the launcher to download it
 * @returns its exact version
 * @throws UserError when the release can't be had
 */
export async function addRelease(
  own: UserMirror,
  requested: string,
  fetch: (requested: string) => Promise<Buffer>,
): Promise<string> {
  if (own.versions.includes(requested)) return requested
  if (!own.canFetch) {
    const found = releaseOf(requested, own.versions)
    if (found) return found
    throw new UserError(`RKE2 ${requested} is not in ${own.directory}, which has ${own.versions.join(', ')}`)
  }
  const { version, withOurCilium } = fetchedRelease.parse(JSON.parse(String(await fetch(requested))))
  if (!own.versions.includes(version)) own.versions.push(version)
  if (withOurCilium) own.withOurCilium.push(version)
  return version
}

/** Runs `work` once per key. Concurrent calls wait for the first. */
function oncePerKey(work: (key: string) => Promise<void>) {
  const inOrder = createQueue()
  const done = new Set<string>()
  return (key: string) =>
    inOrder(key, async () => {
      if (!done.has(key)) await work(key)
      done.add(key)
    })
}
