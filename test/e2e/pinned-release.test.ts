import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { SHORT_SMOKE } from '../compat/release-commits.ts'
import { runAction } from '../run-action.ts'
import { isInHistory, unpackRelease } from '../sequences/releases.ts'
import { type Cloud, FAST, startCloud } from './cloud.ts'

// Unlike fake machines, sandboxes run the scripts that an earlier release sends, and the conformance tests that it names.

/** The last release with the earlier tests of `conformance: smoke`. */
const RELEASE = SHORT_SMOKE
const hasHistory = isInHistory(RELEASE)
const runOrSkip = hasHistory ? test : test.skip

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-pinned-'))
let cloud: Cloud | undefined
afterAll(async () => {
  await cloud?.stop()
  rmSync(directory, { recursive: true, force: true })
})

runOrSkip(
  `verify-ha of ${RELEASE} passes a simulated cluster of this release${hasHistory ? '' : ' NOT RUN: this clone lacks Git’s history'}`,
  async () => {
    unpackRelease(RELEASE, directory)
    cloud = await startCloud('light', FAST)
    const created = await cloud.act('cluster', {
      'cluster-name': 'shop',
      ttl: '4h',
      servers: '1',
      agents: '1',
      balancer: 'none',
      'api-access': 'none',
      checks: 'api',
    })
    expect(created.exitCode === 0 ? 0 : created.log).toBe(0)
    const lines: string[] = []
    const { exitCode, outputs } = await runAction({
      file: join(directory, 'dist/verify-ha/index.js'),
      inputs: { 'cluster-name': 'shop' },
      env: cloud.env,
      directory,
      signal: new AbortController().signal,
      onLine: (line) => lines.push(line),
    })
    expect(lines.join('\n')).toMatch(/conformance.*5 tests passed/)
    expect([exitCode, outputs['verdict']]).toEqual([0, 'pass'])
  },
)
