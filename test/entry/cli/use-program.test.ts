import { expect, jest, test } from '@jest/globals'
import { useProgram } from '../../../src/entry/cli/use-program.ts'

test.each([
  [0, 130],
  [3, 3],
])(
  'if the user’s program ends with %d after a cancellation, the command ends with %d',
  async (own, exitCode) => {
    jest.spyOn(process.stderr, 'write').mockReturnValue(true)
    const call = { output: 'plain', command: [process.execPath, '-e', `process.exit(${own})`] }
    const run = { call, session: { variables: new Map() }, signal: AbortSignal.abort(new Error('cancelled')) }
    expect(await useProgram(run)).toEqual({ exitCode })
  },
)
