import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { UserError } from '../../../../src/runtime/errors.ts'
import { pluralize } from '../../../../src/runtime/pluralize.ts'
import type { ReleaseDisk } from '../preinstall/release-disk.ts'
import type { Release } from '../releases/inspect-release.ts'
import { checkDiskSpace } from '../tools/check-disk-space.ts'
import type { Nodes } from './check-memory.ts'

/** Directory for the disk images of machines that run containers (machines/disk.ts). */
const DISKS = '/var/tmp'

/**
 * A machine holds a release's archives, the layers that containerd imports from them, and those in use unpacked: 2.4 GB for a release of 0.3 GB,
 * and 4.6 GB for one of 0.64 GB. That is 0.5 GB and 6.5 times the release, or 6.9 times a published one of 1.2 GB.
 */
const RELEASES_PER_DISK = 7
/** Releases of 0.64 and 1.3 GB were unpacked to 2.2 and 4.3 GB. For a moment, a layer exists both packed and unpacked. */
const UNPACKED_RELEASES = 4
/** What a node writes beside a preinstalled release, with reserve: a new server had 0.23 GB. */
const PREINSTALLED_BYTES = 0.4e9
/** A node has the user's images packed and unpacked. The host has what Docker has saved, and the copy that nodes download. */
const COPIES_OF_IMAGES = 2
/** For pulled images and logs, and the 5 % at which RKE2's kubelet evicts pods. */
const WORKLOAD_BYTES = 1e9
/** What stays free for the host: its own steps, the local cloud's S3, a second release. */
const HOST_BYTES = 2e9
/** The default of `volume-size`. */
const LARGEST_BYTES = 30 * 1024 ** 3
const MIB = 1024 ** 2

const FREE_SPACE = 'On GitHub’s runners: sudo rm -rf /usr/local/lib/android /usr/share/dotnet'

/** What the machines' disks have to hold. Sizes are in bytes. */
const diskContents = z.object({
  /** Of the smallest release's archives. */
  releaseBytes: z.int(),
  /** Of the user's images, unpacked. */
  imageBytes: z.int(),
})

/** The size of each machine's disk in bytes, and what it was planned for. */
export const diskPlan = z.object({
  bytes: z.int(),
  nodes: z.object({ servers: z.int(), agents: z.int() }),
  contents: diskContents,
})
export type DiskPlan = z.output<typeof diskPlan>

interface DiskContents extends z.output<typeof diskContents> {
  /** Set if the machines share a release. Its archives are extracted by now. */
  releaseDisk?: ReleaseDisk | undefined
}

/** @param bytes size of the release @throws UserError with the space needed and the space free */
export const checkSpaceToExtract = (bytes: number, directory: string): void =>
  void checkDiskSpace({
    what: 'unpacking RKE2',
    directory,
    bytes: UNPACKED_RELEASES * bytes,
    hint: `Free some disk space, or set XDG_CACHE_HOME to a directory on a larger disk. ${FREE_SPACE}`,
  })

/**
 * Shares the free space among the machines of a real cluster, so that a kubelet sees only space that exists.
 * @returns the size of each disk, in bytes
 * @throws UserError with the space needed and the space free
 */
export function planDisks(
  { servers, agents }: Nodes,
  { releaseBytes, releaseDisk, imageBytes }: DiskContents,
  directory: string = DISKS,
): number {
  const machines = Math.max(servers + agents, 1)
  const rke2 = releaseDisk ? PREINSTALLED_BYTES : RELEASES_PER_DISK * releaseBytes
  const images = COPIES_OF_IMAGES * imageBytes
  const host = HOST_BYTES + images + (releaseDisk?.parts?.growthBytes ?? 0)
  const free = checkDiskSpace({
    what: `a real RKE2 on ${pluralize(machines, 'machine')}${imageBytes ? `, with ${Math.ceil(imageBytes / 1e6)} MB of your images,` : ''}`,
    directory,
    bytes: machines * (rke2 + images + WORKLOAD_BYTES) + host,
    hint: `Use fewer nodes, or free some disk space. ${FREE_SPACE}`,
  })
  return Math.min(LARGEST_BYTES, Math.floor((free - host) / machines / MIB) * MIB)
}

/**
 * Plans the disks again for machines that install RKE2 themselves.
 * @param reason why they can't share one installation
 * @throws UserError with both reasons if they don't fit
 */
export function planOwnInstallations({ nodes, contents }: DiskPlan, reason: string): number {
  try {
    return planDisks(nodes, contents)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    const message = `RKE2 could not be installed once for all nodes: ${reason}\nWith a copy on each node, ${error.message}`
    throw new UserError(message, { hint: error.hint })
  }
}

/** The size of a release's files, in bytes. */
export async function measureRelease({ directory, archiveBytes }: Release): Promise<number> {
  if (archiveBytes) return archiveBytes
  const files = await readdir(directory)
  const sizes = await Promise.all(files.map(async (file) => (await stat(join(directory, file))).size))
  return sizes.reduce((total, size) => total + size, 0)
}
