import { existsSync, readdirSync, rmSync, statfsSync, truncateSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { allOf } from '../../../../src/runtime/all-of.ts'
import { checkSpaceToExtract, measureRelease } from '../launcher/check-disk.ts'
import { makeStateDirectory, staleStateDirectories } from '../launcher/state-directory.ts'
import { hostArchitecture } from '../releases/architecture.ts'
import type { OnDownload } from '../releases/fetch-release.ts'
import type { Release } from '../releases/inspect-release.ts'
import { checksumList, ciliumImages, coreImages, programArchive } from '../releases/release-files.ts'
import { cacheDirectory } from '../tools/cache-directory.ts'
import { sha256Of } from '../tools/sha256-of.ts'
import { extractArchive } from './extract-archive.ts'
import { notPreinstalled, type ReleaseDisk } from './release-disk.ts'
import { measureImages, readImages } from './release-images.ts'

/** Ends the name of a disk in the cache. Count up when its layout changes. */
const SUFFIX = '.2.ext4'
/** With less free space, nothing is extracted before the release's size has been checked. */
const AMPLE_BYTES = 8e9
/** RKE2's program, and the tables of ext4. */
const OTHER_BYTES = 300e6
/** Files fill whole blocks. */
const SLACK = 1.08

export interface ReleasePreparation {
  /** Extracts an archive of images while it is being downloaded. */
  onDownload: OnDownload
  /** The release whose checksums are in this directory, if its disk is in the cache. */
  findInstalled(version: string, directory: string): Promise<Release | undefined>
  /**
   * Finds the release's disk in the cache, or finishes its parts.
   * @returns undefined if machines have to install the release themselves
   * @throws UserError if there is too little disk space
   */
  finish(release: Release): Promise<ReleaseDisk | undefined>
}

/**
 * The part of preinstalling a release that needs no root.
 * @param isKept whether a new disk is kept for the next start
 */
export function prepareRelease(log: (line: string) => void, { isKept = true } = {}): ReleasePreparation {
  const [cache, arch] = [cacheDirectory('preinstalled'), hostArchitecture()]
  for (const stale of staleStateDirectories(cache)) remove(stale)
  const work = makeStateDirectory(cache)
  process.on('exit', () => remove(work))
  const archives = [coreImages(arch), ciliumImages(arch)]
  const started = new Map<string, Promise<void>>()
  const extract = async (name: string, { directory }: Release) =>
    started.get(name) ??
    extractArchive(await open(join(directory, name)), Promise.resolve(), join(work, name))
  const discard = () => Promise.allSettled(started.values()).then(() => void remove(work))
  return {
    async onDownload(part, download) {
      const [name, { bavail, bsize }] = [basename(part, '.part'), statfsSync(work)]
      if (!archives.includes(name) || bavail * bsize < AMPLE_BYTES) return download()
      const [file, downloaded] = [await open(part, 'a+'), download()]
      const extracted = extractArchive(file, downloaded, join(work, name))
      started.set(name, extracted)
      // `finish` reports a failure.
      extracted.catch(() => undefined)
      return downloaded
    },
    async findInstalled(version, directory) {
      const disk = await findDisk(cache, { version, directory })
      return disk && { version, directory, rke2: 'real', cilium: 'real', archiveBytes: disk.bytes }
    },
    async finish(release) {
      const { version, directory, rke2, cilium } = release
      if (rke2 !== 'real' || cilium !== 'real') return discard()
      const cached = await findDisk(cache, release)
      if (cached) return discard().then(() => cached)
      const bytes = await measureRelease(release)
      const file = join(cache, `${await prefixOfDisk(release)}${bytes}${SUFFIX}`)
      deleteOldDisks(cache)
      if (started.size < archives.length) checkSpaceToExtract(bytes, work)
      log(`unpacking RKE2 ${version}`)
      try {
        await allOf(archives.map((name) => extract(name, release)))
        const images = archives.map((name) => join(work, name))
        const [empty, program] = [join(work, 'disk'), join(directory, programArchive(arch))]
        const growthBytes = createDiskFile(empty, images)
        return { version, bytes, file, parts: { file: empty, program, images, growthBytes, isKept } }
      } catch (error) {
        log(notPreinstalled(error))
        return discard()
      }
    },
  }
}

type Located = Pick<Release, 'version' | 'directory'>

/** A disk's name begins with this, and goes on with the size of the release's archives. */
async function prefixOfDisk({ version, directory }: Located): Promise<string> {
  const checksum = await sha256Of(join(directory, checksumList(hostArchitecture())))
  return `${version}-${checksum.slice(0, 16)}-`
}

async function findDisk(cache: string, release: Located): Promise<ReleaseDisk | undefined> {
  if (!existsSync(join(release.directory, checksumList(hostArchitecture())))) return undefined
  const prefix = await prefixOfDisk(release)
  const name = readdirSync(cache).find((one) => one.startsWith(prefix) && one.endsWith(SUFFIX))
  if (!name) return undefined
  const bytes = Number(name.slice(prefix.length, -SUFFIX.length))
  return { version: release.version, bytes, file: join(cache, name) }
}

/**
 * No larger than its content needs, because actions/cache restores even the holes of a file.
 * @param images the extracted archives, which are deleted as the disk fills
 * @returns how much more space that takes, in bytes
 */
function createDiskFile(file: string, images: readonly string[]): number {
  const { packed, installed } = measureImages(images.flatMap(readImages))
  const bytes = Math.ceil(installed * SLACK + OTHER_BYTES)
  writeFileSync(file, '')
  truncateSync(file, bytes)
  return Math.max(bytes - packed, 0)
}

const remove = (path: string) => rmSync(path, { recursive: true, force: true, maxRetries: 3 })

/**
 * Only one disk is kept: it takes several GB, and a job that has restored an outdated one needs the room.
 * A cloud that has mounted a deleted disk keeps it until it ends.
 */
function deleteOldDisks(cache: string): void {
  for (const name of readdirSync(cache)) if (name.endsWith('.ext4')) remove(join(cache, name))
}
