import { expect, test } from '@jest/globals'
import { allActions } from '../../../src/entry/all-actions.ts'
import { commands } from '../../../src/entry/cli/commands.ts'

// The input aws-region is what sends a step or command to the job's local cloud.
test('only what never calls the job’s AWS account lacks aws-region', () => {
  const without = [
    ...allActions.filter(({ inputs }) => !('aws-region' in inputs.shape)).map(({ id }) => id),
    ...commands.filter(({ inputs }) => !('aws-region' in inputs)).map(({ name }) => name),
  ]
  expect(without.sort((a, b) => a.localeCompare(b))).toEqual([
    'check-inputs',
    'local',
    'report',
    'run-command',
  ])
})
