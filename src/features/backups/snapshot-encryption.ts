import { createDecipheriv, pbkdf2Sync } from 'node:crypto'
import type { Transform } from 'node:stream'
import type { ReadAt } from './etcd-database.ts'

// A snapshot holds the user's settings and manifests, and whoever may read the account can download it. So in a bucket it is this header, an
// IV, the snapshot in AES-256-GCM, and the tag. RKE2's own snapshots, and the backups that a server keeps, are not encrypted.
const HEADER = 'rke2-action backup 1\n'
const IV_BYTES = 12
const TAG_BYTES = 16
// The token of a cluster that another tool has created may be a password.
const ITERATIONS = 100_000

/** The key of a cluster's snapshots, in hex. It follows from the token, which a restore needs anyway. */
export const snapshotKeyOf = (token: string): string =>
  pbkdf2Sync(token, 'rke2-action backup', ITERATIONS, 32, 'sha256').toString('hex')

export const isEncrypted = (read: ReadAt, size: number): boolean =>
  size >= HEADER.length + IV_BYTES + TAG_BYTES && `${read(0, HEADER.length)}` === HEADER

/** Where the encrypted bytes are, and a stream that decrypts them. At its end it fails if they were changed, or have another key. */
export function decipherOf(
  read: ReadAt,
  size: number,
  token: string,
): { start: number; end: number; decipher: Transform } {
  const [start, end] = [HEADER.length + IV_BYTES, size - TAG_BYTES]
  const key = Buffer.from(snapshotKeyOf(token), 'hex')
  const decipher = createDecipheriv('aes-256-gcm', key, read(HEADER.length, IV_BYTES)).setAuthTag(
    read(end, TAG_BYTES),
  )
  return { start, end, decipher }
}
