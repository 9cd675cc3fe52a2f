import { expect, test } from '@jest/globals'
import { unknownRelease } from '../../../src/decisions/rke2/rke2-releases.ts'

test.each([
  ['v1.30.1+rke2r1', false, /older than the releases that .* supports, v1\.33 to v1\.37/],
  ['v1.99.0+rke2r1', false, /newer than the releases that .* knows, v1\.33 to v1\.37.*rke2-version: v1\.37/],
  ['v1.36.99+rke2r1', true, /newer than v1\.36\.\d+, the latest release/],
])('RKE2 %s is not known', (version, hasOwnSettings, words) => {
  expect(unknownRelease(version, hasOwnSettings)).toMatch(words)
})

test('a newer patch does not matter without settings that it may have removed', () => {
  expect(unknownRelease('v1.36.99+rke2r1', false)).toBeUndefined()
  expect(unknownRelease('v1.36.6+rke2r1', true)).toBeUndefined()
})
