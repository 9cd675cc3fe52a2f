import { expect, test } from '@jest/globals'
import { roundSeconds, startProber } from '../../../src/simulated-rke2/cilium/health.ts'
import { scaleBy, sleep } from '../../../src/simulated-rke2/timing.ts'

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

test('results are published at the end of a round, and reading them changes nothing', async () => {
  const stop = new AbortController()
  const nodes = [{ name: 'n1', ip: '127.0.3.1', podCidr: '127.0.4.0/24' }]
  const status = startProber({ nodeName: 'n1', known: () => nodes, scale: scaleBy(100), signal: stop.signal })
  expect(status()).toMatchObject({ local: { name: 'n1' }, nodes: null })
  while (!JSON.stringify(status()).includes('ECONNREFUSED')) await sleep(20)
  expect(status()).toBe(status())
  stop.abort()
})
