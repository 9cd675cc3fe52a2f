import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { contentsOf, DEFAULT_RELEASE } from '../../host/releases/known-releases.ts'
import { readStored } from '../artifacts/stored-zstd.ts'
import { readTarMember } from '../artifacts/tar.ts'
import { IMAGE_STORE, storedImages, storeImages } from '../containerd/image-store.ts'
import { writeImportCache } from '../containerd/import-cache.ts'
import { namedImages } from '../containerd/named-images.ts'
import { log } from '../log.ts'
import { notSupported } from '../not-supported.ts'
import { paths } from '../paths.ts'

const manifest = z.array(z.object({ RepoTags: z.array(z.string()) }))

/** Images that this kubelet can simulate without an archive. */
const KNOWN = [
  /^registry\.k8s\.io\/conformance:/,
  /^registry\.k8s\.io\/e2e-test-images\/agnhost:/,
  /^registry\.k8s\.io\/(e2e-test-images\/)?pause:/,
  // The real RKE2 has it for the network of each pod.
  /^index\.docker\.io\/rancher\/mirrored-pause:/,
  // A real RKE2 pulls what it has beside its defaults.
  /^rancher\/(hardened-traefik|nginx-ingress-controller|hardened-multus-cni):/,
  // rke2-action installs it in every cluster. Here it does nothing, as there are no volume claims.
  /^docker\.io\/rancher\/local-path-provisioner:/,
]

const canonical = (image: string) => image.replace(/^(index\.)?docker\.io\//, '').replace(/@sha256:.*$/, '')

/** Names of the imported images, without `docker.io/`. */
export interface ArchivedImages {
  readonly all: ReadonlySet<string>
  /**
   * Images that are still being imported when the kubelet starts. RKE2 imports the archives in alphabetical order, and continues as soon
   * as its queue is empty, which is when the last import starts (k3s-io/k3s, pkg/agent/containerd/watcher.go).
   */
  readonly late: ReadonlySet<string>
}

const archivesIn = (directory: string): string[] =>
  (existsSync(directory) ? readdirSync(directory).sort() : [])
    .filter((name) => /\.tar(\.zst)?$/.test(name))
    .map((name) => join(directory, name))

/** Reads the image archives in agent/images. A damaged archive is logged and skipped. */
export function importArchives(directory: string = paths.images, release = DEFAULT_RELEASE): ArchivedImages {
  const read = (file: string) => importArchive(file, release)
  const archives = archivesIn(directory)
  const early = new Set(archives.slice(0, -1).flatMap(read))
  const last = archives.slice(-1).flatMap(read)
  return { all: new Set([...early, ...last]), late: new Set(last.filter((image) => !early.has(image))) }
}

// RKE2 waits 2 s after a file has changed.
const WATCH_MS = 2_000

/**
 * All images that containerd has: it keeps those of former archives, and imports archives that appear while it runs (k3s-io/k3s,
 * pkg/agent/containerd/watcher.go).
 */
export function followArchives(
  imported: ReadonlySet<string>,
  signal: AbortSignal,
  { directory = paths.images, kept = IMAGE_STORE, release = DEFAULT_RELEASE } = {},
): ReadonlySet<string> {
  const images = new Set([...storedImages(kept), ...imported])
  storeImages(images, kept)
  const seen = new Set(archivesIn(directory))
  writeImportCache(directory, [...seen])
  const timer = setInterval(() => {
    const fresh = archivesIn(directory).filter((file) => !seen.has(file))
    if (!fresh.length) return
    for (const file of fresh) {
      seen.add(file)
      for (const image of importArchive(file, release)) images.add(image)
    }
    storeImages(images, kept)
    writeImportCache(directory, [...seen])
  }, WATCH_MS)
  signal.addEventListener('abort', () => clearInterval(timer))
  return images
}

function importArchive(file: string, release: string): string[] {
  const started = performance.now()
  try {
    const images = imagesIn(file).map(canonical)
    const count = contentsOf(release).countsImports ? `${images.length} ` : ''
    log.info(`Imported ${count}images from ${file} in ${(performance.now() - started).toFixed(6)}ms`)
    return images
  } catch (error) {
    log.error(`Unable to import images from ${file}: ${(error as Error).message}`)
    return []
  }
}

function imagesIn(file: string): string[] {
  const bytes = readFileSync(file)
  const tar = file.endsWith('.zst') ? readStored(bytes) : bytes
  const text = readTarMember(tar, 'manifest.json').toString('utf8')
  return manifest.parse(JSON.parse(text)).flatMap(({ RepoTags }) => RepoTags)
}

export const holdsImage = (images: ReadonlySet<string>, image: string): boolean =>
  images.has(canonical(image))

/** containerd's error message when `image` can't be pulled, or undefined. */
export function pullFault(image: string, imported: ReadonlySet<string>): string | undefined {
  if (holdsImage(imported, image) || KNOWN.some((known) => known.test(image))) return undefined
  return importedId(image) ? undefined : pullFailure(image)
}

/** The ID of the image that ctr has imported under this name, which CRI reports for an image without a digest. */
export function importedId(image: string): string | undefined {
  const named = namedImages()
  const names = [image, `docker.io/${image}`, `docker.io/library/${canonical(image)}`]
  return names.map((name) => named[name]?.id).find(Boolean)
}

export function pullFailure(image: string): string {
  const registry =
    image.includes('.') && image.includes('/') ? (image.split('/')[0] ?? '') : 'registry-1.docker.io'
  return [
    `Failed to pull image "${image}": failed to pull and unpack image "${image}": failed to resolve reference "${image}":`,
    `failed to do request: Head "https://${registry}/v2/": dial tcp: lookup ${registry}: no such host`,
    `(${notSupported('pulling images from registries')})`,
  ].join(' ')
}
