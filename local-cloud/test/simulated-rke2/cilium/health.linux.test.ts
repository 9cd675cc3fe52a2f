import { expect, test } from '@jest/globals'
import { skipWaits } from '../../../../test/simulator/skip-waits.ts'
import { startProber } from '../../../src/simulated-rke2/cilium/health.ts'
import { scaleBy, sleep } from '../../../src/simulated-rke2/timing.ts'

test('results are published at the end of a round, and reading them changes nothing', async () => {
  skipWaits()
  const stop = new AbortController()
  const nodes = [{ name: 'n1', ip: '127.0.3.1', podCidr: '127.0.4.0/24' }]
  const status = startProber({ nodeName: 'n1', known: () => nodes, scale: scaleBy(100), signal: stop.signal })
  expect(status()).toMatchObject({ local: { name: 'n1' }, nodes: null })
  while (!JSON.stringify(status()).includes('ECONNREFUSED')) await sleep(20)
  expect(status()).toBe(status())
  stop.abort()
})
