import { createHash } from 'node:crypto'
import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { fullImageName } from '../../../../src/features/container-images/image-name.ts'
import { END, headerOf, padding } from '../../../../src/features/container-images/tar.ts'

export interface Layer {
  readonly file: string
  readonly sha256: string
  /** In bytes. */
  readonly size: number
  readonly isCompressed: boolean
}

export interface ReleaseImage {
  /** `docker.io/rancher/mirrored-pause:3.6` */
  readonly name: string
  readonly config: Buffer
  readonly layers: readonly Layer[]
}

const member = z.string().refine((path) => !path.split('/').includes('..'), 'must be inside the archive')
const archiveManifest = z.array(
  z.object({ Config: member, RepoTags: z.array(z.string()), Layers: z.array(member) }),
)
const imageConfig = z.object({
  rootfs: z.object({ diff_ids: z.array(z.string().regex(/^sha256:[0-9a-f]{64}$/)) }),
})

const sha256 = (content: Buffer | string) => createHash('sha256').update(content).digest('hex')

/**
 * The images of an extracted archive. RKE2 writes its archives with `docker save` or `crane pull` (rancher/rke2, scripts/package-images). Both name
 * a layer after its digest. Older versions of Docker don't, and don't compress it.
 * @throws if the directory has another format
 */
export function readImages(directory: string): ReleaseImage[] {
  const read = (path: string) => readFileSync(join(directory, path))
  return archiveManifest.parse(JSON.parse(String(read('manifest.json')))).flatMap((entry) => {
    const config = read(entry.Config)
    const { diff_ids: diffIds } = imageConfig.parse(JSON.parse(String(config))).rootfs
    const layers = entry.Layers.map((path, at): Layer => {
      const [file, unpacked = ''] = [join(directory, path), diffIds[at]?.slice('sha256:'.length)]
      const named = /([0-9a-f]{64})(\.tar\.gz)?$/.exec(path)?.[1] ?? unpacked
      return { file, sha256: named, size: statSync(file).size, isCompressed: named !== unpacked }
    })
    return entry.RepoTags.map((tag) => ({ name: fullImageName(tag) ?? tag, config, layers }))
  })
}

/** RKE2 takes its programs and charts from this image, and never runs it. */
export const isRuntime = ({ name }: ReleaseImage): boolean => name.includes('/rke2-runtime:')

/** Where in `data/` RKE2 looks for the content of its runtime image (rancher/rke2, pkg/bootstrap/bootstrap.go, releaseRefDigest). */
export const dataDirectoryOf = ({ name }: Pick<ReleaseImage, 'name'>): string =>
  `${name.split(':').at(-1)}-${sha256(name.replace(/^[^/]+\//, '')).slice(0, 12)}`

const OPTIONAL =
  /(cilium-(certgen|envoy|clustermesh-apiserver|operator-(aws|azure))|cni-plugins|dns-node-cache|addon-resizer|klipper-lb):/

/** Whether an image runs only with special settings. It stays packed, and containerd unpacks it on the node that first needs it. */
export const isOptional = ({ name }: ReleaseImage): boolean => OPTIONAL.test(name)

/** gzip ends with the size of its content (RFC 1952). */
function unpackedSizeOf({ file, size, isCompressed }: Layer): number {
  if (!isCompressed) return size
  const [trailer, descriptor] = [Buffer.alloc(4), openSync(file, 'r')]
  try {
    readSync(descriptor, trailer, 0, trailer.length, size - trailer.length)
    return trailer.readUInt32LE()
  } finally {
    closeSync(descriptor)
  }
}

/** What the images take as files now, and once they are installed. containerd shares a layer only on top of the same layers. */
export function measureImages(images: readonly ReleaseImage[]): { packed: number; installed: number } {
  const [packed, installed] = [new Map<string, number>(), new Map<string, number>()]
  for (const image of images) {
    let chain = ''
    for (const layer of image.layers) {
      chain += `/${layer.sha256}`
      packed.set(layer.sha256, layer.size)
      if (isOptional(image)) installed.set(layer.sha256, layer.size)
      else installed.set(chain, unpackedSizeOf(layer))
    }
  }
  const sum = (sizes: Map<string, number>) => [...sizes.values()].reduce((total, size) => total + size, 0)
  return { packed: sum(packed), installed: sum(installed) }
}

const DOCKER = 'application/vnd.docker'
const MANIFEST = `${DOCKER}.distribution.manifest.v2+json`

const toJson = (value: object) => Buffer.from(JSON.stringify(value))
const toDescriptor = (mediaType: string, content: Buffer) => ({
  mediaType,
  digest: `sha256:${sha256(content)}`,
  size: content.length,
})

const manifestOf = ({ config, layers }: ReleaseImage) =>
  toJson({
    schemaVersion: 2,
    mediaType: MANIFEST,
    config: toDescriptor(`${DOCKER}.container.image.v1+json`, config),
    layers: layers.map((layer) => ({
      mediaType: `${DOCKER}.image.rootfs.diff.tar${layer.isCompressed ? '.gzip' : ''}`,
      digest: `sha256:${layer.sha256}`,
      size: layer.size,
    })),
  })

/** By which containerd knows an image of `packWithoutLayers`. */
export const digestOf = (image: ReleaseImage): string => `sha256:${sha256(manifestOf(image))}`

/** An OCI archive that names the images, for a containerd that already has their layers. */
export function packWithoutLayers(images: readonly ReleaseImage[]): Buffer {
  const manifests = images.map((image) => ({
    ...toDescriptor(MANIFEST, manifestOf(image)),
    annotations: { 'io.containerd.image.name': image.name },
  }))
  const blobs = images.flatMap((image) => [image.config, manifestOf(image)])
  const files = Object.entries({
    'oci-layout': toJson({ imageLayoutVersion: '1.0.0' }),
    'index.json': toJson({ schemaVersion: 2, manifests }),
    ...Object.fromEntries(blobs.map((blob) => [`blobs/sha256/${sha256(blob)}`, blob])),
  })
  return Buffer.concat([
    ...files.flatMap(([name, content]) => [headerOf(name, content.length), content, padding(content.length)]),
    END,
  ])
}
