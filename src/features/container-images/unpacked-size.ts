import { readMember, type TarMember } from './tar.ts'

const GZIP = '1f8b'

/**
 * At least how many bytes layers have when they are unpacked. Docker's containerd store saves them with gzip, whose last four bytes are the
 * unpacked size (RFC 1952, 2.3.1). That wraps at 4 GiB, and covers only the last part of an eStargz layer.
 */
export function unpackedBytes(file: number, layers: readonly TarMember[]): number {
  const sizes = [...new Set(layers)].map(({ start, size }) => {
    const isGzip = size > 4 && readMember(file, { start, size: 2 }).toString('hex') === GZIP
    return isGzip
      ? Math.max(size, readMember(file, { start: start + size - 4, size: 4 }).readUInt32LE())
      : size
  })
  return sizes.reduce((total, size) => total + size, 0)
}
