import { gunzipSync, type ZlibOptions } from 'node:zlib'
import { printableText } from '../../runtime/printable-text.ts'

// A node may be compromised, so what it returns is bounded and made printable before anything uses it.

/** Parses JSON from a node, with printable strings. @throws SyntaxError, or RangeError if it is nested too deeply */
export const parseNodeJson = (text: string): unknown =>
  JSON.parse(text, (key, value: unknown) => {
    if (/\p{Cc}/u.test(key)) return undefined
    return typeof value === 'string' ? printableText(value) : value
  })

/** Unpacks gzip from a node, which can be a thousand times as large. @throws Error if it is damaged, or has more than `megabytes` */
export function unpack(packed: Buffer, megabytes: number, options: ZlibOptions = {}): Buffer {
  try {
    return gunzipSync(packed, { ...options, maxOutputLength: megabytes * 1e6 })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_BUFFER_TOO_LARGE') throw error
    throw new Error(`it unpacks to more than ${megabytes} MB`)
  }
}
