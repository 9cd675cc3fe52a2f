import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { filesOf } from '../repository-files.ts'

// Readers of the command line have no action "verify-ha", and those of an action no command. step(), thisStep() and settingOf() know who reads.
const NAMED =
  /\b[Rr]un (the (join )?action|provision-nodes|bootstrap-first-server|join-(servers|agents)|install-cilium|verify-ha|teardown|node-logs|bake-image|rke2-action)\b/

/** Descriptions of inputs are read in both places, and the command line's own files are only read there. */
const OF_ONE_READER = /^src\/entry\/|\/(definition|command)\.ts$|inputs\.ts$|^src\/runtime\/next-step\.ts$/

test('no message names an action or a command that its reader may not have', () => {
  const lines = filesOf('src/**.ts')
    .filter((file) => !OF_ONE_READER.test(file))
    .flatMap((file) =>
      readFileSync(file, 'utf8')
        .split('\n')
        .map((line, at) => `${file}:${at + 1}: ${line.trim()}`),
    )
  expect(lines.length).toBeGreaterThan(10_000)
  expect(lines.filter((line) => !/: (\/\/|\*|\/\*\*) ?/.test(line) && NAMED.test(line))).toEqual([])
})
