import { existsSync } from 'node:fs'
import { mkdir, rename, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { allOf } from '../../../../src/runtime/all-of.ts'
import { UserError } from '../../../../src/runtime/errors.ts'
import { cacheDirectory } from '../tools/cache-directory.ts'
import { checkDiskSpace } from '../tools/check-disk-space.ts'
import { download, downloadText, remoteSize } from '../tools/download.ts'
import { sha256Of } from '../tools/sha256-of.ts'
import { withLock } from '../tools/with-lock.ts'
import type { Architecture } from './architecture.ts'
import {
  checksumList,
  ciliumImages,
  ciliumList,
  neededArchives,
  RELEASE_VERSION,
  readChecksums,
} from './release-files.ts'

export interface FetchedRelease {
  version: string
  /** Contains one directory per version. */
  directory: string
}

/** Cache for downloaded releases, with one directory per version. */
export const releaseCache = () => cacheDirectory('releases')

/**
 * Downloads a release into the cache, except files that are already there. A file gets its final name once its checksum matches.
 * @param url of the release, e.g. https://github.com/rancher/rke2/releases/download/v1.35.4%2Brke2r1
 * @throws UserError when the URL does not end in a version or can't be read, a checksum doesn't match, or the disk is too small.
 */
export async function fetchRelease(
  url: string,
  arch: Architecture,
  log: (line: string) => void,
  options: Pick<FetchOptions, 'only' | 'onDownload' | 'isNeeded'> = {},
): Promise<FetchedRelease> {
  const base = url.replace(/\/+$/, '')
  const version = decodeURIComponent(base.slice(base.lastIndexOf('/') + 1))
  if (!RELEASE_VERSION.test(version))
    throw new UserError(`${url} does not end in an RKE2 version`, {
      hint: 'Pass the URL of the release itself: https://github.com/rancher/rke2/releases/download/v1.35.4%2Brke2r1',
    })
  const directory = releaseCache()
  const place = join(directory, version)
  const onWait = () => log(`another process is downloading RKE2 ${version}: waiting for it`)
  await withLock(`${place}.lock`, onWait, () => fetchInto(place, base, { ...options, arch, log }))
  return { version, directory }
}

/** Wraps the download of a file. @param part where the file grows until it is complete */
export type OnDownload = (part: string, download: () => Promise<void>) => Promise<void>

interface FetchOptions {
  arch: Architecture
  log: (line: string) => void
  /** Chooses other files than those that a cluster needs. */
  only?: (file: string) => boolean
  onDownload?: OnDownload | undefined
  /** Whether more than the checksums are needed, which have been downloaded by then. */
  isNeeded?: () => Promise<boolean>
}

async function fetchInto(
  place: string,
  base: string,
  { arch, log, only, isNeeded, onDownload = (_, start) => start() }: FetchOptions,
): Promise<void> {
  await mkdir(place, { recursive: true })
  const list = join(place, checksumList(arch))
  const text = await downloadText(`${base}/${checksumList(arch)}`, log)
  await writeFile(`${list}.part`, text)
  await rename(`${list}.part`, list)
  if (isNeeded && !(await isNeeded())) return
  const sums = readChecksums(text)
  const names = only ? [...sums.keys()].filter(only) : await filesForCluster(base, arch, log)
  const wanted: Wanted[] = []
  for (const name of names) {
    const sha256 = sums.get(name)
    const file = join(place, name)
    // A checksum list without this file is reported later, with a clearer message, by inspectRelease.
    if (!sha256 || (existsSync(file) && (await sha256Of(file)) === sha256)) continue
    wanted.push({ url: `${base}/${name}`, file, sha256 })
  }
  checkDiskSpace({
    what: 'downloading RKE2',
    directory: place,
    bytes: await missingBytes(wanted, log),
    hint: 'Free some disk space, or set XDG_CACHE_HOME to a directory on a larger disk.',
  })
  await allOf(wanted.map((each) => onDownload(`${each.file}.part`, () => download({ ...each, log }))))
}

async function filesForCluster(
  base: string,
  arch: Architecture,
  log: FetchOptions['log'],
): Promise<string[]> {
  const hasImages = (await remoteSize(`${base}/${ciliumImages(arch)}`, log)) !== undefined
  return [...neededArchives(arch), hasImages ? ciliumImages(arch) : ciliumList(arch)]
}

interface Wanted {
  url: string
  file: string
  sha256: string
}

async function missingBytes(wanted: readonly Wanted[], log: FetchOptions['log']): Promise<number> {
  const sizes = wanted.map(async ({ url, file }) => {
    const part = await stat(`${file}.part`).catch(() => undefined)
    return ((await remoteSize(url, log)) ?? 0) - (part?.size ?? 0)
  })
  return (await Promise.all(sizes)).reduce((total, size) => total + Math.max(0, size), 0)
}
