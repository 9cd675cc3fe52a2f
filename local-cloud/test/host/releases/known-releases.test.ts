import { expect, test } from '@jest/globals'
import { DEFAULT_RELEASE, RELEASES, releasesFrom } from '../../../src/host/releases/known-releases.ts'

test.each([
  ['stable', DEFAULT_RELEASE],
  ['v1.34', 'v1.34.13+rke2r1'],
  ['v1.35.4+rke2r1', 'v1.35.4+rke2r1'],
  ['v1.99', DEFAULT_RELEASE],
])('a cluster of %s needs the control plane of %s', (version, first) => {
  expect(releasesFrom(version)[0]).toBe(first)
  expect(releasesFrom(version).toSorted()).toEqual(RELEASES.toSorted())
})
