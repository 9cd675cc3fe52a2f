import type { Architecture } from './architecture.ts'

/** Name of the program archive, as on RKE2's release page. */
export const programArchive = (arch: Architecture) => `rke2.linux-${arch}.tar.gz`
export const coreImages = (arch: Architecture) => `rke2-images-core.linux-${arch}.tar.zst`
export const ciliumImages = (arch: Architecture) => `rke2-images-cilium.linux-${arch}.tar.zst`
/** List of Cilium's images, one per line. */
export const ciliumList = (arch: Architecture) => `rke2-images-cilium.linux-${arch}.txt`
export const checksumList = (arch: Architecture) => `sha256sum-${arch}.txt`
/** Archives that every release must have. */
export const neededArchives = (arch: Architecture): string[] => [programArchive(arch), coreImages(arch)]

/** `v1.35.4+rke2r1` */
export const RELEASE_VERSION = /^v\d+\.\d+\.\d+(?:-rc\d+)?\+rke2r\d+$/

/** Parses the output of `sha256sum`: checksums by file name. */
export function readChecksums(text: string): Map<string, string> {
  const lines = text.split('\n').map((line) => line.match(/^([0-9a-f]{64}) [ *](.+)$/))
  return new Map(lines.flatMap((match) => (match ? [[match[2] ?? '', match[1] ?? '']] : [])))
}

/** Parses a list of images: `docker.io/rancher/mirrored-cilium-cilium:v1.19.6`. */
export const readImageNames = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
