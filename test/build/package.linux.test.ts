import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-package-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

const npm = (cwd: string, ...args: string[]) =>
  execFileSync('npm', [...args, '--offline', '--no-audit', '--no-fund', '--loglevel=error'], {
    cwd,
    encoding: 'utf8',
  })

test('what each job downloads for `uses:` is below 2.5 MB', () => {
  const archive = execFileSync('git', ['archive', '--format=tar.gz', 'HEAD'], { maxBuffer: 1e8 })
  expect(archive.length).toBeLessThan(2_500_000)
})

test('an installation from GitHub’s archive has the same files as the npm package', () => {
  const archive = execFileSync('git', ['archive', '--worktree-attributes', 'HEAD'], { maxBuffer: 1e8 })
  const names = execFileSync('tar', ['-t'], { input: archive, encoding: 'utf8' }).split('\n')
  const [{ files }] = JSON.parse(npm('.', 'pack', '--json', '--dry-run'))
  const packed: string[] = files.map(({ path }) => path)
  // The names of the bundle's chunks differ until it is committed.
  expect(packed.filter((path) => !names.includes(path) && !/^(README|dist\/)/.test(path))).toEqual([])
})

test('the npm package installs into an empty folder, alone, and runs', () => {
  const [{ filename, version }] = JSON.parse(npm('.', 'pack', '--json', '--pack-destination', directory))
  expect(statSync(join(directory, filename)).size).toBeLessThan(2_500_000)
  writeFileSync(join(directory, 'package.json'), '{}')
  npm(directory, 'install', `./${filename}`)
  const modules = join(directory, 'node_modules')
  expect(readdirSync(modules).filter((name) => !name.startsWith('.'))).toEqual(['rke2-action'])
  const run = (...args: string[]) =>
    execFileSync(join(modules, '.bin/rke2-action'), args, { cwd: directory, encoding: 'utf8', stdio: 'pipe' })
  expect(run('--version')).toBe(`${version}\n`)
  expect(run('--help')).toMatch(/Usage: (npx )?rke2-action COMMAND/)
  expect(() => run('delete')).toThrow(/did you mean down\?/)
  // These characters end the path of a URL.
  const moved = join(directory, 'a#b?')
  renameSync(join(modules, 'rke2-action'), moved)
  const printed = execFileSync(process.execPath, [join(moved, 'dist/cli/index.js'), '--version'])
  expect(String(printed)).toBe(`${version}\n`)
})
