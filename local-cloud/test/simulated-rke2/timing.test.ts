import { afterEach, expect, test } from '@jest/globals'
import { measureSlowness, scaleBy } from '../../src/simulated-rke2/timing.ts'

afterEach(() => measureSlowness({ user: 0, system: 0 }))

test.each([
  [200, 2_000],
  [900, 2_000],
  [1_600, 6_000],
  [60_000, 12_000],
])('after a start of %i ms of CPU time, a heartbeat comes every %i ms', (startMs, heartbeatMs) => {
  measureSlowness({ user: startMs * 1000, system: 0 })
  expect(scaleBy(60)(10, 2_000)).toBe(heartbeatMs)
})
