import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { saveEnv } from '../../../../test/save-env.mjs'
import { ensureBalancerPrograms } from '../../../src/host/tools/balancer-programs.ts'

/** apt downloads one package with FILES. Without any, it downloads nothing. */
const PROGRAMS = {
  'apt-get': 'mkdir -p archives; [ -z "$FILES" ] || touch archives/a.deb',
  'dpkg-deb': 'for file in $FILES; do install -D /dev/null "$3/$file"; done',
}

const restoreEnv = saveEnv()
let home = ''
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'balancer-'))
  for (const [name, body] of Object.entries(PROGRAMS))
    writeFileSync(join(home, name), `#!/bin/sh -e\n${body}\n`, { mode: 0o755 })
  Object.assign(process.env, {
    PATH: `${home}:${process.env['PATH']}`,
    XDG_CACHE_HOME: home,
  })
})
afterEach(() => {
  restoreEnv()
  rmSync(home, { recursive: true })
})

test.each([
  ['use /lib', ['lib/a', 'usr/lib/b', 'usr/share/c'], ['lib', 'lib/a', 'lib/b']],
  ['use only /usr', ['usr/lib/b', 'usr/share/c'], ['lib', 'lib/b']],
  ['use /sbin, and have no documents', ['sbin/a'], ['sbin', 'sbin/a']],
  ['have files in /etc', ['etc/keepalived/a', 'etc/init.d/b'], ['etc', 'etc/keepalived', 'etc/keepalived/a']],
  ['are all installed', [], []],
])('the layer over /usr if the packages %s', (_, packaged, expected) => {
  process.env['FILES'] = packaged.join(' ')
  expect(
    readdirSync(
      ensureBalancerPrograms(() => {}),
      { recursive: true },
    ).sort(),
  ).toEqual(expected)
})
