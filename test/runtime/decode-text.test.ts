import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { decodeText } from '../../src/runtime/decode-text.ts'

const TEXT = 'servers: 3\ntags: [owner=Zoë]\n'
const le = Buffer.from(TEXT, 'utf16le')
const be = Buffer.from(TEXT, 'utf16le').swap16()

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16 of PowerShell', Buffer.concat([Buffer.from([0xff, 0xfe]), le])],
  ['big-endian UTF-16', Buffer.concat([Buffer.from([0xfe, 0xff]), be])],
  ['line endings of Windows', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
  ['decomposed characters of macOS', Buffer.from(TEXT.normalize('NFD'))],
  ['line endings of old editors', Buffer.from(TEXT.replaceAll('\n', '\r'))],
])('%s reads the same', (_, bytes) => {
  expect(decodeText(bytes)).toEqual({ text: TEXT })
})

test.each([
  ['Latin-1', Buffer.from(TEXT, 'latin1')],
  ['Latin-1 after the mark of UTF-8', Buffer.from(`\xef\xbb\xbf${TEXT}`, 'latin1')],
  ['UTF-16 without a mark', Buffer.from('servers: 3', 'utf16le')],
  ['UTF-16 that was cut', Buffer.concat([Buffer.from([0xff, 0xfe]), le.subarray(0, 21)])],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex')],
  ['gzip', gzipSync(TEXT)],
  ['an archive', Buffer.from('PK\x03\x04')],
])('%s is rejected', (_, bytes) => {
  expect(decodeText(bytes)).toEqual({ fault: expect.stringMatching(/^is not UTF-8 text/) })
})

test('an empty file is an empty text', () => {
  expect(decodeText(Buffer.alloc(0))).toEqual({ text: '' })
})
