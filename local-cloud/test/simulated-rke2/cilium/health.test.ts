import { expect, test } from '@jest/globals'
import { roundSeconds } from '../../../src/simulated-rke2/cilium/health.ts'

// Two addresses per node. The durations were measured with Cilium's own prober.
test.each([
  [2, 97],
  [3, 117],
  [6, 154],
  [103, 320],
  [1003, 456],
])('a round with %d nodes takes %d s, however fast they respond', (nodes, seconds) => {
  expect(Math.round(roundSeconds(2 * nodes))).toBe(seconds)
})
