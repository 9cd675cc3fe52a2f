import { expect, test } from '@jest/globals'
import { blockingLease, type Lease, type LeaseText, lossOf } from '../../../src/decisions/state/lease.ts'

const NOW = Date.parse('2026-11-21T12:00:00Z')
const HELD: LeaseText = {
  run: '42-1',
  repository: 'acme/shop',
  since: '2026-11-21T11:00:00.000Z',
  state: 'working',
  seconds: 300,
  process: 'living',
}
const lease = (number: number, text: Partial<LeaseText> = {}, ago = 10): Lease => ({
  number,
  text: { ...HELD, ...text },
  writtenAt: NOW - ago * 1000,
})
const ANOTHER = { run: '43-1', repository: 'acme/shop' }
const SAME = { run: '42-1', repository: 'acme/shop' }

test.each<[string, Lease[], { run: string; repository: string; job?: string }, number | undefined]>([
  ['nobody', [], ANOTHER, undefined],
  ['another run that works', [lease(1)], ANOTHER, 1],
  ['another run between two of its steps', [lease(1, { state: 'idle', seconds: 9000 })], ANOTHER, 1],
  ['a run that did not renew it in time', [lease(1, {}, 301)], ANOTHER, undefined],
  ['a run whose process has ended', [lease(1, { process: 'dead' })], ANOTHER, undefined],
  [
    'an idle run, whose process ends with each step',
    [lease(1, { state: 'idle', process: 'dead' })],
    ANOTHER,
    1,
  ],
  ['this run between two of its steps', [lease(1, { state: 'idle' })], SAME, undefined],
  ['another job of this run', [lease(1)], SAME, 1],
  [
    'this job between two of its steps',
    [lease(1, { state: 'idle', job: '7' })],
    { ...SAME, job: '7' },
    undefined,
  ],
  ['another job between two of its steps', [lease(1, { state: 'idle', job: '7' })], { ...SAME, job: '8' }, 1],
  [
    'a job of the attempt before',
    [lease(1, { state: 'idle', job: '7' })],
    { ...SAME, run: '42-2', job: '8' },
    undefined,
  ],
  [
    'an idle job of a release that names none',
    [lease(1, { state: 'idle' })],
    { ...SAME, job: '8' },
    undefined,
  ],
  [
    'an earlier script of this job, whose container was killed',
    [lease(1, { job: '7', process: 'elsewhere' })],
    { ...SAME, job: '7' },
    undefined,
  ],
  ['a command of this job that still runs here', [lease(1, { job: '7' })], { ...SAME, job: '7' }, 1],
  [
    'another job of this run, in another container',
    [lease(1, { job: '7', process: 'elsewhere' })],
    { ...SAME, job: '8' },
    1,
  ],
  ['this process, after a lost response', [lease(1, { process: 'own' })], SAME, undefined],
  ['an earlier attempt of this run', [lease(1)], { ...SAME, run: '42-2' }, undefined],
  [
    'the same number in another repository',
    [lease(1, { state: 'idle' })],
    { ...SAME, repository: 'acme/web' },
    1,
  ],
  [
    'a user outside of CI, idle',
    [lease(1, { run: 'ana@laptop', repository: 'none', state: 'idle' })],
    ANOTHER,
    1,
  ],
  ['one that lapsed, and the one that took over', [lease(1, {}, 400), lease(2)], ANOTHER, 2],
])('%s', (_, leases, asker, expected) => {
  const requested = {
    ...asker,
    process: 'own',
    now: NOW,
    lifeOf: (process: string) =>
      process === 'dead'
        ? ('ended' as const)
        : process === 'elsewhere'
          ? ('unknown' as const)
          : ('living' as const),
    ignoreIdle: false,
  }
  expect(blockingLease(leases, requested)?.number).toBe(expected)
})

test('a sweep respects an active run, but not an idle one between two steps', () => {
  const sweep = { ...ANOTHER, process: 'own', now: NOW, lifeOf: () => 'living' as const, ignoreIdle: true }
  expect(blockingLease([lease(1)], sweep)?.number).toBe(1)
  expect(blockingLease([lease(1, { state: 'idle' })], sweep)).toBeUndefined()
})

test.each<[string, Lease[], number | 'gone' | undefined]>([
  ['its own', [lease(3)], undefined],
  ['one of a run that took over', [lease(3), lease(4, { run: '43-1' })], 4],
  // After the run that took over had deleted the cluster, with all leases.
  [
    'one of a later run with the same number',
    [lease(3, { run: '44-1', since: '2026-11-21T11:30:00.000Z' })],
    3,
  ],
  ['one of a later run with a smaller number', [lease(1, { run: '44-1' })], 'gone'],
  ['none', [], 'gone'],
])('a run that finds %s: %#', (_, leases, expected) => {
  const loss = lossOf({ number: 3, text: HELD }, leases)
  expect(typeof loss === 'object' ? loss.number : loss).toBe(expected)
})
