import { expect, test } from '@jest/globals'
import type { Clock } from '../../src/runtime/clock.ts'
import { UserError } from '../../src/runtime/errors.ts'
import { createLog, formatEntry, silentLog } from '../../src/runtime/log.ts'
import { type Probe, waitFor } from '../../src/runtime/wait-for.ts'

/** A clock that only advances by sleeping. */
function sleepingClock(): Clock & { pauses: number[] } {
  let now = 0
  const pauses: number[] = []
  return {
    pauses,
    now: () => now,
    sleep: (milliseconds) => {
      pauses.push(milliseconds)
      now += milliseconds
      return Promise.resolve()
    },
  }
}

function setting(probe: () => Probe<string>, withinSeconds = 60) {
  const clock = sleepingClock()
  const lines: string[] = []
  const log = createLog(
    { write: (entry) => lines.push(formatEntry(entry).trim()), mask: () => {} },
    clock.now,
  )
  const wait = waitFor({
    what: 'three voters',
    withinSeconds,
    next: 'Look at server 2.',
    probe: async () => probe(),
    clock,
    log,
  })
  return { wait, clock, lines }
}

test('polls after 0.2 s and backs off to 5 s', async () => {
  let polls = 0
  const { wait, clock } = setting(() => (++polls > 40 ? { done: 'yes' } : { notYet: 'no' }), 600)
  await expect(wait).resolves.toBe('yes')
  expect(clock.pauses[0]).toBe(200)
  expect(clock.pauses.at(-1)).toBe(5000)
})

test('the timeout error says what was missing and what to do next', async () => {
  const { wait, clock } = setting(() => ({ notYet: '2 of 3 members' }), 60)
  await expect(wait).rejects.toThrow(UserError)
  await expect(wait).rejects.toMatchObject({
    code: 'timeout',
    message: expect.stringMatching(/60 s .*three voters.*2 of 3 members/),
    hint: 'Look at server 2.',
  })
  expect(clock.now()).toBe(60_000)
})

test('a probe gets the seconds that are left, and the last one gets 0', async () => {
  const left: number[] = []
  const clock = sleepingClock()
  const probe = async (secondsLeft: number): Promise<Probe<never>> => {
    left.push(secondsLeft)
    await clock.sleep(25_000)
    return { notYet: 'all' }
  }
  const timeoutError = (missing: string) => new UserError(`late, without ${missing}`)
  const wait = waitFor({ what: 'x', withinSeconds: 60, next: '', probe, timeoutError, clock, log: silentLog })
  await expect(wait).rejects.toThrow('late, without all')
  expect(left.map(Math.round)).toEqual([60, 35, 10, 0])
})

test('what is missing is logged again only when it changes', async () => {
  const seen = ['1 of 3', '1 of 3', '2 of 3', '2 of 3']
  const { wait, lines } = setting(() => (seen.length ? { notYet: seen.shift() as string } : { done: 'x' }))
  await wait
  expect(lines.filter((line) => line.includes('three voters'))).toHaveLength(2)
})

test('a probe that throws ends the wait at once', async () => {
  const { wait, clock } = setting(() => {
    throw new UserError('the node crash-loops')
  })
  await expect(wait).rejects.toThrow('the node crash-loops')
  expect(clock.pauses).toEqual([])
})
