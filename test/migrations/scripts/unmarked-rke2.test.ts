import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { findRke2 } from '../../../src/features/own-machines/machine-scripts.ts'
import { createMachine } from '../../platform/nodes/scripts/machine.ts'

/** The files that an installation left on an empty machine. */
const FILES = readFileSync('test/fixtures/releases/c687163b-own-disk.txt', 'utf8').trim().split('\n')

test.each([
  ['ours', FILES],
  ['other', FILES.filter((file) => !file.startsWith('/var/lib/rke2-action/'))],
])('an RKE2 without a mark is %s', (rke2, files) => {
  const machine = createMachine()
  machine.enter(['sh', '-c', 'for path; do install -D /dev/null "$path"; done', 'sh', ...files])
  expect(machine.run(findRke2()).answer).toEqual({ rke2 })
})
