import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'

/** Its source is the header in the directory of its first argument. It notes each compilation, and takes orders from the header. */
const CLANG = `#!/bin/sh
[ "$1" != --version ] || exec echo clang 19
header=$(cat "\${1#-I}/config.h")
case " $* " in *' -E '*) echo "$header"; [ "$header" != unreadable ]; exit ;; esac
echo "$header" >>"$TMPDIR/compilations"
case $header in
  invalid | unreadable) echo 'error: no' >&2; exit 3 ;;
  slow) echo started >&2; read -r _ <"$TMPDIR/go" ;;
esac
echo "object of $header with $2"
`

let work: string
const at = (...path: string[]) => join(work, ...path)
const env = () => ({ PATH: `${at('cache')}:${at('real')}:/usr/bin:/bin`, TMPDIR: work })
const compilations = () => readFileSync(at('compilations'), 'utf8').trim().split('\n')

beforeEach(() => {
  work = mkdtempSync(join(tmpdir(), 'compiler-'))
  for (const directory of ['cache', 'real']) mkdirSync(at(directory))
  copyFileSync('local-cloud/src/machines/scripts/clang.sh', at('cache/clang'))
  writeFileSync(at('real/clang'), CLANG)
  for (const directory of ['cache', 'real']) chmodSync(at(directory, 'clang'), 0o755)
})
afterEach(() => rmSync(work, { recursive: true }))

/** As Cilium calls its compiler (pkg/datapath/loader/compile.go), with the header in a new directory each time. */
function argumentsFor(header: string, flag = '-O2') {
  const directory = mkdtempSync(at('template-'))
  writeFileSync(join(directory, 'config.h'), header)
  return [`-I${directory}`, flag, '-g', '-c', 'bpf_lxc.c', '-o', '-']
}

const run = (words: string[]) => spawnSync(at('cache/clang'), words, { env: env(), encoding: 'utf8' })

test('the same source is compiled once, and another source or flag again', () => {
  const calls = [argumentsFor('a'), argumentsFor('a'), argumentsFor('b'), argumentsFor('a', '-O1')]
  expect(calls.map((words) => run(words).stdout.trim())).toEqual([
    'object of a with -O2',
    'object of a with -O2',
    'object of b with -O2',
    'object of a with -O1',
  ])
  expect(compilations()).toEqual(['a', 'b', 'a'])
})

test.each(['invalid', 'unreadable'])('an %s source fails as without the cache, each time', (header) => {
  const failure = { status: 3, stdout: '', stderr: 'error: no\n' }
  expect([run(argumentsFor(header)), run(argumentsFor(header))]).toMatchObject([failure, failure])
})

test('other calls go to the compiler', () => {
  expect(run(['--version']).stdout).toBe('clang 19\n')
})

test('without room for the cache, it still compiles', () => {
  writeFileSync(at('compiled'), '')
  expect(run(argumentsFor('a'))).toMatchObject({ status: 0, stdout: 'object of a with -O2\n', stderr: '' })
})

test('a compilation that the agent has given up is finished for the next attempt', async () => {
  spawnSync('mkfifo', [at('go')])
  const first = spawn(at('cache/clang'), argumentsFor('slow'), { env: env() })
  await once(first.stderr, 'data')
  first.kill('SIGKILL')
  writeFileSync(at('go'), '\n')
  await once(first, 'close')
  expect(run(argumentsFor('slow')).stdout).toBe('object of slow with -O2\n')
  expect(compilations()).toEqual(['slow'])
})
