import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { filesOf } from '../repository-files.ts'
import { root } from '../workflows/repositories.ts'

// A release runs the tests after set-owner. This runs those that read the owner and start no program.

const copy = mkdtempSync(join(tmpdir(), 'renamed-'))
afterAll(() => rmSync(copy, { recursive: true }))

const READS_OWNER = /import .*\b(OURS|ownPath|EARLIER_WORKFLOWS)\b|rke2-action\\?@v/
const NEEDS_TOOLS = /^test\/(workflows|e2e|vm|systemd)\/|\.linux\./

test('the tests that depend on the owner pass with another one', () => {
  for (const file of filesOf('*').filter((one) => one !== '.git' && one !== 'node_modules'))
    if (existsSync(join(root, file))) cpSync(join(root, file), join(copy, file))
  // Git only has to list the files.
  execFileSync('sh', ['-c', 'git init --quiet && git add --all --intent-to-add'], { cwd: copy })
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'))
  execFileSync(process.execPath, ['bin/set-owner.mjs', 'Renamed-Copy'], { cwd: copy })

  const tests = filesOf('test/*.test.ts').filter(
    (file) => !NEEDS_TOOLS.test(file) && READS_OWNER.test(readFileSync(join(root, file), 'utf8')),
  )
  expect(tests).not.toEqual([])
  const options = ['--runInBand', '--cacheDirectory', join(copy, '.cache'), '--runTestsByPath', ...tests]
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--experimental-vm-modules', 'node_modules/jest/bin/jest.js', ...options],
    { cwd: copy, encoding: 'utf8', maxBuffer: 1e8 },
  )
  expect(status === 0 ? 0 : stderr).toBe(0)
})
