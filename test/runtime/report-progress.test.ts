import { expect, test } from '@jest/globals'
import { createBriefFilter } from '../../src/runtime/brief-filter.ts'
import { createLog, formatEntry } from '../../src/runtime/log.ts'
import { withProgress } from '../../src/runtime/report-progress.ts'
import { skipWaits } from '../simulator/skip-waits.ts'

/** The lines that a job with `cloud: local` shows of this work. */
async function briefLogOf(work) {
  const [clock, isShown, lines] = [skipWaits(), createBriefFilter(), []]
  const write = (entry) => isShown(entry) && lines.push(formatEntry(entry).trim().replace(/ +/g, ' '))
  const log = createLog({ write, mask() {} }, clock.now)
  await withProgress({ log, clock }, (own) => work(own.log, (seconds) => clock.sleep(seconds * 1000)))
  return lines
}

test('a line that the brief log leaves out does not end a silence', async () => {
  const lines = await briefLogOf(async (log, sleep) => {
    log.scoped('join').info('joining')
    await sleep(19)
    log.scoped('join').waiting('server-2', 'its etcd')
    await sleep(35)
  })
  expect(lines).toEqual([
    '0.0s join joining',
    '25.0s join … server-2: its etcd (for 6 s)',
    '50.0s join … server-2: its etcd (for 31 s)',
  ])
})

test('the wait of a phase that has ended is not repeated', async () => {
  const lines = await briefLogOf(async (log, sleep) => {
    log.scoped('servers').info('joining')
    log.scoped('agents').waiting('agent-1', 'its Node')
    log.scoped('agents').info('done', { type: 'phase', state: 'done', seconds: 0 })
    await sleep(30)
  })
  expect(lines.at(-1)).toBe('25.0s … the run: still running (for 25 s)')
})

test('a wait that came before the phases is not repeated after them', async () => {
  const lines = await briefLogOf(async (log, sleep) => {
    log.waiting('writes to the API', '5 so far')
    log.scoped('agents').info('done', { type: 'phase', state: 'done', seconds: 0 })
    await sleep(30)
  })
  expect(lines.at(-1)).toBe('25.0s … the run: still running (for 25 s)')
})

test('a wait outside the phases is not repeated once a phase has gone on', async () => {
  const lines = await briefLogOf(async (log, sleep) => {
    log.waiting('writes to the API', '8 so far')
    log.scoped('upgrade').info('shop-server-3: restarting')
    await sleep(30)
  })
  expect(lines.at(-1)).toMatch(/… upgrade: still running \(for 25 s\)$/)
})
