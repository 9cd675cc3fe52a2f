import { fstatSync, readSync } from 'node:fs'
import { posix } from 'node:path'

/** Where a file's content is in an archive, in bytes. */
export interface TarMember {
  readonly start: number
  readonly size: number
}

/** The content of an archive is not as its format demands. The message completes "the archive is broken:". */
export class BrokenArchive extends Error {}

export const BLOCK = 512
/** containerd's limit for the JSON files of an archive (core/images/archive/importer.go). */
const LARGEST_TEXT = 20 * 2 ** 20

export const padding = (size: number): Buffer => Buffer.alloc(-size & (BLOCK - 1))

/** The two empty blocks that end an archive. */
export const END = Buffer.alloc(2 * BLOCK)

/** Reads a small member. @throws BrokenArchive */
export function readMember(file: number, { start, size }: TarMember): Buffer {
  if (size > LARGEST_TEXT) throw new BrokenArchive(`it has ${size} bytes where a short text is expected`)
  const bytes = Buffer.alloc(size)
  if (readSync(file, bytes, 0, size, start) < size) throw new BrokenArchive('it is truncated')
  return bytes
}

const textAt = (header: Buffer, start: number, length: number) =>
  header.toString('utf8', start, start + length).replace(/\0.*$/s, '')

const checksumOf = (header: Buffer) =>
  header.reduce((sum, byte, at) => sum + (at >= 148 && at < 156 ? 0x20 : byte), 0)

export const isHeader = (block: Buffer): boolean =>
  block.length === BLOCK && checksumOf(block) === Number.parseInt(textAt(block, 148, 8), 8)

/** From 8 GiB on, GNU tar and Go write a binary number. */
const sizeOf = (header: Buffer) =>
  header[124] === 0x80 ? header.readUIntBE(130, 6) : Number.parseInt(textAt(header, 124, 12), 8)

/**
 * The files of a tar archive by their paths, with links resolved. Reads only the headers.
 * @throws BrokenArchive
 */
export function listMembers(file: number): Map<string, TarMember> {
  const members = new Map<string, TarMember>()
  const links = new Map<string, string>()
  for (const { type, path, target, member } of readEntries(file)) {
    if (type === '0') members.set(path, member)
    if (type === '1') links.set(path, posix.join(target))
    if (type === '2') links.set(path, posix.join(posix.dirname(path), target))
  }
  for (const [path, target] of links) {
    const member = members.get(target)
    if (member) members.set(path, member)
  }
  return members
}

type Extended = Readonly<Record<string, string | undefined>>

function* readEntries(file: number) {
  const length = fstatSync(file).size
  let extended: Extended = {}
  for (let at = 0; at < length;) {
    const header = readMember(file, { start: at, size: Math.min(BLOCK, length - at) })
    if (header.every((byte) => byte === 0)) return
    const entry = parseHeader(header, at, extended)
    const { type, path, member } = entry
    if (member.start + member.size > length) throw new BrokenArchive(`it ends in the middle of ${path}`)
    yield entry
    extended = /[xLK]/.test(type) ? { ...extended, ...parseExtended(type, readMember(file, member)) } : {}
    at = member.start + member.size + padding(member.size).length
  }
}

function parseHeader(header: Buffer, at: number, extended: Extended) {
  const size = isHeader(header) ? Number(extended['size'] ?? sizeOf(header)) : -1
  if (!Number.isSafeInteger(size) || size < 0) throw new BrokenArchive(`it is damaged at byte ${at}`)
  const prefix = textAt(header, 257, 6) === 'ustar' ? textAt(header, 345, 155) : ''
  return {
    type: textAt(header, 156, 1) || '0',
    path: posix.join(extended['path'] ?? posix.join(prefix, textAt(header, 0, 100))),
    target: extended['linkpath'] ?? textAt(header, 157, 100),
    member: { start: at + BLOCK, size },
  }
}

/** What a header of POSIX (x) or GNU tar (L, K) says about the next member. */
function parseExtended(type: string, content: Buffer): Record<string, string> {
  if (type !== 'x') return { [type === 'L' ? 'path' : 'linkpath']: textAt(content, 0, content.length) }
  const records = content.toString().matchAll(/^\d+ (path|linkpath|size)=(.*)$/gm)
  return Object.fromEntries([...records].map(([, key, value]) => [key, value]))
}

/** The header of a file whose name has at most 100 bytes. */
export function headerOf(name: string, size: number): Buffer {
  const header = Buffer.alloc(BLOCK)
  header.write(name)
  header.write('0000644', 100)
  if (size < 8 ** 11) header.write(size.toString(8).padStart(11, '0'), 124)
  else header.fill(0x80, 124, 125).writeUIntBE(size, 130, 6)
  header.write('0', 156)
  header.write('ustar  ', 257)
  header.write(`${checksumOf(header).toString(8).padStart(6, '0')}\0 `, 148)
  return header
}
