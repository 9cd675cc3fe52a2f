import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { exportLines, quote } from '../../../src/platform/nodes/quote.ts'
import { commandLine } from '../../../src/platform/nodes/script.ts'

const HOSTILE = [
  "it's",
  '$(touch /tmp/owned)',
  '`id`',
  'a\nb\n\nc',
  'tail\\',
  '"double" \'single\'',
  '{{ .Values.x }} {{ssm:/secret}}',
  'line\r\nend',
  '* ? [a-z] ~ ! # & | ; < >',
  '-n -e',
  'größer 🚜',
  "'''",
  '',
]

let directory = ''
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'script-'))
})
afterAll(() => rmSync(directory, { recursive: true }))

/** The agent runs dash on Ubuntu. */
const shells = ['/bin/sh', '/bin/bash']

test.each(shells.flatMap((shell) => HOSTILE.map((text) => [shell, text])))(
  '%s keeps %j unchanged',
  (shell, text) => {
    const seen = execFileSync(shell, ['-c', `${exportLines({ VALUE: text })}printf %s "$VALUE"`])
    expect(seen.toString()).toBe(text)
  },
)

test('quoted text is one word', () => {
  expect(execFileSync('/bin/sh', ['-c', `printf '%s|' ${quote("a 'b' c")} ${quote('')}`]).toString()).toBe(
    "a 'b' c||",
  )
})

test('a setting needs a valid name', () => {
  expect(() => exportLines({ 'X=$(id)': 'y' })).toThrow('is not a valid name')
})

test.each(HOSTILE)('%j reaches the body through the command line', (text) => {
  const body = 'printf %s "$VALUE" >&3'
  const line = commandLine({ name: 'test', settings: { VALUE: text }, body })
  expect(line).not.toContain('{{')
  expect(line).not.toContain('\n')
  const seen = inSandbox(['/bin/sh', '-c', line])
  expect(seen).toBe(text)
})

test('a script that is too long for Run Command is an error', () => {
  expect(() => commandLine({ name: 'big', settings: { X: 'y'.repeat(60_000) }, body: '' })).toThrow(
    'script big has',
  )
})

/** The prelude writes below /var, so it runs in its own mount namespace. */
function inSandbox(command: readonly string[]): string {
  const mounts = 'mount -t tmpfs tmpfs /var/log && mount -t tmpfs tmpfs /var/lib && exec "$@"'
  return execFileSync('unshare', ['--mount', '--map-root-user', 'sh', '-c', mounts, 'sh', ...command], {
    env: { PATH: '/usr/bin:/bin' },
    stdio: ['ignore', 'pipe', 'inherit'],
  }).toString()
}
