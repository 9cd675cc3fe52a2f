import { closeSync, existsSync } from 'node:fs'
import { allOf } from '../../runtime/all-of.ts'
import { UserError } from '../../runtime/errors.ts'
import type { Log } from '../../runtime/log.ts'
import { printableText } from '../../runtime/printable-text.ts'
import { isFile } from '../../runtime/read-text-file.ts'
import { fullImageName, hasTag, isArchivePath, namesOnNodes, parseArchivedName } from './image-name.ts'
import type { LoadedImage } from './loaded-images.ts'
import { describePath, openArchive } from './open-archive.ts'
import { type Packed, packImage } from './pack-image.ts'
import { runProgram, writeTemporary } from './programs.ts'
import { type ArchivedImage, readArchive } from './read-archive.ts'
import { BrokenArchive } from './tar.ts'

/** One name and platform of an image on this machine. */
export type LocalImage = Omit<LoadedImage, 'archive'> & Packed

/** An item of the input `images` that is known to exist. */
export interface ImageSource {
  /** The names and platforms that are known without calling `read`. For a multi-platform image, Docker shows only one. */
  readonly known: readonly Pick<LocalImage, 'name' | 'platform'>[]
  /** Docker and Podman save the image at the first call. @throws UserError */
  read(): Promise<LocalImage[]>
  /** Frees the temporary file. */
  close(): void
}

interface ToolRun {
  readonly log: Log
  readonly signal: AbortSignal
}

/** Finds the images in Docker or Podman, and reads the index of each archive. @throws UserError for each image that is missing or broken */
export const findImageSources = (items: readonly string[], run: ToolRun): Promise<ImageSource[]> =>
  allOf([...new Set(items)].map((item) => findSource(item, run)))

/** Whether there is such a file, or such an image in Docker or Podman. */
export const hasImageSource = async (item: string, signal: AbortSignal): Promise<boolean> =>
  existsSync(item) || (!isArchivePath(item) && (await inspectImage(item, signal).then(Boolean, () => false)))

/** A word such as `result` may be an image or a file. The image wins. */
async function findSource(item: string, run: ToolRun): Promise<ImageSource> {
  if (isArchivePath(item) || !fullImageName(item)) return await fromArchive(item, run)
  return await fromEngine(item, run).catch((error: unknown) => {
    if (run.signal.aborted || !isFile(item)) throw error
    return fromArchive(item, run)
  })
}

const toLocalImages = (file: number, image: ArchivedImage, names: readonly string[]): LocalImage[] =>
  names.map((name) => ({ name, platform: image.platform, id: image.id, ...packImage(file, image) }))

async function fromArchive(path: string, { log, signal }: ToolRun): Promise<ImageSource> {
  let file: number | undefined
  const close = () => {
    if (file !== undefined) closeSync(file)
    file = undefined
  }
  try {
    const opened = await openArchive(path, signal)
    file = opened
    const archived = readArchive(opened)
    const images = archived.flatMap((image) =>
      toLocalImages(
        opened,
        image,
        image.names.flatMap((name) => parseArchivedName(name).names),
      ),
    )
    const faults = describeUnnamed(archived, images).join(', ')
    if (!images.length) {
      const message = `images: ${describePath(path)} has no image with a name that pods can use${faults && `: ${faults}`}`
      throw new UserError(message, {
        code: 'image-unnamed',
        hint: 'Save the image by name and tag: docker save -o app.tar shop:pr. With buildx, set --tag. With Buildah or skopeo, write to oci-archive:app.tar:shop:pr.',
      })
    }
    if (faults) log.warning(`part of ${describePath(path)} is not loaded: ${faults}`)
    return { known: images, read: async () => images, close }
  } catch (error) {
    close()
    throw explainBroken(error, path === '-' ? 'on stdin' : path)
  }
}

/** Describes the names in an archive that nodes don't get, and its images that have no name. */
function describeUnnamed(archived: readonly ArchivedImage[], loaded: readonly LocalImage[]): string[] {
  const faults = archived.flatMap(({ id, names, reference }) =>
    names.length || loaded.some((image) => image.id === id)
      ? names.flatMap((name) => parseArchivedName(name).fault ?? [])
      : [reference ? `"${reference}" is not of the form NAME:TAG` : `${id} has no name`],
  )
  return [...new Set(faults)].map((fault) => printableText(fault))
}

const explainBroken = (error: unknown, what: string): unknown =>
  error instanceof BrokenArchive
    ? new UserError(`images: the archive ${what} is broken: ${error.message}`, {
        code: 'archive-broken',
        hint: 'Create the archive again with docker save or podman save, and check that the disk has enough space.',
      })
    : error

async function fromEngine(typed: string, { log, signal }: ToolRun): Promise<ImageSource> {
  // Without a tag, docker save takes all tags.
  const reference = hasTag(typed) ? typed : `${typed}:latest`
  const { engine, platform } = await inspectImage(reference, signal)
  let file: number | undefined
  let saved: Promise<LocalImage[]> | undefined
  const save = async () => {
    log.info(`saving ${reference} from ${engine}`)
    const written = await writeTemporary(reference, async (output) => {
      const { fault } = await runProgram([engine, 'save', reference], { signal, output })
      if (fault)
        throw new UserError(`${engine} save ${reference} failed: ${fault}`, { code: 'image-save-failed' })
    })
    file = written
    return readArchive(written).flatMap((image) => toLocalImages(written, image, namesOnNodes(reference)))
  }
  return {
    known: namesOnNodes(reference).map((name) => ({ name, platform })),
    read() {
      saved ??= save().catch((error: unknown) =>
        Promise.reject(explainBroken(error, `of ${engine} save ${reference}`)),
      )
      return saved
    },
    close() {
      if (file !== undefined) closeSync(file)
      file = undefined
    },
  }
}

/** Asks Docker first, then Podman. */
async function inspectImage(reference: string, signal: AbortSignal) {
  const answers: string[] = []
  for (const engine of ['docker', 'podman']) {
    const command = [engine, 'image', 'inspect', '--format', '{{.Os}}/{{.Architecture}}', reference]
    const { fault, isMissing, output } = await runProgram(command, { signal })
    if (!fault) return { engine, platform: output }
    answers.push(`\n  ${engine}: ${isMissing ? 'not installed' : fault.split('\n').at(-1)}`)
  }
  throw new UserError(`images: ${reference} was not found on this machine${answers.join('')}`, {
    code: 'container-image-missing',
    hint: 'Build or pull the image first. docker buildx needs --load. No file has this name either.',
  })
}
