import { expect, test } from '@jest/globals'
import { DEFAULT_MINOR } from '../../../../src/decisions/rke2/default-minor.ts'
import {
  DEFAULT_RELEASE,
  RELEASES,
  redirectOf,
  releaseOf,
  releasesFrom,
} from '../../../src/host/releases/known-releases.ts'

test.each([
  ['stable', DEFAULT_RELEASE],
  ['v1.34', 'v1.34.13+rke2r1'],
  ['v1.35.4+rke2r1', 'v1.35.4+rke2r1'],
  ['v1.99', DEFAULT_RELEASE],
])('a cluster of %s needs the control plane of %s', (version, first) => {
  expect(releasesFrom(version)[0]).toBe(first)
  expect(releasesFrom(version).toSorted()).toEqual(RELEASES.toSorted())
})

test('a mirror without the default minor serves its own release as the default, and no other minor', () => {
  const own = ['v1.30.1+rke2r1'] as const
  expect(redirectOf(DEFAULT_MINOR, own)).toBe(own[0])
  expect(redirectOf('v1.31', own)).toBeUndefined()
  expect(releaseOf(DEFAULT_MINOR, own)).toBeUndefined()
})
