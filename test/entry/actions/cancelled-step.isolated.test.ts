import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, jest, test } from '@jest/globals'
import type { ActionIo } from '../../../src/runtime/define-action.ts'
import { undoMainAfterEach } from '../../runtime/undo-main.ts'

const errors: string[] = []
const ignore = () => {}
jest.unstable_mockModule('@actions/core', () => ({
  ...{ info: ignore, notice: ignore, warning: ignore, setSecret: ignore, setOutput: ignore },
  ...{ exportVariable: ignore, saveState: ignore, getState: () => '', ExitCode: { Failure: 1 } },
  isDebug: () => false,
  error: (message: string) => errors.push(message),
}))
const { main } = await import('../../../src/runtime/main.ts')
const { asStep } = await import('../../../src/entry/actions/run-step.ts')
const { writeJobCloud } = await import('../../../src/platform/github/job-cloud.ts')
const { processMark } = await import('../../../src/runtime/process-mark.ts')
const z = await import('zod')
jest.spyOn(process, 'exit').mockImplementation(() => undefined as never)

const root = mkdtempSync(join(tmpdir(), 'cancelled-step-'))
afterAll(() => rmSync(root, { recursive: true }))

undoMainAfterEach()

const newJob = () => ({
  GITHUB_RUN_ID: '7',
  GITHUB_JOB: 'test',
  RUNNER_TEMP: mkdtempSync(join(root, 'job-')),
})

/** The error of a step with this input that is cancelled as soon as it knows its cloud. */
async function cancel(cloud: string, env = newJob()) {
  const run = async (_: unknown, io: ActionIo) => {
    process.emit('SIGINT')
    io.signal.throwIfAborted()
  }
  const names = { id: 'x', name: 'x', description: 'x', icon: 'x', withoutName: 'create' }
  const inputs = z.object({ cloud: z.string().optional(), 'aws-region': z.string().optional() })
  await main(asStep({ ...names, inputs, outputs: {}, run }, { ...env, INPUT_CLOUD: cloud }))
  return errors.pop()
}

const ON_RUNNER = 'The run was cancelled (SIGINT).\n→ The local cloud and its clusters end with this job.'

test('a step that is still starting the local cloud gives no advice for AWS', async () => {
  expect(await cancel('local')).toBe(ON_RUNNER)
})

test('a later step of a job with a local cloud gives no advice for AWS', async () => {
  const env = newJob()
  writeJobCloud(env, { process: { pid: process.pid, mark: processMark(process.pid), log: '' }, account: {} })
  expect(await cancel('', env)).toBe(ON_RUNNER)
})

test('on AWS the step says how to continue, and how to delete the cluster', async () => {
  expect(await cancel('')).toMatch(/run the action again.*run teardown; a scheduled sweep/)
})
