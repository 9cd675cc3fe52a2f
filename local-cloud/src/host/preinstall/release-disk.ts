import { mkdir, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { allOf } from '../../../../src/runtime/all-of.ts'
import { messageOf } from '../../../../src/runtime/errors.ts'
import { runCommand } from '../../machines/run-command.ts'
import { importImages } from './import-images.ts'
import { linkOnDisk } from './link-release.ts'
import { dataDirectoryOf, isRuntime, readImages } from './release-images.ts'
import { tryRelease } from './try-release.ts'

/**
 * A release of RKE2, installed on a disk image that all machines read. One file of the user's holds it, so the user can delete it, although most
 * files in it are root's.
 */
export const releaseDisk = z.object({
  version: z.string(),
  /** Size of the release's archives. */
  bytes: z.int(),
  /** The disk image in the cache. */
  file: z.string(),
  /** Set if that does not exist yet: an empty file for it, the archive of the program, the extracted archives of images, and the space that it still needs. */
  parts: z
    .object({
      file: z.string(),
      program: z.string(),
      images: z.array(z.string()),
      growthBytes: z.int(),
      isKept: z.boolean(),
    })
    .optional(),
})
export type ReleaseDisk = z.output<typeof releaseDisk>

export const notPreinstalled = (error: unknown): string =>
  `warning: each node installs RKE2 by itself, which takes longer and needs more disk space. It could not be installed once for all: ${messageOf(error).replaceAll('\n', ' ')}`

/** Machines see it as /opt/local-cloud/release. */
const mountPointIn = (store: string) => join(store, 'programs/release')

const run = (...argv: [string, ...string[]]) => runCommand({ argv })

/**
 * Mounts the disk read-only for all machines. Builds it first, unless it is in the cache.
 * @param report gets the error if the new disk can't be kept for the next start
 * @throws Error if it can't be built or mounted, or doesn't run. It is deleted then
 */
export async function mountReleaseDisk(
  { file, parts }: ReleaseDisk,
  store: string,
  report: (error: unknown) => void,
): Promise<void> {
  const target = mountPointIn(store)
  await mkdir(target, { recursive: true })
  try {
    await (parts ? build(parts, target) : run('mount', '-t', 'ext4', '-o', 'loop,ro', file, target))
    await tryRelease(target)
  } catch (error) {
    await run('umount', '--lazy', target).catch(() => undefined)
    await rm(parts?.file ?? file, { force: true })
    throw error
  } finally {
    for (const directory of parts?.images ?? []) await rm(directory, { recursive: true, force: true })
  }
  if (parts?.isKept) keep(parts.file, file, target).catch(report)
}

/** Only a disk that would survive a power loss gets its name in the cache. The cluster does not wait for that. */
async function keep(built: string, file: string, target: string): Promise<void> {
  await run('sync', '--file-system', target)
  await run('mount', '-o', 'remount,ro', target)
  await run('sync', built)
  await rename(built, file)
}

async function build(parts: NonNullable<ReleaseDisk['parts']>, target: string): Promise<void> {
  const all = parts.images.flatMap(readImages)
  const [runtime, images] = [all.find(isRuntime), all.filter((image) => !isRuntime(image))]
  if (!runtime) throw new Error('the release has no image rke2-runtime')
  await run('mkfs.ext4', '-q', '-O', '^has_journal,^resize_inode', '-m', '0', parts.file)
  await run('mount', '-o', 'loop,nobarrier,noinit_itable', parts.file, target)
  const data = join(target, 'data', dataDirectoryOf(runtime))
  await allOf([
    extract([parts.program], join(target, 'usr-local')),
    extract(
      runtime.layers.map(({ file }) => file),
      data,
    ).then(() => importImages(images, join(data, 'bin'), join(target, 'containerd'))),
  ])
  await writeFile(join(data, '.extracted'), runtime.name)
  await writeFile(join(target, 'images.txt'), images.map(({ name }) => `${name}\n`).join(''))
  await run('mount', '-o', 'remount,bind,ro', target)
}

async function extract(archives: readonly string[], directory: string): Promise<void> {
  await mkdir(directory, { recursive: true })
  for (const archive of archives) await run('tar', '-b', '512', '-xf', archive, '-C', directory)
}

/** Gives a new machine the release, as an image from `bake-image --import` would. @param disk the machine's */
export async function linkRelease(
  { version, bytes }: ReleaseDisk,
  store: string,
  disk: string,
): Promise<void> {
  await linkOnDisk({ release: mountPointIn(store), seenAt: '/opt/local-cloud/release', disk, version, bytes })
}
