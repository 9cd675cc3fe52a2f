import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { commands } from '../../../src/entry/cli/commands.ts'
import { completion } from '../../../src/entry/cli/completion.ts'

test('bash completes commands, and the options of a command', () => {
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-completion-'))
  const script = join(directory, 'completion.bash')
  writeFileSync(script, completion('bash', commands))
  const complete = (...words) =>
    execFileSync(
      'bash',
      [
        '-c',
        `. "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _rke2_action; echo "\${COMPREPLY[*]}"`,
        script,
        'rke2-action',
        ...words,
      ],
      { encoding: 'utf8' },
    ).trim()
  expect(complete('ver')).toBe('verify')
  expect(complete('up', 'pr-42', '--server-i')).toBe('--server-instance-type')
  expect(complete('down', '--only')).toBe('--only-own')
  rmSync(directory, { recursive: true })
})
