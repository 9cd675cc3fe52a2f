import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { attempt } from './attempt.ts'

/** Text, or why it can't be read. */
export type TextRead = { text: string } | { fault: string }

// biome-ignore lint/suspicious/noControlCharactersInRegex: found in programs and archives, never in text
const CONTROL = /[\0-\x08\x0e-\x1a\x1c-\x1f]/

/**
 * Decodes UTF-8, or the encoding that a byte-order mark names. Anything else is rejected: a guess could turn a wrong letter into a wrong setting.
 * A fault follows the file's name.
 */
export function decodeText(bytes: Uint8Array): TextRead {
  const text = attempt(() => new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes))
  return text === undefined || CONTROL.test(text)
    ? { fault: 'is not UTF-8 text. Check the path, and save the file as uncompressed UTF-8' }
    : { text: normalText(text) }
}

/**
 * Normalizes line endings and characters: YAML reads a lone `\r` of old editors as a space, and macOS may write ë as two characters,
 * which AWS rejects in tags.
 */
export const normalText = (text: string) => text.replaceAll(/\r\n?/g, '\n').normalize('NFC')
