import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** The ELF header of a program for an architecture. */
export function elfHead(machine: number): Buffer {
  const head = Buffer.alloc(64)
  head.writeUInt32BE(0x7f_45_4c_46, 0)
  head.writeUInt8(2, 4)
  head.writeUInt16LE(machine, 18)
  return head
}

export interface Packed {
  /** Content of `bin/rke2`. */
  program: Buffer
  arch?: 'amd64' | 'arm64'
  /** Content of Cilium's image archive. */
  cilium?: string
  /** List of Cilium's images, written instead of the archive. */
  names?: readonly string[]
}

/** Image names as in RKE2 v1.35, limited to those needed by tests. */
export const CILIUM_NAMES = [
  'docker.io/rancher/mirrored-cilium-cilium:v1.18.4',
  'docker.io/rancher/mirrored-cilium-operator-generic:v1.18.4',
  'docker.io/rancher/hardened-cni-plugins:v1.8.0-build20251010',
]

/** Creates a minimal release with the files of RKE2's release page. */
export function packRelease(
  directory: string,
  { program, arch = 'amd64', cilium = 'images', names }: Packed,
): void {
  mkdirSync(directory, { recursive: true })
  const tree = mkdtempSync(join(tmpdir(), 'release-'))
  mkdirSync(join(tree, 'bin'))
  writeFileSync(join(tree, 'bin/rke2'), program, { mode: 0o755 })
  const tarball = `rke2.linux-${arch}.tar.gz`
  execFileSync('tar', ['-czf', join(directory, tarball), '-C', tree, './bin'])
  rmSync(tree, { recursive: true })
  const archives = [`rke2-images-core.linux-${arch}.tar.zst`, `rke2-images-cilium.linux-${arch}.tar.zst`]
  const list = `rke2-images-cilium.linux-${arch}.txt`
  for (const file of archives) writeFileSync(join(directory, file), file === archives[1] ? cilium : 'images')
  writeFileSync(join(directory, list), `${(names ?? CILIUM_NAMES).join('\n')}\n`)
  const sums = [tarball, ...archives, list].map(
    (file) =>
      `${createHash('sha256')
        .update(readFileSync(join(directory, file)))
        .digest('hex')}  ${file}\n`,
  )
  writeFileSync(join(directory, `sha256sum-${arch}.txt`), sums.join(''))
  // Like the real one, the checksum list contains the missing archive.
  rmSync(join(directory, names ? (archives[1] ?? '') : list))
}
