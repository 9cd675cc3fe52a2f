import { createHash, randomUUID } from 'node:crypto'
import { readSync } from 'node:fs'
import { type FileHandle, open, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { createInflateRaw } from 'node:zlib'
import { isDatabase, type ReadAt, readWrites } from './etcd-database.ts'
import type { BackupSnapshot } from './restore-faults.ts'
import { snapshotContent } from './snapshot-content.ts'
import { decipherOf, isEncrypted } from './snapshot-encryption.ts'

export type InspectedSnapshot = Pick<BackupSnapshot, 'sha256' | 'content'> | { fault: string }

const CHECKSUM = 32
const BLOCK = 1 << 20

/** How a snapshot may be packed. Nothing is unpacked twice, because nested files could fill the disk. */
type Packing = { findToken(): Promise<string> } | 'none'

/** Checks a snapshot of etcd, plain, encrypted or as RKE2 compresses it, and reads what it has at a revision. */
export async function inspectSnapshot(
  stream: AsyncIterable<Buffer>,
  revision: number | undefined,
  packing: Packing,
): Promise<InspectedSnapshot> {
  const path = join(tmpdir(), `rke2-action-${randomUUID()}`)
  const file = await open(path, 'wx+', 0o600)
  try {
    // Unlinked at once, so that the cluster's data disappears with this process, however it ends.
    await rm(path)
    await writeFile(file, stream)
    return await inspectFile(file, revision, packing)
  } finally {
    await file.close()
  }
}

async function inspectFile(
  file: FileHandle,
  revision: number | undefined,
  packing: Packing,
): Promise<InspectedSnapshot> {
  const { size } = await file.stat()
  const read: ReadAt = (position, length) => {
    const buffer = Buffer.allocUnsafe(Math.min(length, size))
    return buffer.subarray(0, readSync(file.fd, buffer, 0, buffer.length, position))
  }
  if (!size) return { fault: 'it is empty' }
  if (packing !== 'none') {
    if (isEncrypted(read, size)) return inspectEncrypted(read, size, revision, await packing.findToken())
    if (size > 30 && `${read(0, 2)}` === 'PK') return inspectZip(read, size, revision)
  }
  if (!isDatabase(read(0, 20))) return { fault: 'it is not an etcd snapshot' }
  // A snapshot is whole pages, followed by their SHA-256 (etcd, etcdutl/snapshot).
  if (size % 512 !== CHECKSUM) return { fault: `it is truncated: no checksum follows its ${size} bytes` }
  const hash = createHash('sha256')
  for (const block of blocks(read, 0, size - CHECKSUM)) hash.update(block)
  const checksum = read(size - CHECKSUM, CHECKSUM)
  if (!hash.copy().digest().equals(checksum)) return { fault: 'it is corrupt: its checksum does not match' }
  try {
    return {
      sha256: hash.update(checksum).digest('hex'),
      content: snapshotContent(readWrites(read), revision),
    }
  } catch (error) {
    if ((error as Error).name !== 'RangeError') throw error
    return { fault: 'its database was already corrupt when the snapshot was taken' }
  }
}

function* blocks(read: ReadAt, start: number, end: number): Generator<Buffer> {
  for (let at = start; at < end; at += BLOCK) yield read(at, Math.min(BLOCK, end - at))
}

async function inspectEncrypted(
  read: ReadAt,
  size: number,
  revision: number | undefined,
  token: string,
): Promise<InspectedSnapshot> {
  const { start, end, decipher } = decipherOf(read, size, token)
  try {
    return await pipeline(blocks(read, start, end), decipher, (plain) =>
      inspectSnapshot(plain, revision, 'none'),
    )
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall) throw error
    return {
      fault: 'it can’t be decrypted: it is truncated or corrupt, or the token belongs to another cluster',
    }
  }
}

/** RKE2's ZIP file has one deflated file, after a header with the lengths of two more fields (ZIP specification, 4.3.7). */
async function inspectZip(
  read: ReadAt,
  size: number,
  revision: number | undefined,
): Promise<InspectedSnapshot> {
  const damaged = { fault: 'it is a truncated or corrupt ZIP file' }
  const header = read(0, 30)
  if (read(size - 22, 4).toString('hex') !== '504b0506') return damaged
  const deflated = blocks(read, 30 + header.readUInt16LE(26) + header.readUInt16LE(28), size)
  try {
    return await pipeline(deflated, createInflateRaw(), (plain) => inspectSnapshot(plain, revision, 'none'))
  } catch (error) {
    if (!String((error as NodeJS.ErrnoException).code).startsWith('Z_')) throw error
    return damaged
  }
}
