import { expect, test } from '@jest/globals'
import { CONFORMANCE_TESTS, focusOf } from '../../../../src/verify/checks/test-runs/conformance-modes.ts'
import { selectTests } from '../../../src/simulated-rke2/conformance/suite.ts'
import { tests } from '../../../src/simulated-rke2/conformance/tests.ts'

const EARLIER_SMOKE = [
  'Pods should be submitted and removed',
  'Networking Granular Checks: Pods should function for intra-pod communication: http',
  'ConfigMap should run through a ConfigMap lifecycle',
  'Secrets should patch a secret',
  'Lease lease API should be available',
]

test.each([
  ['this release', CONFORMANCE_TESTS],
  ['the earlier smoke', EARLIER_SMOKE],
])('each name in the smoke run of %s selects one test', (_, names) => {
  const counts = names.map((name) => selectTests(tests, focusOf([name]), undefined).length)
  expect(counts).toEqual([1, 1, 1, 1, 1])
})
