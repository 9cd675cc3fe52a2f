import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { runTeardown } from '../../../src/actions/teardown/operation.ts'
import { finishVerification } from '../../../src/actions/verify-ha/finish-verification.ts'
import {
  createFiles,
  logOf,
  writeOutcome,
  writeProcess,
} from '../../../src/actions/verify-ha/verification-files.ts'
import { states } from '../../../src/platform/github/job-files.ts'
import { processMark } from '../../../src/runtime/process-mark.ts'
import { startIdleProcess } from '../../idle-process.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { hurriedClock } from '../../simulator/virtual-time.ts'

let tempDirectory = ''
beforeEach(async () => {
  tempDirectory = await mkdtemp(join(tmpdir(), 'finish-'))
})
afterEach(() => rm(tempDirectory, { recursive: true }))

const REQUEST = {
  cluster: 'pr-42',
  region: 'eu-west-1',
  whenBusy: { onBusy: 'fail', timeout: 90 },
  wanted: { servers: 3, agents: 0 },
  startedAt: 0,
  reachedAt: 0,
  options: { checks: [], profile: 'standard', skipChecks: [], knownFailures: [], drills: [], settleTime: 0 },
  paths: {},
}

/** The post step of a job with a verification in the background, on a clock that waits for nothing. */
async function postStep() {
  const directory = await createFiles(REQUEST, tempDirectory)
  const { io } = stepIo()
  states.verification.save(io, directory)
  const clock = hurriedClock(0)
  return { directory, finish: () => finishVerification({ ...io, clock, tempDirectory }) }
}

test('a verification that does not end is stopped, and the error says what it was doing', async () => {
  const { directory, finish } = await postStep()
  const child = startIdleProcess()
  const ended = once(child, 'exit')
  await writeProcess(directory, { pid: child.pid, mark: processMark(child.pid), log: logOf(directory) })
  await writeFile(
    logOf(directory),
    '2026-12-22T19:28:17.935Z 0.7s  verify-ha              running checks: etcd\n',
  )
  await expect(finish()).rejects.toFailWith('timeout', '90 s', 'running checks: etcd')
  expect(await ended).toEqual([null, 'SIGTERM'])
})

test('without its files there is no verdict', async () => {
  const { directory, finish } = await postStep()
  await rm(directory, { recursive: true })
  await expect(finish()).rejects.toFailWith('verification-deleted', directory)
})

test('a cluster that was deleted meanwhile is not called unhealthy', async () => {
  await fakeCluster()
  const { directory, finish } = await postStep()
  await writeOutcome(directory, async () => ({ verdict: 'fail', findings: [], topology: [] }))
  await expect(finish()).rejects.toFailWith('cluster-deleted')
})

test.each([
  ['pr-42', 'success', true],
  ['pr-42', 'cancelled', false],
  ['pr-4', 'success', false],
])(
  'the teardown of %s in a job with the status %s waits for the verdict: %s',
  async (name, status, waits) => {
    await fakeCluster()
    const { directory } = await postStep()
    await writeProcess(directory, { pid: process.pid, mark: processMark(process.pid), log: logOf(directory) })
    const { io, lines, outputs } = stepIo()
    const inputs = { 'cluster-name': name, 'aws-region': 'eu-west-1', timeout: 60, 'job-status': status }
    await runTeardown(inputs, { ...io, tempDirectory })
    expect(lines.some((line) => /warning.* 90 s .*verdict/.test(line))).toBe(waits)
    // A verdict that never comes doesn't stop the teardown.
    expect(outputs).toHaveProperty('residue')
  },
)
