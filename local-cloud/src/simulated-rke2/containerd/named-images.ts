import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import * as z from 'zod'
import { readTarMember } from '../artifacts/tar.ts'
import { IMAGE_STORE } from './image-store.ts'

// Images that were imported with ctr. As in containerd, each name is a record, and CRI adds one with the ID as its name
// (containerd, internal/cri/server/images/image_pull.go, UpdateImage).

const FILE = `${IMAGE_STORE}.named`
const records = z.record(z.string(), z.object({ id: z.string(), pinned: z.boolean() }))
type Records = z.output<typeof records>

export const namedImages = (): Records =>
  existsSync(FILE) ? records.parse(JSON.parse(readFileSync(FILE, 'utf8'))) : {}

const update = (change: (all: Records) => Records) =>
  writeFileSync(FILE, JSON.stringify(change(namedImages())))

const manifest = z.array(z.object({ Config: z.string(), RepoTags: z.array(z.string()) }))
const HEAD_BYTES = 4 * 2 ** 20

/** `ctr images import -`. Nothing runs here, so layers are dropped. manifest.json and the configurations must come first. */
export async function importImages(archive: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of archive) {
    if (bytes < HEAD_BYTES) chunks.push(chunk)
    bytes += chunk.length
  }
  const head = Buffer.concat(chunks)
  for (const { Config, RepoTags } of manifest.parse(
    JSON.parse(readTarMember(head, 'manifest.json').toString()),
  )) {
    const id = `sha256:${createHash('sha256').update(readTarMember(head, Config)).digest('hex')}`
    addNames([id, ...RepoTags], { id, pinned: false })
  }
  return ''
}

const addNames = (names: readonly string[], record: Records[string]) =>
  update((all) => ({ ...all, ...Object.fromEntries(names.map((name) => [name, record])) }))

export const removeNames = (isRemoved: (name: string, id: string) => boolean): void =>
  update((all) => Object.fromEntries(Object.entries(all).filter(([name, { id }]) => !isRemoved(name, id))))

/** `ctr images tag --force` and `ctr images label`. @throws Error if the image does not exist */
export function changeImage(command: 'tag' | 'label', [name = '', ...rest]: readonly string[]): void {
  const record = namedImages()[name]
  if (!record) throw new Error(`ctr: image "${name}": not found`)
  if (command === 'tag') addNames(rest, record)
  else addNames([name], { ...record, pinned: rest.includes('io.cri-containerd.pinned=pinned') })
}

/** As `crictl images -o json` lists them. */
export function listNamed(): { id: string; repoTags: string[]; pinned: boolean }[] {
  const all = Object.entries(namedImages())
  return [...new Set(all.map(([, { id }]) => id))].map((id) => {
    const own = all.filter(([name, record]) => record.id === id && name !== id)
    return { id, repoTags: own.map(([name]) => name), pinned: own.some(([, { pinned }]) => pinned) }
  })
}
