import { expect, test } from '@jest/globals'
import { programFault, runProgram } from '../../../src/entry/cli/run-program.ts'

test.each([
  ['sh', undefined],
  ['/bin/sh', undefined],
  ['no-such-program', 'no-such-program: no such program on the PATH'],
  ['./no-such-program', './no-such-program: no such program, or not executable'],
  // A directory, and a file without the right to run it.
  ['/tmp', '/tmp: no such program, or not executable'],
  ['/etc/passwd', '/etc/passwd: no such program, or not executable'],
])('%s is looked up as a shell does', (program, fault) => {
  expect(programFault(program, { PATH: '/nowhere:/usr/bin:/bin' })).toBe(fault)
})

test('the exit code is that of a shell', async () => {
  expect(await runProgram(['sh', '-c', 'exit 7'], process.env)).toEqual({ exitCode: 7, signal: null })
  expect(await runProgram(['sh', '-c', 'kill -TERM $$'], process.env)).toEqual({
    exitCode: 143,
    signal: 'SIGTERM',
  })
})
