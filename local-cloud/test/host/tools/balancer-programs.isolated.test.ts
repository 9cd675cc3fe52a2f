import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { run } from '../../../src/host/tools/run.ts'

/** The files of the one package that apt downloads. Without any, it downloads nothing. */
let files: string[] = []
const shell = (script: string, ...args: string[]) => run('sh', ['-ec', script, ...args])

jest.unstable_mockModule('../../../src/host/tools/run.ts', () => ({
  run(command: string, args: string[], cwd = '') {
    if (command === 'apt-get')
      shell('mkdir "$0/archives"; [ -z "$1" ] || touch "$0/archives/a.deb"', cwd, ...files)
    else if (command === 'dpkg-deb')
      shell('for file; do install -D /dev/null "$0/$file"; done', args[2] ?? '', ...files)
    else run(command, args)
  },
}))
const { ensureBalancerPrograms } = await import('../../../src/host/tools/balancer-programs.ts')

let home = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'balancer-'))
  for (const name of ['apt-get', 'dpkg-deb']) writeFileSync(join(home, name), '', { mode: 0o755 })
  jest.replaceProperty(process, 'env', {
    ...process.env,
    PATH: `${home}:${process.env['PATH']}`,
    XDG_CACHE_HOME: home,
  })
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(home, { recursive: true })
})

test.each([
  ['use /lib', ['lib/a', 'usr/lib/b', 'usr/share/c'], ['lib', 'lib/a', 'lib/b']],
  ['use only /usr', ['usr/lib/b', 'usr/share/c'], ['lib', 'lib/b']],
  ['use /sbin, and have no documents', ['sbin/a'], ['sbin', 'sbin/a']],
  ['are all installed', [], []],
])('the layer over /usr if the packages %s', (_, packaged, expected) => {
  files = packaged
  expect(
    readdirSync(
      ensureBalancerPrograms(() => {}),
      { recursive: true },
    ).sort(),
  ).toEqual(expected)
})
