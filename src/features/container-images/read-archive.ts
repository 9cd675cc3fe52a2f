import { createHash } from 'node:crypto'
import { posix } from 'node:path'
import * as z from 'zod'
import { parseJson } from '../../runtime/parse-json.ts'
import { BrokenArchive, listMembers, readMember, type TarMember } from './tar.ts'

/** One platform of an image in an archive. */
export interface ArchivedImage {
  /** The image's names, as written in the archive. */
  readonly names: readonly string[]
  /** The image's reference in an OCI layout, which may not be a valid name. */
  readonly reference?: string | undefined
  /** Such as linux/amd64. */
  readonly platform: string
  /** The digest of its configuration. That is its ID in Kubernetes, but not in Docker's containerd store (moby/moby#44833). */
  readonly id: string
  readonly config: TarMember
  readonly layers: readonly TarMember[]
}

const descriptor = z.object({ digest: z.string(), annotations: z.record(z.string(), z.string()).nullish() })
const index = z.object({ manifests: z.array(descriptor) })
const manifest = z.object({ config: descriptor, layers: z.array(descriptor) })
const dockerManifest = z.array(
  z.object({
    Config: z.string(),
    RepoTags: z.array(z.string()).nullish(),
    Layers: z.array(z.string()).nullish(),
  }),
)
const config = z.object({ os: z.string().default('unknown'), architecture: z.string().default('unknown') })

type Archive = ReturnType<typeof openArchive>

/**
 * The images of an uncompressed archive. As containerd does, this prefers an OCI layout to Docker's manifest.json
 * (core/images/archive/importer.go). Layers are not read: containerd verifies them when it unpacks them.
 * @throws BrokenArchive
 */
export function readArchive(file: number): ArchivedImage[] {
  const archive = openArchive(file)
  if (archive.has('oci-layout')) return readLayout(archive)
  if (!archive.has('manifest.json'))
    throw new BrokenArchive(
      'it has neither manifest.json nor oci-layout. An archive from docker export is not an image',
    )
  return archive
    .parse('manifest.json', dockerManifest)
    .map(({ Config, RepoTags, Layers }) => imageOf(archive, RepoTags ?? [], Config, Layers ?? []))
}

function openArchive(file: number) {
  const members = listMembers(file)
  const find = (path: string) => {
    const member = members.get(posix.join(path))
    if (!member) throw new BrokenArchive(`it lacks ${path}`)
    return member
  }
  const read = (path: string) => readMember(file, find(path))
  const parse = <Value>(path: string, schema: z.ZodType<Value>): Value => {
    const parsed = schema.safeParse(parseJson(read(path).toString()))
    if (!parsed.success) throw new BrokenArchive(`its file ${path} is damaged`)
    return parsed.data
  }
  return { has: (path: string) => members.has(path), find, read, parse }
}

function imageOf(
  archive: Archive,
  names: readonly string[],
  path: string,
  layers: readonly string[],
): ArchivedImage {
  const { os, architecture } = archive.parse(path, config)
  const hash = createHash('sha256').update(archive.read(path)).digest('hex')
  if ((/([0-9a-f]{64})(\.json)?$/.exec(path)?.[1] ?? hash) !== hash)
    throw new BrokenArchive(`its file ${path} is damaged`)
  const platform = `${os}/${architecture}`
  return {
    names,
    platform,
    id: `sha256:${hash}`,
    config: archive.find(path),
    layers: layers.map(archive.find),
  }
}

const pathOf = ({ digest }: { digest: string }) => `blobs/${digest.replace(':', '/')}`

function readLayout(archive: Archive): ArchivedImage[] {
  return archive.parse('index.json', index).manifests.flatMap((entry) => {
    const { 'io.containerd.image.name': name, 'org.opencontainers.image.ref.name': reference } =
      entry.annotations ?? {}
    // Often the reference is only a tag.
    const names = name ? [name] : reference?.includes(':') ? [reference] : []
    const lacking: string[] = []
    const images = manifestsBelow(archive, pathOf(entry), lacking).flatMap(({ config: own, layers }) => {
      const absent = [own, ...layers].map(pathOf).filter((path) => !archive.has(path))
      lacking.push(...absent)
      return absent.length ? [] : [{ ...imageOf(archive, names, pathOf(own), layers.map(pathOf)), reference }]
    })
    // Attestations have this platform.
    const runnable = images.filter(({ platform }) => platform !== 'unknown/unknown')
    if (!runnable.length && lacking.length) throw new BrokenArchive(`it lacks ${lacking[0]}`)
    return runnable
  })
}

/** Docker's containerd store lists all platforms of an image, and saves only those that it has (kubernetes-sigs/kind#3795). */
function manifestsBelow(archive: Archive, top: string, lacking: string[]): z.output<typeof manifest>[] {
  const found: z.output<typeof manifest>[] = []
  // A Set visits what is added meanwhile, and nothing twice.
  const paths = new Set([top])
  for (const path of paths) {
    const read = archive.has(path) ? archive.parse(path, z.union([manifest, index])) : undefined
    if (!read) lacking.push(path)
    else if ('config' in read) found.push(read)
    else for (const child of read.manifests) paths.add(pathOf(child))
  }
  return found
}
