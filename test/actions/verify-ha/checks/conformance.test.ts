import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { conformance } from '../../../../src/actions/verify-ha/checks/conformance.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { runCheck } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { UserError } from '../../../../src/runtime/errors.ts'
import { silentLog } from '../../../../src/runtime/log.ts'
import type { Reply } from '../../../simulator/nodes/running-nodes.ts'
import { aContext, healthy } from './a-context.ts'

let directory = ''
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'conformance-'))
})
afterEach(() => rm(directory, { recursive: true }))

const FILES: Readonly<Record<string, string>> = { 'e2e.log': 'Ran 411', 'junit_01.xml': '<testsuites/>' }

/** A run of all tests, whose files are read in two parts. `polls` changes the answers, one entry per command. */
function certified(polls: readonly (object | Error)[], files: 'whole' | 'lost' = 'whole') {
  const notices: string[] = []
  const said = []
  const left = [...polls]
  const reply: Reply = (script, node) => {
    const answer = healthy(script, node)
    if (script.name === 'check-conformance-poll') {
      const change = left.length > 1 ? left.shift() : left[0]
      return change instanceof Error ? change : { ...(answer as object), cleaned: false, ...change }
    }
    if (script.name !== 'check-conformance-file') return answer
    if (files === 'lost') return new Error('container not found')
    const { FILE = '', PART = '' } = script.settings
    const packed = gzipSync(FILES[FILE] ?? '')
    const part = PART === '0' ? packed.subarray(0, 10) : packed.subarray(10)
    return { parts: 2, part: part.toString('base64'), end: true }
  }
  const controller = new AbortController()
  const context = aContext(reply, {
    conformance: { mode: 'certified', directory: join(directory, 'conformance') },
    log: {
      ...silentLog,
      notice: (text) => notices.push(text),
      info: (text) => said.push(text),
      waiting: (_, text) => said.push(text),
    },
    signal: controller.signal,
  })
  const run = async () => (await runCheck(conformance, gatherFacts(context))).verdict
  return { run, context, notices, said, controller }
}

const RUNNING = { phase: 'Running', lines: [], total: 411, done: 12 }
const PASSED = {
  phase: 'Succeeded',
  lines: [
    'Ran 411 of 7392 Specs in 6212.3 seconds',
    'SUCCESS! -- 411 Passed | 0 Failed | 0 Pending | 6981 Skipped',
  ],
  total: 411,
}

test('a certified run: its files are next to the report, and nothing is left in the cluster', async () => {
  // A serial test disturbs the API for a while.
  const { run, context } = certified([RUNNING, new Error('no route'), RUNNING, PASSED])
  const path = (file: string) => join(directory, 'conformance', file)
  expect(await run()).toMatchObject({
    status: 'pass',
    detail: '411 tests passed in 6212.3 s',
    evidence: expect.arrayContaining([`results: ${path('junit_01.xml')}`]),
  })
  for (const [file, text] of Object.entries(FILES)) expect(await readFile(path(file), 'utf8')).toBe(text)
  expect(context.scripts.at(-1)).toBe('check-conformance-stop')
})

test('after lost contact it continues in the cluster, and the verdict says how to get the result', async () => {
  const { run, context, notices } = certified([RUNNING, new Error('ExpiredTokenException')])
  expect(await run()).toMatchObject({
    status: 'fail',
    code: 'tests-still-running',
    detail: expect.stringContaining('ExpiredTokenException'),
    remedy: expect.stringMatching(/Run verify-ha again/),
  })
  expect(context.scripts).not.toContain('check-conformance-stop')
  expect(notices).toEqual([expect.stringMatching(/still in the cluster.*rke2-action-conformance-certified/)])
})

test('a cancelled job leaves it too', async () => {
  const { run, context, controller } = certified([RUNNING])
  context.clock.sleep = async () => controller.abort(new UserError('The run was cancelled (SIGINT).'))
  await expect(run()).rejects.toThrow(/cancelled/)
  expect(context.scripts).not.toContain('check-conformance-stop')
})

test('files that can’t be copied stay for the next run, and the verdict counts', async () => {
  const { run, context } = certified([PASSED], 'lost')
  expect(await run()).toMatchObject({
    status: 'pass',
    notes: [
      expect.stringMatching(/^the results could not be copied: .*container not found.*Run verify-ha again/),
    ],
  })
  expect(context.scripts).not.toContain('check-conformance-stop')
  expect(existsSync(join(directory, 'conformance', 'e2e.log'))).toBe(false)
})

test('without its image the run fails, and is deleted', async () => {
  const { run, context } = certified([{ phase: 'Pending', reason: 'ImagePullBackOff', lines: [], total: 0 }])
  expect(await run()).toMatchObject({
    status: 'fail',
    code: 'tests-not-run',
    detail: expect.stringContaining('Pending, ImagePullBackOff'),
    undecided: true,
  })
  expect(context.scripts.at(-1)).toBe('check-conformance-stop')
})

const unpulled = (cause) => [{ image: 'registry.k8s.io/pause:3.10', cause }]

test('a test’s image that can’t be pulled ends the run within two minutes, without blaming the cluster', async () => {
  const { run, context } = certified([{ ...RUNNING, done: 0, unpulled: unpulled('503') }])
  const since = context.clock.now()
  expect(await run()).toMatchObject({
    detail: 'could not run: nodes can’t pull registry.k8s.io/pause:3.10: 503',
    remedy: expect.stringContaining('registries'),
    undecided: true,
  })
  expect(context.clock.now() - since).toBeLessThan(120_000)
  expect(context.scripts.at(-1)).toBe('check-conformance-stop')
})

test('a registry’s short outage is named, and the run goes on', async () => {
  const { run, said } = certified([
    { ...RUNNING, unpulled: unpulled('503') },
    ...new Array(99).fill(RUNNING),
    { ...RUNNING, unpulled: unpulled('503') },
    PASSED,
  ])
  expect((await run()).status).toBe('pass')
  expect(said.filter((line) => line.includes('pause:3.10'))).toHaveLength(1)
})

test('a failed test is named once, while the others run', async () => {
  const failing = { ...RUNNING, failed: 1, failedNames: ['[sig-node] Pods'] }
  const { run, said } = certified([failing, failing, PASSED])
  await run()
  const progress = 'running, 12 of 411 tests done, 1 failed, 399 left'
  expect(said).toEqual(['conformance: failed: [sig-node] Pods', progress, progress])
})
