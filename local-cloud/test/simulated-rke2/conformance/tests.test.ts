import { expect, test } from '@jest/globals'
import {
  CONFORMANCE_TESTS,
  focusOf,
} from '../../../../src/actions/verify-ha/checks/test-runs/conformance-modes.ts'
import { selectTests } from '../../../src/simulated-rke2/conformance/suite.ts'
import { tests } from '../../../src/simulated-rke2/conformance/tests.ts'

test('each name in the smoke run selects one test', () => {
  const counts = CONFORMANCE_TESTS.map((name) => selectTests(tests, focusOf([name]), undefined).length)
  expect(counts).toEqual([1, 1, 1, 1, 1])
})
