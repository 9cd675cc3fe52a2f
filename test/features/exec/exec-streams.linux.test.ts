import { spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { build } from 'esbuild'

const home = mkdtempSync(join(tmpdir(), 'streams-'))
afterAll(() => rmSync(home, { recursive: true }))

// The command line's part of exec, with real pipes and files. The node runs `cat` or `true`.
const PROGRAM = `
import { printOutput } from './src/features/exec/exec-output.ts'
import { readStdin } from './src/features/exec/read-stdin.ts'
import { endProcess } from './src/runtime/end-process.ts'
import { surviveLostOutput } from './src/runtime/lost-output.ts'
surviveLostOutput()
async function main(command) {
  const { input, putBack } = await readStdin({ clock: { sleep: () => new Promise(() => {}) } })
  const bytes = (command === 'cat' && input?.bytes) || Buffer.alloc(0)
  if (command === 'true' && !putBack()) console.log('used up')
  await printOutput([{ node: 'a', stdout: String(bytes), stdoutBase64: bytes.toString('base64'), stderr: '' }], ['a'])
}
main(process.argv[2]).then(() => endProcess(0, { mayCloseEarly: true }), ({ message }) => { console.error(message); process.exit(1) })`

beforeAll(() =>
  build({
    stdin: { contents: PROGRAM, resolveDir: process.cwd() },
    ...{ bundle: true, platform: 'node', outfile: join(home, 'exec.cjs') },
  }),
)

const shell = (script: string, env = {}) =>
  spawnSync(
    'bash',
    ['--norc', '-o', 'pipefail', '-ec', `on() { '${process.execPath}' exec.cjs "$@"; }; ${script}`],
    {
      cwd: home,
      env: { ...process.env, GITHUB_ACTIONS: '', ...env },
      encoding: 'utf8',
    },
  )

test('files and pipes keep every byte', () => {
  const bytes = randomBytes(300_000)
  writeFileSync(join(home, 'in'), bytes)
  expect(shell('on cat <in | on cat >out').status).toBe(0)
  expect(readFileSync(join(home, 'out')).equals(bytes)).toBe(true)
})

test('a command gets the rest of a file, and nothing from a stdin that can’t be read', () =>
  expect(shell('seq 2 >list; { read -r; on cat; } <list; on cat 0>/dev/null')).toMatchObject({
    status: 0,
    stdout: '2\n',
  }))

test.each(['seq 2 | LOOP', 'seq 2 >list; LOOP <list'])('the loop in %s keeps its lines', (script) =>
  expect(shell(script.replace('LOOP', 'while read -r n; do on true; echo $n; done')).stdout).toBe('1\n2\n'),
)

test('more than a pipe holds can’t be put back', () =>
  expect(shell('seq 99999 | { on true; cat; }').stdout).toBe('used up\n'))

test.each(['on cat </dev/zero', 'truncate -s 1T large; on cat <large'])('%s is refused', (script) =>
  expect(shell(script).stderr).toContain('stdin has more than 16 MiB'),
)

test('output that does not fit on the disk is a failure, and a reader that has gone is none', () => {
  expect(shell('seq 99999 >list; (ulimit -f 8; trap "" XFSZ; on cat <list >out)').stderr).toContain(
    'could not be written',
  )
  expect(shell('on cat <list | head -n 1')).toMatchObject({ status: 0, stdout: '1\n' })
})

test('in a workflow only a file gets a workflow command', () => {
  const inJob = (text: string, rest = '') =>
    shell(`printf '${text}' | on cat ${rest}`, { GITHUB_ACTIONS: 'true' })
  expect(inJob('::1 localhost')).toMatchObject({ status: 0, stdout: '::1 localhost' })
  expect(inJob('::add-mask::x', '>out; cat out')).toMatchObject({ status: 0, stdout: '::add-mask::x' })
  expect(inJob('a\\r ::add-mask::x')).toMatchObject({ status: 1, stdout: 'a\n : :add-mask::x\n' })
  expect(inJob('a ##[error]x')).toMatchObject({ status: 1, stderr: expect.stringContaining('altered') })
})
