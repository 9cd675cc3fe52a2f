import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import {
  bootstrapKey,
  encryptBootstrap,
} from '../../../local-cloud/src/simulated-rke2/pki/stored-bootstrap.ts'

const PAGE = 4096

const varint = (value: number): number[] =>
  value < 128 ? [value] : [(value % 128) + 128, ...varint(value >> 7)]
const field = (number: number, text: string) => [
  number * 8 + 2,
  ...varint(Buffer.byteLength(text)),
  ...Buffer.from(text),
]

function leaf(entries: readonly (readonly [Buffer, Buffer])[]): Buffer {
  const head = Buffer.alloc(16 + 16 * entries.length)
  let end = head.length
  for (const [index, [key, value]] of entries.entries()) {
    const at = 16 + 16 * index
    for (const [nth, number] of [0, end - at, key.length, value.length].entries())
      head.writeUInt32LE(number, at + 4 * nth)
    end += key.length + value.length
  }
  const pages = Math.ceil(end / PAGE)
  head.writeUInt16LE(2, 8)
  head.writeUInt16LE(entries.length, 10)
  head.writeUInt32LE(pages - 1, 12)
  return Buffer.concat([head, ...entries.flat()], pages * PAGE)
}

/** A file in the format of etcd's snapshots, for contents that no cluster at hand has. */
export function snapshotOf(objects: Readonly<Record<string, string>>): Buffer {
  const meta = Buffer.alloc(2 * PAGE)
  for (const [nth, number] of [0xed0cdaed, 2, PAGE, 0, 2].entries()) meta.writeUInt32LE(number, 16 + 4 * nth)
  const writes = Object.entries(objects).map(([key, value], at) => {
    const revision = Buffer.alloc(17)
    revision.writeUInt32BE(at + 2, 4)
    return [revision, Buffer.from([...field(1, key), ...field(5, value)])] as const
  })
  const database = Buffer.concat([
    meta,
    leaf([[Buffer.from('key'), Buffer.concat([Buffer.of(3)], 16)]]),
    leaf(writes),
  ])
  return Buffer.concat([database, createHash('sha256').update(database).digest()])
}

/** With the Node of a real RKE2, and, if `expired`, a CA that ended in 2020. */
export function rke2Snapshot(token: string, { expired = false } = {}): Buffer {
  const ServerCA = { Timestamp: '', Content: readFileSync('test/fixtures/backup/expired-ca.crt', 'base64') }
  return snapshotOf({
    [bootstrapKey(token)]: encryptBootstrap(token, expired ? { ServerCA } : {}),
    '/registry/minions/n1': readFileSync('test/fixtures/rke2/node.json', 'utf8'),
  })
}

const HEADER = Buffer.from('rke2-action backup 1\n')

/** What a server uploads. */
export function encryptSnapshot(snapshot: Buffer, key: string): Buffer {
  const iv = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'hex'), iv)
  return Buffer.concat([HEADER, iv, cipher.update(snapshot), cipher.final(), cipher.getAuthTag()])
}

/** A snapshot that is not encrypted stays as it is. */
export function decryptSnapshot(file: Buffer, key: string): Buffer {
  if (!file.subarray(0, HEADER.length).equals(HEADER)) return file
  const body = file.subarray(HEADER.length)
  const decipher = createDecipheriv('aes-256-gcm', Buffer.from(key, 'hex'), body.subarray(0, 12)).setAuthTag(
    body.subarray(-16),
  )
  return Buffer.concat([decipher.update(body.subarray(12, -16)), decipher.final()])
}
