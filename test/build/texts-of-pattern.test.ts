import { expect, test } from '@jest/globals'
import { textsOf } from '../../bin/build/texts-of-pattern.ts'
import { KNOWN_MESSAGES } from '../../src/decisions/failures/causes.ts'

test('converts a pattern to the texts that it matches', () => {
  expect(textsOf(/yaml: line \d+|sum of \S+\.tar is/)).toEqual(['yaml: line …', 'sum of ….tar is'])
  expect(textsOf(/CA certs.*(refused|timed out)/)).toEqual(['CA certs…refused', 'CA certs…timed out'])
  expect(textsOf(/is (not )?valid/)).toEqual(['is valid', 'is not valid'])
  expect(textsOf(/ sets [a-z-]+$/)).toEqual(['sets …'])
})

test('every message on the page is matched by the program', () => {
  for (const { pattern } of KNOWN_MESSAGES)
    for (const text of textsOf(pattern)) expect(` ${text.replaceAll('…', '1')} `).toMatch(pattern)
})
