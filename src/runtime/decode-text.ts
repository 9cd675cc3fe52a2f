import { isUtf8 } from 'node:buffer'

/** Text, or why it can't be read, to follow the file's name: "is in UTF-32. Save it as UTF-8". */
export type TextRead = { text: string } | { fault: string }

/**
 * Decodes UTF-8 or UTF-16, with or without a byte-order mark, and any line endings, which become `\n`. Other encodings are rejected:
 * a wrong guess would turn a wrong letter into a wrong setting.
 */
export function decodeText(bytes: Uint8Array): TextRead {
  const start = Buffer.from(bytes.subarray(0, 6)).toString('hex')
  const [compression] = COMPRESSIONS.find(([, magic]) => magic.test(start)) ?? []
  if (compression) return { fault: `is compressed with ${compression}. Decompress it` }
  const encoding = unicodeOf(start)
  if (encoding === 'utf-32') return { fault: 'is in UTF-32. Save it as UTF-8' }
  try {
    // TextDecoder drops the byte-order mark.
    const text = normalText(new TextDecoder(encoding, { fatal: true }).decode(bytes))
    const control = text.search(CONTROL)
    return control < 0
      ? { text }
      : { fault: `is not text: line ${lineOf(text, control)} has a control character` }
  } catch {
    return {
      fault: encoding === 'utf-8' ? notUtf8(bytes) : 'is in UTF-16, but damaged or cut off. Save it again',
    }
  }
}

/**
 * Normalizes line endings and characters: YAML reads a lone `\r` of old editors as a space, and macOS may write ë as two characters,
 * which AWS rejects in tags.
 */
export const normalText = (text: string) => text.replaceAll(/\r\n?/g, '\n').normalize('NFC')

// biome-ignore lint/suspicious/noControlCharactersInRegex: found in programs and archives, never in text
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/

const lineOf = (text: string, at: number) => text.slice(0, at).split('\n').length

/** The first bytes in hexadecimal: a byte-order mark, or an ASCII character, with which settings start. See YAML 1.2, 5.2. */
const STARTS = [
  ['utf-32', /^(fffe0000|0000feff|(?!00)..000000|000000(?!00)..)/],
  ['utf-16le', /^(fffe|(?!00)..00)/],
  ['utf-16be', /^(feff|00(?!00)..)/],
] as const

const COMPRESSIONS = [
  ['gzip', /^1f8b/],
  ['zstd', /^28b52ffd/],
  ['xz', /^fd377a585a00/],
  ['bzip2', /^425a683[1-9]3141/],
] as const

const unicodeOf = (start: string) => STARTS.find(([, pattern]) => pattern.test(start))?.[0] ?? 'utf-8'

function notUtf8(bytes: Uint8Array): string {
  const lines = Buffer.from(bytes)
    .toString('latin1')
    .split(/\r\n?|\n/)
  const at = lines.findIndex((line) => !isUtf8(Buffer.from(line, 'latin1')))
  const [byte = ''] = /[\x80-\xff]/.exec(lines[at] ?? '') ?? []
  const code = `0x${byte.charCodeAt(0).toString(16)}`
  return `is in Windows-1252 or another legacy encoding (line ${at + 1} has ${byte > '\xa0' ? `“${byte}”` : code}). Save it as UTF-8`
}
