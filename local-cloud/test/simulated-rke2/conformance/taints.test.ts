import { expect, test } from '@jest/globals'
import { blockingTaints, nonBlockingTaints } from '../../../src/simulated-rke2/conformance/taints.ts'

const node = (...taints: object[]) => ({ metadata: { name: 'n1' }, spec: { taints } })
const gpu = { key: 'gpu', effect: 'NoSchedule' }

test.each([
  ['', ['gpu']],
  ['--non-blocking-taints=CriticalAddonsOnly', ['gpu']],
  ['--non-blocking-taints=CriticalAddonsOnly,gpu --other', []],
])('with %j the suite waits for %j', (flags, keys) => {
  const soft = { key: 'spot', effect: 'PreferNoSchedule' }
  expect(blockingTaints(node(gpu, soft), nonBlockingTaints(flags))).toEqual(keys)
})
