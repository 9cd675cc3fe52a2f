import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { filesOf } from '../repository-files.ts'

// What has broken our scripts with Rust's coreutils, which Ubuntu 26.04 has. bin/with-userland.sh finds more.

const scripts = ['src/*.sh', 'local-cloud/src/*.sh', 'actions/*.sh'].flatMap(filesOf)

test.each([
  ['pipes into tee, which in 0.8.0 ends after its first short read', /\| *tee\b/],
  ['gives %N of date a width, which 0.8.0 ignores', /%\dN/],
  ['calls df with -m, which it lacks', /\bdf +-\w*m/],
])('no script %s', (_, pattern) => {
  expect(scripts.length).toBeGreaterThan(0)
  expect(scripts.filter((file) => pattern.test(readFileSync(file, 'utf8').replace(/^\s*#.*/gm, '')))).toEqual(
    [],
  )
})
