import { expect, test } from '@jest/globals'
import { advancePhases } from '../../../../src/entry/cli/screen/progress.ts'
import { createLog } from '../../../../src/runtime/log.ts'

/** The phases after these log entries. */
function after(speak) {
  let now = 0
  let phases = []
  const write = (entry) => {
    phases = advancePhases(phases, entry)
  }
  const log = createLog({ write, mask: () => {} }, () => now)
  speak(log, (ms) => {
    now = ms
  })
  return phases
}

test('follows overlapping phases, and omits one that only groups others', () => {
  const phases = after((log, at) => {
    log.info('the cluster is there')
    at(1000)
    log.scoped('join-servers').info('starting 2 servers')
    at(2000)
    log.scoped('join-agents').info('starting 3 agents')
    at(3000)
    log.scoped('join-servers').waiting('two voters', '1 of 2')
    at(9000)
    log.scoped('join-agents').info('3 agents are registered')
    at(9500)
    log.scoped('join-agents').info('✓ done in 8.0 s', { type: 'phase', state: 'done', seconds: 8 })
    log.scoped('join').info('✓ done in 9.0 s', { type: 'phase', state: 'done', seconds: 9 })
  })
  expect(phases).toEqual([
    {
      name: 'join-servers',
      startedAt: 1,
      endedAt: undefined,
      outcome: 'running',
      latest: 'starting 2 servers',
      awaited: 'two voters: 1 of 2',
    },
    {
      name: 'join-agents',
      startedAt: 1.5,
      endedAt: 9.5,
      outcome: 'done',
      latest: '3 agents are registered',
      awaited: '',
    },
  ])
})
