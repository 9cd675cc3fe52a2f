import { expect, test } from '@jest/globals'
import { versionInput } from '../../../src/decisions/values/version.ts'

test.each([
  ['stable', 'stable'],
  ['v1.35', 'v1.35'],
  ['1.35', 'v1.35'],
  [1.35, 'v1.35'],
  ['1.40', 'v1.40'],
  ['v1.35.0', 'v1.35.0+rke2r1'],
  ['1.35.0', 'v1.35.0+rke2r1'],
  ['1.35.4+rke2r2', 'v1.35.4+rke2r2'],
  ['v1.35.0-rke2r3', 'v1.35.0+rke2r3'],
  ['v1.35.4%2Brke2r1', 'v1.35.4+rke2r1'],
  ['v1.36.0-rc1-rke2r1', 'v1.36.0-rc1+rke2r1'],
])('%s means %s', (typed, version) => {
  expect(versionInput.parse(typed)).toBe(version)
})

test.each([
  [1.4, 'YAML reads 1.40 as 1.4, so write v1.40'],
  ['1.35.x', 'use v1.35'],
  ['v1.35.4+k3s1', 'use v1.35.4+rke2r1'],
  ['kindest/node:v1.35.0', 'use v1.35.0+rke2r1'],
  ['newest', 'an exact version such as v1.35.4+rke2r1'],
])('%s is refused: %s', (typed, end) => {
  expect(versionInput.safeParse(typed).error?.issues.map(({ message }) => message.endsWith(end))).toEqual([
    true,
  ])
})
