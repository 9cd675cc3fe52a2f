import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { decodeText } from '../../src/runtime/decode-text.ts'

const TEXT = 'servers: 3\ntags: [owner=Zoë]\n'
const le = Buffer.from(TEXT, 'utf16le')
const be = Buffer.from(TEXT, 'utf16le').swap16()
const utf32 = (text: string) =>
  Buffer.concat([...text].map((one) => Buffer.from([one.charCodeAt(0), 0, 0, 0])))

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16 of PowerShell', Buffer.concat([Buffer.from([0xff, 0xfe]), le])],
  ['big-endian UTF-16', Buffer.concat([Buffer.from([0xfe, 0xff]), be])],
  ['UTF-16 without a mark', le],
  ['big-endian UTF-16 without a mark', be],
  ['line endings of Windows', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
  ['decomposed characters of macOS', Buffer.from(TEXT.normalize('NFD'))],
  ['line endings of old editors', Buffer.from(TEXT.replaceAll('\n', '\r'))],
])('%s reads the same', (_, bytes) => {
  expect(decodeText(bytes)).toEqual({ text: TEXT })
})

test.each([
  ['Windows-1252', Buffer.from(TEXT, 'latin1'), /^is in Windows-1252 .*line 2 has “ë”\)\. Save it as UTF-8$/],
  ['a quote of Windows-1252', Buffer.from('a: \x92\n', 'latin1'), /line 1 has 0x92\)\. Save it as UTF-8$/],
  ['UTF-32', utf32('servers: 3'), /^is in UTF-32/],
  ['UTF-16 that was cut', le.subarray(0, 21), /^is in UTF-16, but damaged/],
  ['gzip', gzipSync(TEXT), /^is compressed with gzip/],
  ['xz', Buffer.from('fd377a585a000004', 'hex'), /^is compressed with xz/],
  ['an archive', Buffer.from('PK\x03\x04'), /^is not text: line 1/],
])('%s is rejected with its name', (_, bytes, fault) => {
  expect(decodeText(bytes)).toEqual({ fault: expect.stringMatching(fault) })
})

test('an empty file is an empty text', () => {
  expect(decodeText(Buffer.alloc(0))).toEqual({ text: '' })
})
