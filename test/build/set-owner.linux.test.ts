import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { OURS, root } from '../workflows/repositories.ts'

// These tests also pass after the owner was set, so they spell out no name of the repository.
const [OWNER = '', NAME = ''] = OURS.split('/')
const SCRIPT = 'bin/set-owner.mjs'

const site = mkdtempSync(join(tmpdir(), 'set-owner-'))
afterAll(() => rmSync(site, { recursive: true }))

const git = (cwd: string, ...args: string[]) => spawnSync('git', args, { cwd, encoding: 'utf8' }).stdout
const linesOf = (text: string) => text.split('\n').filter(Boolean)
/** Wider than what the script looks for. */
const mentions = (owner: string) => `(^|[^.[:alnum:]])${owner}\\\\*(/|%2F)${NAME}|\`${owner}\` with`
const files = linesOf(git(root, 'grep', '-ilE', mentions(OWNER)))

/** Every file that names the repository, without any package. */
function copy() {
  const directory = mkdtempSync(join(site, 'copy-'))
  for (const file of [...files, SCRIPT]) cpSync(join(root, file), join(directory, file))
  execFileSync('sh', ['-c', 'git init --quiet && git add --all'], { cwd: directory })
  return {
    directory,
    run: (...args: string[]) =>
      spawnSync(process.execPath, [join(directory, SCRIPT), ...args], { cwd: site, encoding: 'utf8' }),
    read: (file: string) => readFileSync(join(directory, file), 'utf8'),
    git: (...args: string[]) => git(directory, ...args),
  }
}

test('the new owner is everywhere, also in dist/, and in lower case for images', () => {
  const clone = copy()
  expect(clone.run('Acme-Labs')).toMatchObject({ status: 0, stdout: expect.stringMatching(/^\d\d+ files/) })
  expect(clone.git('grep', '-iE', mentions(OWNER))).toBe('')
  expect(clone.git('grep', '-lF', `uses: Acme-Labs/${NAME}@v1`, 'dist')).not.toBe('')
  expect(clone.git('grep', '-E', 'ghcr.{1,3}io.{1,3}Acme')).toBe('')
  expect(clone.read(`templates/${NAME}.yml`)).toContain(`ghcr.io/acme-labs/${NAME}:`)
  expect(clone.read('package.json')).toContain(`"github:Acme-Labs/${NAME}"`)
  expect(clone.read('SECURITY.md')).toContain(`https://github.com/Acme-Labs/${NAME}/security`)
  expect(clone.read('.github/zizmor.yml')).toContain(`Acme-Labs/${NAME}/*`)
})

test('the pages no longer ask to replace the owner, and keep the sentences around that', () => {
  const clone = copy()
  clone.run('Acme-Labs')
  expect(clone.read('docs/command-line.md')).toContain('It is not published on npm. Append `#v1`')
  expect(clone.read('workflows/README.md')).toContain('You need no secret. Until its first release')
  expect(clone.read('README.md')).not.toMatch(/^ Until|hosts this repository/m)
})

test('a second run changes nothing, and another owner corrects a mistake', () => {
  const [direct, corrected] = [copy(), copy()]
  direct.run('Acme-Labs')
  const once = direct.git('diff', '--text')
  expect(direct.run('Acme-Labs')).toMatchObject({ status: 0, stdout: expect.stringContaining('already') })
  expect(direct.git('diff', '--text') === once).toBe(true)
  corrected.run('Acme-Lbas')
  corrected.run(`Acme-Labs/${NAME}`)
  expect(corrected.git('diff', '--text') === once).toBe(true)
})

test('bad input is refused, and changes nothing', () => {
  const clone = copy()
  const refusals: [string[], string][] = [
    [[], 'Usage:'],
    [['acme', 'labs'], 'Usage:'],
    [['acme/shop'], `Name it ${NAME}`],
    ...['', '-acme', '@acme', 'acme labs', 'a.b', '$&', 'a'.repeat(40), 'https://github.com/acme'].map(
      (owner): [string[], string] => [[owner], 'is not an owner on GitHub'],
    ),
  ]
  for (const [args, message] of refusals)
    expect(clone.run(...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) })
  expect(clone.git('diff', '--name-only')).toBe('')
})

test('outside of a clone it says what to do', () => {
  const clone = copy()
  rmSync(join(clone.directory, '.git'), { recursive: true })
  expect(clone.run('acme')).toMatchObject({ status: 2, stderr: expect.stringContaining('git init') })
})

// The formatter would wrap such a line differently, and the linter would fail.
test('no line of code becomes too long with the longest name', () => {
  const clone = copy()
  const longest = 'a'.repeat(39)
  clone.run(longest)
  const lines = linesOf(clone.git('grep', '-h', longest, '--', '*.ts', '*.mjs', ':!src'))
  const wrappable = lines.filter((line) => line.length > 110 && !/^\s*(\/?\*|\/\^)/.test(line))
  expect(wrappable).toEqual([])
})
