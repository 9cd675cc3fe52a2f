import { execFile, execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'

test('a test that starts another program than Node is told where it belongs', async () => {
  expect(() => execFileSync('/bin/sh', ['-c', ':'])).toThrow('*.linux.test.ts')
  await expect(promisify(execFile)('/bin/sh', ['-c', ':'])).rejects.toThrow('*.linux.test.ts')
})

test('the real /proc is hidden', () => {
  expect(() => readFileSync('/proc/meminfo')).toThrow('ENOENT')
})
