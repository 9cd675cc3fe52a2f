import { expect, jest, test } from '@jest/globals'
import { deferAbort } from '../../src/runtime/defer-abort.ts'

test('an abort is passed on at once, with its reason', () => {
  const given = new AbortController()
  const { signal } = deferAbort(given.signal)
  given.abort('why')
  expect(signal.reason).toBe('why')
  expect(deferAbort(given.signal).signal.reason).toBe('why')
})

test('it waits for work that has to finish, and says so', async () => {
  const given = new AbortController()
  const { signal, finish } = deferAbort(given.signal)
  const whenAborted = jest.fn()
  const seen = await finish(async () => {
    given.abort('why')
    await Promise.resolve()
    return signal.aborted
  }, whenAborted)
  expect(seen).toBe(false)
  expect(whenAborted).toHaveBeenCalledTimes(1)
  expect(signal.reason).toBe('why')
})
