import { createHash, randomUUID } from 'node:crypto'
import { createReadStream, rmSync } from 'node:fs'
import { type FileHandle, mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import type { Piece, StoredObject } from '../../world/bucket.ts'

type Content = StoredObject['body']

const BLOCK_BYTES = 1 << 20

export const sizeOf = (content: Content): number =>
  [content].flat().reduce((sum, { length }) => sum + length, 0)

/** Reads a request's body. A large one goes to a file, if there is a `directory`. @throws if it ends early, or the disk is full */
export async function receiveBody(stream: AsyncIterable<Buffer>, directory: string | undefined) {
  const hash = createHash('sha256')
  const path = join(directory ?? '', randomUUID())
  const chunks: Buffer[] = []
  let [length, written] = [0, 0]
  let file: FileHandle | undefined
  try {
    for await (const chunk of stream) {
      hash.update(chunk)
      chunks.push(chunk)
      length += chunk.length
      if (!directory || length - written < BLOCK_BYTES) continue
      if (!file) await mkdir(directory, { recursive: true })
      file ??= await open(path, 'ax')
      await file.appendFile(Buffer.concat(chunks.splice(0)))
      written = length
    }
    await file?.appendFile(Buffer.concat(chunks))
  } catch (error) {
    if (file) deleteContent({ path, length })
    throw error
  } finally {
    await file?.close()
  }
  const body: Piece = file ? { path, length } : Buffer.concat(chunks)
  return { body, sha256: hash.digest('hex') }
}

/** The bytes from `start` up to `end`, which is excluded. */
export async function* readContent(content: Content, start: number, end: number): AsyncGenerator<Buffer> {
  let offset = 0
  for (const piece of [content].flat()) {
    const [from, to] = [Math.max(start - offset, 0), Math.min(end - offset, piece.length)]
    offset += piece.length
    if (from >= to) continue
    if (Buffer.isBuffer(piece)) yield piece.subarray(from, to)
    else yield* createReadStream(piece.path, { start: from, end: to - 1, highWaterMark: BLOCK_BYTES })
  }
}

export function deleteContent(content: Content | undefined): void {
  for (const piece of [content ?? []].flat()) if (!Buffer.isBuffer(piece)) rmSync(piece.path, { force: true })
}
