import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { root } from '../workflows/repositories.ts'

const SCRIPT = 'bin/release.mjs'
const NOTE = 'Until the first release is tagged, replace\n`v1` with a commit SHA.'

const site = mkdtempSync(join(tmpdir(), 'release-'))
afterAll(() => rmSync(site, { recursive: true }))

const env = { PATH: process.env['PATH'], HOME: site, GIT_CONFIG_NOSYSTEM: '1' }
// With `tag.gpgSign`, even a plain `git tag` makes an annotated tag.
writeFileSync(join(site, '.gitconfig'), '[user]\nname = a\nemail = a@example.com\n[tag]\ngpgSign = true\n')

const gitIn =
  (cwd: string) =>
  (...args: string[]) =>
    spawnSync('git', args, { cwd, env, encoding: 'utf8' }).stdout.trim()

/** A repository with the files that the script changes, and an empty origin. They also fit after a real release. */
function clone(owner = 'acme') {
  const [directory, remote] = [mkdtempSync(join(site, 'clone-')), mkdtempSync(join(site, 'origin-'))]
  const [git, origin] = [gitIn(directory), gitIn(remote)]
  const write = (file: string, text: string, mode?: number) =>
    writeFileSync(join(directory, file), text, { mode })
  for (const file of [SCRIPT, 'package-lock.json']) cpSync(join(root, file), join(directory, file))
  write('package.json', JSON.stringify({ version: '0.1.0', repository: `github:${owner}/rke2-action` }))
  write('README.md', `No secret. ${NOTE}\n\nMore.\n`)
  write('CHANGELOG.md', '## Unreleased\n\nNew.\n\n## 0.9.0\n')
  origin('init', '--bare', '--initial-branch=main')
  git('init', '--initial-branch=main')
  git('add', '--all')
  git('commit', '--message=Start')
  git('remote', 'add', 'origin', remote)
  const run = (...args: string[]) =>
    spawnSync(process.execPath, [join(directory, SCRIPT), ...args], { cwd: site, env, encoding: 'utf8' })
  const state = () => [git('rev-parse', 'HEAD'), git('status', '--porcelain'), origin('show-ref')]
  return { git, origin, write, run, state }
}

const refusal = (message: string) => ({ status: 2, stderr: expect.stringContaining(message) })

test('it pushes the branch and a lightweight tag with the version, once', () => {
  const { git, origin, run, state } = clone()
  expect(run('91.0.0')).toMatchObject({ status: 0 })
  expect(origin('for-each-ref', '--format=%(refname) %(objectname)').split('\n')).toEqual(
    ['heads/main', 'tags/v91.0.0'].map((ref) => `refs/${ref} ${git('rev-parse', 'HEAD')}`),
  )
  expect(JSON.parse(origin('show', 'v91.0.0:package.json')).version).toBe('91.0.0')
  expect(git('diff', '--numstat', 'HEAD~', 'package-lock.json')).toMatch(/^2\t2\t/)
  const released = state()
  expect(run('v91.0.0')).toMatchObject({ status: 0, stdout: expect.stringContaining('already') })
  expect(state()).toEqual(released)
})

test('the README stops asking for a commit once there is a v1', () => {
  const { origin, run } = clone()
  run('1.0.0-rc.1')
  expect(origin('show', 'v1.0.0-rc.1:README.md')).toContain(NOTE)
  run('1.0.0')
  expect(origin('show', 'v1.0.0:README.md')).toBe('No secret.\n\nMore.')
})

test('the unreleased changes get the version, unless it is a pre-release', () => {
  const { origin, run } = clone()
  run('1.0.0-rc.1')
  expect(origin('show', 'v1.0.0-rc.1:CHANGELOG.md')).toMatch(/^## Unreleased\n/)
  run('1.0.0')
  expect(origin('show', 'v1.0.0:CHANGELOG.md')).toMatch(
    /^## 1\.0\.0\n\n\d{4}-\d\d-\d\d, tag `v1\.0\.0`\.\n\nNew\.\n\n## 0\.9\.0$/,
  )
})

test('the real README has that sentence, or nothing like it', () => {
  const readme = readFileSync(join(root, 'README.md'), 'utf8').replaceAll(/\s/g, ' ')
  expect(readme.replace(NOTE.replace('\n', ' '), '')).not.toMatch(/until the first release/i)
})

test('bad input is refused, and changes nothing', () => {
  const { run, state } = clone()
  const before = state()
  for (const args of [[], ['1.0.0', '1.0.1']]) expect(run(...args)).toMatchObject(refusal('Usage:'))
  for (const version of ['', 'minor', '0.2.0', '1.0', '1.01.0', '1.0.0-', '1.0.0-a..b', '1.0.0:x', '--force'])
    expect(run(version)).toMatchObject(refusal('is not a version'))
  expect(state()).toEqual(before)
})

test.each([
  ['no owner', 'org', () => {}, 'set-owner'],
  ['an edited file', 'acme', ({ write }) => write('README.md', 'mine'), 'not committed'],
  ['no origin', 'acme', ({ git }) => git('remote', 'remove', 'origin'), 'git remote --verbose'],
  ['no branch', 'acme', ({ git }) => git('checkout', '--detach'), 'on a branch'],
  ['a failed commit', 'acme', ({ write }) => write('.git/hooks/pre-commit', 'exit 1', 0o755), 'git commit'],
  [
    'the tag at another commit',
    'acme',
    ({ git }) => [git('push', 'origin', 'HEAD:refs/tags/v1.0.0'), git('commit', '--allow-empty', '-m', 'x')],
    'Choose a higher version',
  ],
])('with %s it changes nothing', (_, owner, prepare, message) => {
  const copy = clone(owner)
  prepare(copy)
  const before = copy.state()
  expect(copy.run('1.0.0')).toMatchObject(refusal(message))
  expect(copy.state()).toEqual(before)
})

test('if origin has newer commits, no tag is pushed, and a second run finishes', () => {
  const { git, origin, run } = clone()
  git('commit', '--allow-empty', '--message=Theirs')
  git('push', 'origin', 'main')
  git('reset', '--hard', 'HEAD~')
  expect(run('1.0.0')).toMatchObject(refusal('git pull --rebase'))
  expect(origin('tag')).toBe('')
  git('pull', '--rebase', 'origin', 'main')
  expect(run('1.0.0')).toMatchObject({ status: 0 })
  expect(origin('log', '--format=%s', 'v1.0.0')).toBe('Release 1.0.0\nTheirs\nStart')
})
