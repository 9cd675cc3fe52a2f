import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { open, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { UserError } from '../../../../src/runtime/errors.ts'
import { sha256Of } from '../tools/sha256-of.ts'
import { type Architecture, kindOfProgram } from './architecture.ts'
import type { Mode } from './mode.ts'
import {
  checksumList,
  ciliumImages,
  ciliumList,
  neededArchives,
  programArchive,
  readChecksums,
  readImageNames,
} from './release-files.ts'

/** A release in a mirror, and which of its parts are real. */
export interface Release {
  version: string
  /** Contains the release's files. */
  directory: string
  rke2: Mode
  /** `simulated` beside a real RKE2 when the mirror has only the list of Cilium's images, not the images. */
  cilium: Mode
  /** Set if an installation in the cache makes its archives unnecessary, so that they may be missing: their size. */
  archiveBytes?: number
}

/** Whether images of the simulated Cilium must be built. The simulated RKE2 includes them. */
export const needsSimulatedCilium = ({ rke2, cilium }: Release): boolean =>
  rke2 === 'real' && cilium === 'simulated'

/**
 * Checks that a release is complete, undamaged and built for this architecture.
 * @param isVerified the download has just compared the checksums, which takes a second for each GB
 * @throws UserError naming the file and how to fix it
 */
export async function inspectRelease(
  version: string,
  directory: string,
  arch: Architecture,
  { isVerified = false } = {},
): Promise<Release> {
  const unusable = (reason: string) =>
    new UserError(`${directory}: ${reason}`, {
      hint: `Put ${[...neededArchives(arch), ciliumImages(arch), checksumList(arch)].join(', ')} of ${version} there, from https://github.com/rancher/rke2/releases. With ${ciliumList(arch)} instead of Cilium’s images, the local cloud uses its own Cilium.`,
    })
  const sums = await readSums(directory, arch, unusable)
  const named = (file: string) => existsSync(join(directory, file))
  // With neither the images nor their list, report the images as missing.
  const cilium = named(ciliumImages(arch)) || !named(ciliumList(arch)) ? ciliumImages(arch) : ciliumList(arch)
  for (const file of [...neededArchives(arch), cilium])
    if (!(isVerified && sums.has(file) && named(file))) await checkFile(directory, file, sums, arch, unusable)
  const rke2 = await modeOfRke2(join(directory, programArchive(arch)), arch, unusable)
  const release: Release = { version, directory, rke2, cilium: await modeOfCilium(join(directory, cilium)) }
  if (needsSimulatedCilium(release)) await checkNames(directory, cilium, arch, unusable)
  return release
}

async function checkFile(
  directory: string,
  file: string,
  sums: ReadonlyMap<string, string>,
  arch: Architecture,
  unusable: Unusable,
): Promise<void> {
  const expected = sums.get(file)
  if (!expected) throw unusable(`${checksumList(arch)} has no checksum for ${file}`)
  if (!existsSync(join(directory, file))) throw unusable(`${file} is missing`)
  const found = await sha256Of(join(directory, file))
  if (found !== expected) throw unusable(`the checksum of ${file} is ${found}, expected ${expected}`)
}

/** The simulated images need the names that the real chart uses, and only the real release's list has them. */
async function checkNames(
  directory: string,
  file: string,
  arch: Architecture,
  unusable: Unusable,
): Promise<void> {
  if (file !== ciliumList(arch)) throw unusable(`RKE2 is real, but ${file} contains no images`)
  const names = readImageNames(await readFile(join(directory, file), 'utf8'))
  for (const part of ['cilium', 'operator-generic'])
    if (!names.some((name) => name.includes(`/mirrored-cilium-${part}:`)))
      throw unusable(`${file} does not list the image rancher/mirrored-cilium-${part}`)
}

type Unusable = (reason: string) => UserError

async function readSums(directory: string, arch: Architecture, unusable: Unusable) {
  const own = join(directory, checksumList(arch))
  if (existsSync(own)) return readChecksums(await readFile(own, 'utf8'))
  const other = arch === 'amd64' ? 'arm64' : 'amd64'
  throw existsSync(join(directory, checksumList(other)))
    ? unusable(`the files are for ${other}, and this machine is ${arch}`)
    : unusable(`${checksumList(arch)} is missing`)
}

/** The real `rke2` is an ELF binary; the simulated one is a script that starts node.js. */
async function modeOfRke2(archive: string, arch: Architecture, unusable: Unusable): Promise<Mode> {
  const kind = kindOfProgram(await headOfMember(archive, 'bin/rke2', 20))
  if (kind === 'script') return 'simulated'
  if (kind === 'unknown') throw unusable(`${programArchive(arch)} contains no program bin/rke2`)
  if (kind.elf !== arch)
    throw unusable(`bin/rke2 in ${programArchive(arch)} is for ${kind.elf}, and this machine is ${arch}`)
  return 'real'
}

/** The first bytes of a file in a tar archive; empty when the file doesn't exist. */
async function headOfMember(archive: string, member: string, bytes: number): Promise<Buffer> {
  const tar = spawn('tar', ['-xzOf', archive, member, `./${member}`], { stdio: ['ignore', 'pipe', 'ignore'] })
  const chunks: Buffer[] = []
  for await (const chunk of tar.stdout) {
    chunks.push(chunk as Buffer)
    if (Buffer.concat(chunks).length >= bytes) break
  }
  tar.kill()
  return Buffer.concat(chunks).subarray(0, bytes)
}

/** The archive of the simulated Cilium is stored uncompressed and lists images without layers. */
async function modeOfCilium(file: string): Promise<Mode> {
  if (file.endsWith('.txt')) return 'simulated'
  const handle = await open(file)
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(65_536), 0, 65_536, 0)
    return buffer.subarray(0, bytesRead).includes('"Layers":[]') ? 'simulated' : 'real'
  } finally {
    await handle.close()
  }
}
