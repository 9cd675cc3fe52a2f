import { EventEmitter } from 'node:events'
import { expect, jest, test } from '@jest/globals'
import { reconcileData } from '../../../src/simulated-rke2/server/reconcile-data.ts'
import { scaleBy } from '../../../src/simulated-rke2/timing.ts'

jest.spyOn(process.stderr, 'write').mockReturnValue(true)

const endsWithin = (work: Promise<void>, ms: number) =>
  Promise.race([work.then(() => true), new Promise((resolve) => setTimeout(() => resolve(false), ms))])

test('a server with data that gets SIGTERM in its first seconds hangs, like a real one', async () => {
  jest.useFakeTimers()
  const signals = new EventEmitter()
  const work = endsWithin(reconcileData(scaleBy(1), signals), 85_000)
  await jest.advanceTimersByTimeAsync(1_500)
  signals.emit('SIGTERM')
  await jest.advanceTimersByTimeAsync(90_000)
  expect(await work).toBe(false)
})

test('after that SIGTERM ends it again', async () => {
  jest.useFakeTimers()
  const signals = new EventEmitter()
  const work = endsWithin(reconcileData(scaleBy(1), signals), 85_000)
  await jest.advanceTimersByTimeAsync(90_000)
  expect(await work).toBe(true)
  expect(signals.listenerCount('SIGTERM')).toBe(0)
})
