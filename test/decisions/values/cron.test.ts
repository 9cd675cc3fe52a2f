import { expect, test } from '@jest/globals'
import { longestGapSeconds, nextRun } from '../../../src/decisions/values/cron.ts'

const HOUR = 3600

test.each([
  ['0 */12 * * *', 12 * HOUR],
  ['* * * * *', 60],
  ['*/25 * * * *', 25 * 60],
  ['30 2 * * *', 24 * HOUR],
  ['0 8-18/2 * * MON-FRI', 62 * HOUR],
  ['0 0 1 * *', 31 * 24 * HOUR],
  ['0 0 1,15 * sun', 7 * 24 * HOUR],
  ['0 0 29 feb ?', 1461 * 24 * HOUR],
  ['TZ=Europe/Berlin 0 3,9 * * *', 18 * HOUR],
  ['@daily', 24 * HOUR],
  ['@every 1h30m', 1.5 * HOUR],
  ['@every 1.5h', 1.5 * HOUR],
  ['0 3, * * *', 24 * HOUR],
  ['0 0 * * 7', undefined],
  ['0 0 31 2 *', undefined],
  ['0 25 * * *', undefined],
  ['0 */12 * *', undefined],
  ['0 */0 * * *', undefined],
  ['often', undefined],
])('%s', (schedule, gap) => {
  expect(longestGapSeconds(schedule)).toBe(gap)
})

test.each([
  ['0 */12 * * *', '2026-11-21T11:59:59Z', '2026-11-21T12:00:00Z'],
  ['0 */12 * * *', '2026-11-21T12:00:00Z', '2026-11-22T00:00:00Z'],
  ['30 2 * * mon', '2026-11-21T15:00:00Z', '2026-11-23T02:30:00Z'],
  // With a step, the day counts as restricted, so a match of either the day or the weekday is enough.
  ['0 0 */2 * mon', '2026-11-23T15:00:00Z', '2026-11-25T00:00:00Z'],
  ['0 0 25,* * mon', '2026-11-23T15:00:00Z', '2026-11-30T00:00:00Z'],
  ['@every 90s', '2026-11-21T15:00:00Z', '2026-11-21T15:01:30Z'],
])('%s after %s', (schedule, after, next) => {
  expect(nextRun(schedule, Date.parse(after))).toBe(Date.parse(next))
})

test.each(['0 0 31 2 *', 'often'])('%s has no next run', (schedule) => {
  expect(nextRun(schedule, Date.now())).toBeUndefined()
})
