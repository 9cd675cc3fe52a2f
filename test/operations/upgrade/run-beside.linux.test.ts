import { expect, test } from '@jest/globals'
import { runBeside } from '../../../src/operations/upgrade/run-beside.ts'
import { stepKit } from '../step-kit.ts'

test.each(['false\ntrue', 'false | cat'])(
  '%j fails, as it does in a step with shell: bash',
  async (command) => {
    const { kit } = stepKit({ PATH: process.env['PATH'] ?? '' })
    await expect(runBeside(async () => {}, command, kit)).rejects.toFailWith('command-failed', 'exit code 1')
  },
)
