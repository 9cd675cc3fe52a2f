import { mkdir, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { checksumList, ciliumImages, ciliumList, readImageNames } from '../../host/releases/release-files.ts'
import { sha256Of } from '../../host/tools/sha256-of.ts'
import { packCiliumImages } from './pack-cilium-images.ts'

export interface AssembleOptions {
  /** Directory of the real release, which has only the list of Cilium's images, not the images. It is not changed. */
  real: string
  /** Output directory. It must not exist yet. */
  directory: string
  /** Path of the bundled program, rke2.js. */
  program: string
  arch: 'amd64' | 'arm64'
}

/** Completes a real RKE2 release with our Cilium, under the image names that its chart uses, and updates the checksum list. */
export async function assembleRelease(options: AssembleOptions): Promise<void> {
  try {
    await assemble(options)
  } catch (error) {
    // The next request starts over.
    await rm(options.directory, { recursive: true, force: true })
    throw error
  }
}

async function assemble({ real, directory, program, arch }: AssembleOptions): Promise<void> {
  await mkdir(directory, { recursive: true })
  const own = ciliumImages(arch)
  const sums = checksumList(arch)
  for (const name of await readdir(real))
    if (name !== own && name !== sums) await symlink(join(real, name), join(directory, name))
  const images = readImageNames(await readFile(join(real, ciliumList(arch)), 'utf8'))
  await packCiliumImages({ file: join(directory, own), images, program, arch })
  const lines = (await readFile(join(real, sums), 'utf8')).split('\n')
  const kept = lines.filter((line) => line && !line.endsWith(own))
  kept.push(`${await sha256Of(join(directory, own))}  ${own}`, '')
  await writeFile(join(directory, sums), kept.join('\n'))
}
