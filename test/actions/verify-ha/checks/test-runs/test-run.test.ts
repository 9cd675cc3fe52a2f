import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { conformance } from '../../../../../src/actions/verify-ha/checks/conformance.ts'
import { gatherFacts } from '../../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { packedFile } from '../../../../simulator/nodes/script.ts'
import { aContext, healthy } from '../a-context.ts'

const directory = mkdtempSync(join(tmpdir(), 'test-run-'))
afterAll(() => rmSync(directory, { recursive: true }))

/** A smoke run whose polls answer with these changes. */
function smokeRun(change: () => object, more = {}, cluster = {}) {
  const sent = []
  const context = aContext(
    (script, node) => {
      sent.push(script)
      if (script.name === 'check-conformance-file') return packedFile('the log')
      const changes = { 'check-conformance-poll': change, 'check-cluster': () => cluster }
      return { ...healthy(script, node), ...changes[script.name]?.() }
    },
    { conformance: { mode: 'smoke', directory }, ...more },
  )
  return { verdict: conformance.run(gatherFacts(context)), sent, context }
}
const RUNNING = { phase: 'Running', lines: [], done: 4, cleaned: false }

test('a test that keeps retrying fails after 90 s with its line, and its log is kept before the run is deleted', async () => {
  const { verdict, sent, context } = smokeRun(() => ({
    ...RUNNING,
    retry: 'Waiting for responses: map[netserver-1:{}]',
  }))
  const started = context.clock.now()
  expect(await verdict).toMatchObject({
    status: 'fail',
    detail: expect.stringContaining('netserver-1'),
    remedy: expect.stringContaining(join(directory, 'e2e.log')),
  })
  expect(context.clock.now() - started).toBeLessThan(120_000)
  expect(readFileSync(join(directory, 'e2e.log'), 'utf8')).toBe('the log')
  expect(sent.slice(-2).map(({ name }) => name)).toEqual(['check-conformance-file', 'check-conformance-stop'])
})

test('a pod of the tests that keeps crashing is named, and ends the run', async () => {
  let runs = 1
  const crash = { name: 'echo', id: 'echo-1/dns', reason: 'Unknown directive', isDown: true }
  const { verdict, context } = smokeRun(() => ({
    ...RUNNING,
    total: 0,
    crashes: [{ ...crash, runs: runs++ }],
  }))
  const started = context.clock.now()
  expect(await verdict).toMatchObject({
    status: 'fail',
    undecided: true,
    detail: 'could not run: echo has crashed 3 times for the same reason: Unknown directive',
  })
  expect(context.clock.now() - started).toBeLessThan(60_000)
})

test('retries that end are no failure', async () => {
  let polls = 0
  const { verdict } = smokeRun(() => (++polls < 10 ? { ...RUNNING, retry: 'Waiting' } : {}))
  expect((await verdict).status).toBe('pass')
})

test('a cancelled run is still interrupted and deleted', async () => {
  const cancel = new AbortController()
  const { verdict, sent } = smokeRun(
    () => {
      cancel.abort()
      return RUNNING
    },
    { signal: cancel.signal },
  )
  await expect(verdict).rejects.toThrow('aborted')
  expect(sent.at(-1)).toMatchObject({
    name: 'check-conformance-stop',
    isCleanup: true,
    settings: { INTERRUPT: 'true' },
  })
})

test('a pass with one agent says that it has not tested between nodes', async () => {
  const { verdict } = smokeRun(() => ({}), {}, { taints: [[], ['CriticalAddonsOnly']], taintCounts: [1, 1] })
  expect((await verdict).detail).toContain('only one node has no taint')
})
