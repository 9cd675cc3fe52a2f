import { stripVTControlCharacters } from 'node:util'
import { expect, jest, test } from '@jest/globals'
import { logReport } from '../../../../src/actions/verify-ha/report/log-report.ts'
import type { Report } from '../../../../src/actions/verify-ha/report/report.ts'
import { liveScreen, plainScreen } from '../../../../src/entry/cli/screen/screen.ts'
import { nodesAre, progressOf } from '../../../../src/runtime/events.ts'
import { createLog } from '../../../../src/runtime/log.ts'

const finding = { name: 'etcd', detail: 'no quorum', figures: [], remedy: 'Look.', status: 'fail' } as const
const report = { cluster: 'demo', verdict: 'fail', findings: [finding] } as unknown as Report

test.each([
  [true, false],
  [false, true],
])('findings of a report that is written (%s) are in the log lines: %s', (isWritten, inLines) => {
  const lines: string[] = []
  const { write } = plainScreen((line) => lines.push(line))
  logReport(
    report,
    createLog({ write, mask: () => {} }, () => 0),
    isWritten,
  )
  expect(lines.join('\n').includes('no quorum')).toBe(inLines)
})

/** What a live screen writes while the run goes on, and what it never erases. */
function watch(events) {
  jest.useFakeTimers()
  const written: string[] = []
  const screen = liveScreen({
    write: (text) => written.push(stripVTControlCharacters(text)),
    columns: 100,
    rows: 40,
  })
  for (const event of events)
    screen.write({ level: 'info', phase: '', seconds: 0, message: event.missing ?? '', event })
  const kept = written.splice(0).join('')
  jest.advanceTimersByTime(120)
  screen.end(true)
  jest.useRealTimers()
  return { kept, live: written.join('') }
}

test('a wait outside of a phase is shown while it lasts, and does not stay on the screen', () => {
  const { kept, live } = watch([{ type: 'waiting', for: 'writes to the API', missing: '4 so far' }])
  expect(kept).not.toContain('4 so far')
  expect(live).toContain('4 so far')
})

test('a message that stays is neither cut to the height of the terminal, nor broken inside of a command', () => {
  const written: string[] = []
  const screen = liveScreen({
    write: (text) => written.push(stripVTControlCharacters(text)),
    columns: 20,
    rows: 2,
  })
  const message = 'Run this:\n\n  aws ssm get-parameter --name /rke2-action/berlin/join'
  screen.write({ level: 'notice', phase: '', seconds: 0, message })
  screen.end(true)
  expect(written.join('')).toBe(`${message}\n`)
})

test('the screen has the nodes that the run reports, servers first', () => {
  const { live } = watch([
    nodesAre('requested', [{ name: 'staging-agent-4' }, { name: 'staging-server-1' }]),
    nodesAre('online', [{ name: 'till' }]),
    nodesAre('deleting', [{ name: 'staging-default' }]),
  ])
  expect(live.match(/\S+(?= +(requested|online|terminating))/g)).toEqual([
    'staging-server-1',
    'staging-agent-4',
    'till',
  ])
})

test('an upgrade shows its plan above the phases, and which node is in turn while it waits', () => {
  jest.useFakeTimers()
  const written: string[] = []
  const stream = { write: (text) => written.push(stripVTControlCharacters(text)), columns: 100, rows: 40 }
  const screen = liveScreen(stream)
  const log = createLog({ write: screen.write, mask: () => {} }, () => 0).scoped('upgrade')
  const next = () => {
    jest.advanceTimersByTime(120)
    return written.splice(0).join('')
  }
  log.info('4. staging-agent-1, drained first', { type: 'plan' })
  expect(next()).toMatch(/^4\. staging-agent-1, drained first\n(?!.*upgrade)/s)
  log.info(...progressOf(['staging-server-2'], 1, 5))
  expect(next()).toMatch(/upgrade .* s {2}node 2 of 5: staging-server-2\n/)
  log.waiting('its API', 'no answer')
  expect(next()).toContain('node 2 of 5: waiting for its API: no answer')
  log.info(...progressOf(['staging-agent-1', 'staging-agent-2'], 3, 5))
  expect(next()).toContain('nodes 4 to 5 of 5: staging-agent-')
  screen.end(true)
  jest.useRealTimers()
})
