import { basename, dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { programFault, runProgram } from '../../../src/entry/cli/run-program.ts'

const NODE = process.execPath

test.each([
  [basename(NODE), undefined],
  [NODE, undefined],
  ['no-such-program', 'no-such-program: no such program on the PATH'],
  ['./no-such-program', './no-such-program: no such program, or not executable'],
  // A directory, and a file without the right to run it.
  ['./src', './src: no such program, or not executable'],
  ['./package.json', './package.json: no such program, or not executable'],
])('%s is looked up as a shell does', (program, fault) => {
  expect(programFault(program, { PATH: `/nowhere:${dirname(NODE)}` })).toBe(fault)
})

test('the exit code is that of a shell', async () => {
  expect(await runProgram([NODE, '-e', 'process.exit(7)'], process.env)).toEqual({
    exitCode: 7,
    signal: null,
  })
  expect(
    await runProgram([NODE, '-e', 'process.kill(process.pid); setInterval(() => {})'], process.env),
  ).toEqual({
    exitCode: 143,
    signal: 'SIGTERM',
  })
})
