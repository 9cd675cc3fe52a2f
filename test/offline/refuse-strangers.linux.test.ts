import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import config from '../../jest.config.mjs'

const root = join(import.meta.dirname, '../..')
const fixture = join(import.meta.dirname, 'reaches-out.fixture.ts')

/** The result of reaches-out.fixture.ts, in its own network namespace, so that its attempts don't count for this test. */
async function runFixture() {
  const { OFFLINE_NODE: hasOwnNetwork, ...env } = process.env
  const linux = config.projects.find(({ displayName }) => displayName === 'linux')
  const settings = { ...linux, rootDir: root, testMatch: [fixture] }
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [
      ...['--experimental-vm-modules', join(root, 'node_modules/jest/bin/jest.js'), '--json'],
      ...['--config', JSON.stringify({ ...settings, workerIdleMemoryLimit: '1GB' })],
    ],
    { cwd: root, env },
  ).catch((error) => error)
  const [file] = JSON.parse(stdout).testResults
  const results = file.assertionResults.map(({ title, status, failureMessages }) => [
    title,
    status === 'passed' ? '' : failureMessages.join('\n'),
  ])
  return { hasOwnNetwork, output: Object.fromEntries(results) }
}

test('the guard for child processes is never off without a word, and never under .ci/run', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'restricted-'))
  writeFileSync(join(directory, 'unshare'), '#!/bin/sh\necho no uid_map >&2; exit 1', { mode: 0o755 })
  const setUp = (TEST_EVERYTHING: string) =>
    promisify(execFile)(process.execPath, ['-e', "import('./global-setup.mjs').then((it) => it.default())"], {
      cwd: import.meta.dirname,
      env: { ...process.env, OFFLINE_NODE: '', TEST_EVERYTHING, PATH: `${directory}:${process.env['PATH']}` },
    })
  const message = 'are not kept offline: that needs root or user namespaces (no uid_map)'
  try {
    expect((await setUp('')).stderr).toContain(message)
    await expect(setUp('1')).rejects.toThrow(message)
  } finally {
    rmSync(directory, { recursive: true })
  }
})

test('a test that tries to reach another machine fails, with its name in the error', async () => {
  const { hasOwnNetwork, output } = await runFixture()
  const refused = (what: string) =>
    expect.stringContaining(`A test tried to reach another machine:\n  ${what}`)
  expect(output).toEqual({
    'fetches from another machine': refused('127.1.0.1, in: fetches from another machine'),
    'resolves a name': refused('127.1.0.1, in: resolves a name'),
    // Without permission to create a network namespace, connections of child processes are not counted.
    'starts a process that connects to another machine': hasOwnNetwork
      ? refused('an address')
      : expect.any(String),
    'uses loopback only': '',
  })
})
