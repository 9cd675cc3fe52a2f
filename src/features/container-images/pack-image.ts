import { read } from 'node:fs'
import { promisify } from 'node:util'
import { UserError } from '../../runtime/errors.ts'
import { stagingName } from './loaded-images.ts'
import type { ArchivedImage } from './read-archive.ts'
import { END, headerOf, padding, type TarMember } from './tar.ts'
import { unpackedBytes } from './unpacked-size.ts'

/** An archive that is put together while it is read. */
export interface Packed {
  readonly bytes: number
  /** At least what its layers take unpacked. */
  readonly unpackedBytes: number
  read(): AsyncGenerator<Buffer>
}

const CHUNK = 2 ** 20
const readAt = promisify(read)

/**
 * One platform of one image in the format of docker save, made of ranges of the user's archive. So nodes get one format, whatever the
 * source, and nothing that they don't need. The image has a temporary name, and gets its own when containerd has unpacked it.
 */
export function packImage(file: number, { id, config, layers }: ArchivedImage): Packed {
  // containerd resumes an interrupted import of a file with the same name.
  const files = [config, ...layers].map((member, at) => ({
    member,
    name: `${id.slice(7, 39)}-${at}-${member.size}`,
  }))
  const [Config, ...Layers] = files.map(({ name }) => name)
  const manifest = Buffer.from(JSON.stringify([{ Config, RepoTags: [stagingName(id)], Layers }]))
  const parts: (Buffer | TarMember)[] = [
    ...[headerOf('manifest.json', manifest.length), manifest, padding(manifest.length)],
    ...files.flatMap(({ name, member }) => [headerOf(name, member.size), member, padding(member.size)]),
    END,
  ]
  return {
    bytes: parts.reduce((sum, part) => sum + ('size' in part ? part.size : part.length), 0),
    unpackedBytes: unpackedBytes(file, layers),
    async *read() {
      for (const part of parts) {
        if (!('size' in part)) yield part
        else
          for (let at = 0; at < part.size; at += CHUNK)
            yield await readRange(file, part.start + at, Math.min(CHUNK, part.size - at))
      }
    },
  }
}

async function readRange(file: number, start: number, size: number): Promise<Buffer> {
  const { buffer, bytesRead } = await readAt(file, Buffer.allocUnsafe(size), 0, size, start)
  if (bytesRead < size)
    throw new UserError('an image archive changed while it was being read', { code: 'archive-changed' })
  return buffer
}
