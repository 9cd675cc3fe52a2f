import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { addProgramToPath } from '../../../src/platform/github/add-program-to-path.ts'

const env = { GITHUB_RUN_ID: '7', GITHUB_JOB: 'test', RUNNER_TEMP: mkdtempSync(join(tmpdir(), 'run-step-')) }
afterAll(() => rmSync(env.RUNNER_TEMP, { recursive: true }))

test('later steps run rke2-action without a Node.js of their own', () => {
  const dist = join(env.RUNNER_TEMP, "it's $here/dist")
  mkdirSync(join(dist, 'cli'), { recursive: true })
  writeFileSync(join(dist, 'cli/index.js'), 'console.log(JSON.stringify(process.argv.slice(2)))')
  const GITHUB_PATH = join(env.RUNNER_TEMP, 'path')
  addProgramToPath({ ...env, GITHUB_PATH }, join(dist, 'cluster/index.js'))
  const PATH = readFileSync(GITHUB_PATH, 'utf8').trim()
  expect(execFileSync('rke2-action', ['load', 'a b'], { env: { PATH }, encoding: 'utf8' })).toBe(
    '["load","a b"]\n',
  )
})
