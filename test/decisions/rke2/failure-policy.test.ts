import { expect, test } from '@jest/globals'
import { failurePolicy } from '../../../src/decisions/rke2/failure-policy.ts'

test.each([
  [['v1.36.6+rke2r1'], 'retry'],
  [['v1.37.0+rke2r1'], 'retry'],
  [['v1.33.13+rke2r2'], 'retry'],
  [['v1.33.13+rke2r1'], 'abort'],
  [['v1.32.13+rke2r1'], 'abort'],
  [['v1.35.6+rke2r1', 'v1.35.7+rke2r1'], 'abort'],
  [['v1.35.10+rke2r1', 'v1.36.2+rke2r1'], 'abort'],
  [['v1.35.10+rke2r1', 'v1.36.3+rke2r1'], 'retry'],
  [[], 'abort'],
])('servers of %j get the policy %s', (versions, policy) => {
  expect(failurePolicy(versions)).toBe(policy)
})
