import { expect, test } from '@jest/globals'
import { runBeside } from '../../../src/features/upgrade/run-beside.ts'
import { stepIo } from '../../operations/step-io.ts'

test.each(['false\ntrue', 'false | cat'])(
  '%j fails, as it does in a step with shell: bash',
  async (command) => {
    const { io } = stepIo({ PATH: process.env['PATH'] ?? '' })
    await expect(runBeside(async () => {}, command, io)).rejects.toFailWith('command-failed', 'exit code 1')
  },
)
