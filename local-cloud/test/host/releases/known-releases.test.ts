import { expect, test } from '@jest/globals'
import { RELEASES, releasesFrom, STABLE } from '../../../src/host/releases/known-releases.ts'

test.each([
  ['stable', STABLE],
  ['v1.34', 'v1.34.13+rke2r1'],
  ['v1.35.4+rke2r1', 'v1.35.4+rke2r1'],
  ['v1.99', STABLE],
])('a cluster of %s needs the control plane of %s', (version, first) => {
  expect(releasesFrom(version)[0]).toBe(first)
  expect(releasesFrom(version).toSorted()).toEqual(RELEASES.toSorted())
})
