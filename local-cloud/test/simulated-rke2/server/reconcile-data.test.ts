import { EventEmitter } from 'node:events'
import { expect, jest, test } from '@jest/globals'
import { skipWaits } from '../../../../test/simulator/skip-waits.ts'
import { reconcileData } from '../../../src/simulated-rke2/server/reconcile-data.ts'
import { scaleBy } from '../../../src/simulated-rke2/timing.ts'

jest.spyOn(process.stderr, 'write').mockReturnValue(true)

const endsWithin = (work: Promise<void>, ms: number) =>
  Promise.race([work.then(() => true), new Promise((resolve) => setTimeout(() => resolve(false), ms))])

test('a server with data that gets SIGTERM in its first seconds hangs, like a real one', async () => {
  const time = skipWaits()
  const signals = new EventEmitter()
  const work = endsWithin(reconcileData(scaleBy(1), signals), 85_000)
  await time.pass(1_500)
  signals.emit('SIGTERM')
  await time.pass(90_000)
  expect(await work).toBe(false)
})

test('a server that has reconciled its data no longer catches SIGTERM', async () => {
  const time = skipWaits()
  const signals = new EventEmitter()
  const work = endsWithin(reconcileData(scaleBy(1), signals), 85_000)
  await time.pass(90_000)
  expect(await work).toBe(true)
  expect(signals.listenerCount('SIGTERM')).toBe(0)
})
