import { expect, test } from '@jest/globals'
import { isStalled } from '../../../src/simulated-rke2/kubelet/stalled-kubelet.ts'

test('the kubelet waits for the former API server until that ends, or its requests have timed out', () => {
  const stall = (runs: boolean) => ({ untilMs: 100, apiServerRuns: () => runs })
  expect(isStalled(stall(true), 99)).toBe(true)
  expect(isStalled(stall(true), 100)).toBe(false)
  expect(isStalled(stall(false), 0)).toBe(false)
  expect(isStalled(undefined, 0)).toBe(false)
})
