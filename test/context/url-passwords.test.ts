import { expect, test } from '@jest/globals'
import { openContext } from '../../src/context/open-context.ts'
import { clusterSpec } from '../../src/decisions/settings/spec.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { createLog } from '../../src/runtime/log.ts'

test('a password in the URL of a mirror is masked, as typed and decoded', () => {
  const masked = []
  const lines = []
  const sink = { write: ({ message }) => lines.push(message), mask: (value) => masked.push(value) }
  const { spec } = clusterSpec({
    'cluster-name': 'pr-42',
    'aws-region': 'eu-west-1',
    'artifact-url': 'https://user:p%40ss@mirror.example/rke2',
  })
  const log = createLog(sink, () => 0)
  openContext(spec, { log, clock: systemClock, signal: new AbortController().signal, env: {} })
  expect(masked).toEqual(['p%40ss', 'p@ss'])
  expect(lines).toEqual([expect.stringContaining('password')])
  expect(lines.join()).not.toContain('p%40ss')
})
