/** Reads bytes of a file; fewer at its end. */
export type ReadAt = (position: number, length: number) => Buffer

/** One write to etcd. A deletion has no value. */
export interface EtcdWrite {
  readonly revision: number
  readonly key: string
  readonly value: Buffer | undefined
}

// The layout of pages: etcd-io/bbolt, internal/common/page.go and meta.go.
const HEADER = 16
const ELEMENT = 16
const BRANCH = 1
const MAGIC = 0xed0cdaed

export const isDatabase = (start: Buffer): boolean =>
  start.length >= 20 && start.readUInt32LE(HEADER) === MAGIC

/** All writes that a snapshot has, the oldest first. @throws RangeError if its pages are damaged */
export function* readWrites(read: ReadAt): Generator<EtcdWrite> {
  // Of the two meta pages, a snapshot has the newer one first (bbolt, Tx.WriteTo).
  const meta = read(HEADER, 64)
  const size = meta.readUInt32LE(8)
  const seen = new Set<bigint>()
  const page = (id: bigint) => {
    // The file comes from a server and is not trusted: pages that keep referring to the same pages would be read forever.
    if (seen.has(id)) throw new RangeError(`page ${id} is used twice`)
    seen.add(id)
    return read(Number(id) * size, (read(Number(id) * size, HEADER).readUInt32LE(12) + 1) * size)
  }
  const [, bucket] =
    [...entries(page(meta.readBigUInt64LE(16)), page)].find(([name]) => `${name}` === 'key') ?? []
  if (!bucket) return
  const root = bucket.readBigUInt64LE(0)
  // A small bucket has its only page inline.
  for (const [revision, message] of entries(root ? page(root) : bucket.subarray(16), page)) {
    // A revision has 17 bytes, and one more for a deletion. The message is mvccpb.KeyValue (etcd, server/storage/mvcc).
    const fields = new Map(bytesFields(message))
    const value = revision.length > 17 ? undefined : (fields.get(5) ?? Buffer.alloc(0))
    yield { revision: Number(revision.readBigUInt64BE(0)), key: String(fields.get(1)), value }
  }
}

function* entries(node: Buffer, page: (id: bigint) => Buffer): Generator<[Buffer, Buffer]> {
  for (let index = 0; index < node.readUInt16LE(10); index++) {
    const at = HEADER + index * ELEMENT
    if (node.readUInt16LE(8) === BRANCH) {
      yield* entries(page(node.readBigUInt64LE(at + 8)), page)
      continue
    }
    const key = at + node.readUInt32LE(at + 4)
    const value = key + node.readUInt32LE(at + 8)
    yield [node.subarray(key, value), node.subarray(value, value + node.readUInt32LE(at + 12))]
  }
}

/** The byte strings, with their field numbers, of a protobuf message that has only byte strings and integers. @throws RangeError if it is damaged */
export function bytesFields(message: Buffer): [number, Buffer][] {
  const fields: [number, Buffer][] = []
  let at = 0
  const varint = (): number => {
    const byte = message.readUInt8(at++)
    return byte < 128 ? byte : byte - 128 + 128 * varint()
  }
  while (at < message.length) {
    const [tag, length] = [varint(), varint()]
    if (tag % 8 !== 2) continue
    fields.push([tag >> 3, message.subarray(at, at + length)])
    at += length
  }
  return fields
}
