import * as z from 'zod'
import type { S3Location } from '../../decisions/values/s3-url.ts'
import { shortImageName } from './image-name.ts'

export const s3Object = z.object({ bucket: z.string(), key: z.string(), owner: z.string().exactOptional() })

export const loadedImage = z.object({
  /** In full: docker.io/library/shop:pr. */
  name: z.string(),
  /** Such as linux/amd64. */
  platform: z.string(),
  /** The digest of its configuration. */
  id: z.string().regex(/^sha256:[0-9a-f]{64}$/),
  /** The size of its archive. */
  bytes: z.int(),
  /** Its archive in S3, for nodes that join later. */
  archive: s3Object.optional(),
})

/** One name and platform of an image that every node of that platform should have. */
export type LoadedImage = z.output<typeof loadedImage>

/** The name of an image while containerd unpacks it. The domain is reserved, so no registry has it. */
export const stagingName = (id: string): string => `rke2-action.invalid/loading:${id.slice(7)}`

/** The list after a load. A reloaded name replaces its former builds on all platforms. An archive in S3 serves all names of its image. */
export function withImages(list: readonly LoadedImage[], added: readonly LoadedImage[]): LoadedImage[] {
  const kept = list.filter(({ name }) => !added.some((one) => one.name === name))
  const entries = added.map(({ name, platform, id, bytes }) => {
    const uploaded = list.find((one) => one.id === id && one.archive)
    return uploaded ? { ...uploaded, name } : { name, platform, id, bytes }
  })
  return [...kept, ...entries].toSorted((one, other) => one.name.localeCompare(other.name))
}

/** The archives that no image in the list uses, without duplicates. */
export const unusedArchives = (archives: readonly S3Location[], list: readonly LoadedImage[]): S3Location[] =>
  [...new Map(archives.map((one) => [one.key, one])).values()].filter(
    ({ key }) => !list.some(({ archive }) => archive?.key === key),
  )

/** The folder with a cluster's archives. Its key ends with a slash. */
export const archiveFolder = (folder: S3Location, cluster: string): S3Location => ({
  ...folder,
  key: `${folder.key && `${folder.key}/`}rke2-images/${cluster}/`,
})

/** Where an archive goes. `nonce` has eight hexadecimal digits, so that nothing is overwritten in a bucket that others use too. */
export const archiveLocation = (
  folder: S3Location,
  cluster: string,
  id: string,
  nonce: string,
): S3Location => ({ ...folder, key: `${archiveFolder(folder, cluster).key}${id.slice(7, 19)}-${nonce}.tar` })

/** Whether `archiveLocation` has made this key. Whoever may write a cluster's list must not get other objects deleted through it. */
export const isArchiveOf = (cluster: string, { key }: S3Location): boolean =>
  /(?:^|\/)rke2-images\/([^/]+)\/[0-9a-f]{12}-[0-9a-f]{8}\.tar$/.exec(key)?.[1] === cluster

/** An image with all its names. */
export type NamedImage = LoadedImage & {
  readonly names: readonly string[]
  /** Known only while the image is on this machine. */
  readonly unpackedBytes?: number
}

export function groupById(images: readonly LoadedImage[]): NamedImage[] {
  const groups = new Map<string, NamedImage>()
  for (const image of images) {
    const group = groups.get(image.id)
    groups.set(image.id, { ...(group ?? image), names: [...(group?.names ?? []), image.name] })
  }
  return [...groups.values()]
}

export const describeImage = ({ names }: NamedImage): string => names.map(shortImageName).join(', ')

export const formatMegabytes = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`
