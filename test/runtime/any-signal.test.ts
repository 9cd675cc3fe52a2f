import { setTimeout as sleep } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from '@jest/globals'
import { anySignal } from '../../src/runtime/any-signal.ts'

test('aborts with any of the signals, and has its reason', () => {
  const [one, other] = [new AbortController(), new AbortController()]
  const signal = anySignal(one.signal, other.signal)
  expect(signal.aborted).toBe(false)
  other.abort('cancelled')
  expect(signal).toMatchObject({ aborted: true, reason: 'cancelled' })
})

test('Node reports no memory leak with twenty listeners', () => {
  const signal = anySignal(new AbortController().signal)
  // events.getMaxListeners doesn't recognize the AbortSignal of jest's VM context.
  const limit = Object.getOwnPropertySymbols(signal).find(({ description }) =>
    description?.endsWith('maxEventTargetListeners'),
  )
  expect(signal[limit as never]).toBe(0)
})

test('a timeout fires after a garbage collection', async () => {
  setFlagsFromString('--expose-gc')
  const signal = anySignal(AbortSignal.timeout(50))
  await sleep(0)
  runInNewContext('gc')()
  await sleep(60)
  expect(signal.aborted).toBe(true)
})
