import * as z from 'zod'
import { defineOperation } from '../../entry/define-operation.ts'
import { failureOutput } from '../../entry/outputs.ts'
import { inputRules } from '../../runtime/inputs.ts'
import { callFaults } from './call-faults.ts'
import { callInputs } from './call-inputs.ts'
import { readFormInputs } from './form-inputs.ts'
import { runEnv } from './secret-variables.ts'

// Steps that the reusable workflows share. They are actions, because a called workflow has no other way to run our code.

inputRules.add(callInputs, {
  rules: (values, { invalid }) =>
    callFaults(Object.fromEntries(Object.entries(values).filter(([name]) => !invalid.includes(name))), {
      name: process.env['GITHUB_EVENT_NAME'] ?? '',
      form: readFormInputs(process.env),
    }),
})

export const checkInputs = defineOperation({
  id: 'check-inputs',
  name: 'Check the inputs of a reusable workflow',
  description: 'Validates the inputs of a reusable workflow before anything is created.',
  icon: 'check-square',
  inputs: callInputs,
  outputs: {
    config:
      'With `cloud: local`, the path of a copy of `config` without the settings that only apply on AWS. Empty if there are no such settings.',
    'logs-of': 'The value of `logs-of` in `config`.',
    ttl: '`4h` with `teardown: always`, unless `ttl` or `config` sets a lifetime. Otherwise empty.',
    deadline: 'When, in UTC, the job’s verification and command must end, to leave time for a diagnosis.',
    ...failureOutput,
  },
  run: async (given, io): Promise<unknown> => (await import('./prepare-job.ts')).prepareJob(given, io),
})

export const runCommand = defineOperation({
  id: 'run-command',
  name: 'Run the command of a reusable workflow',
  description: 'Runs a command on the runner, with secret variables and a time limit.',
  icon: 'terminal',
  showsCommand: true,
  inputs: z.object({
    run: z.string().describe('A command for bash, which runs with -e -o pipefail.'),
    'run-env': runEnv,
    deadline: z.iso
      .datetime()
      .transform(Date.parse)
      .describe('When the command is stopped, such as 2027-01-02T12:00:00Z.'),
  }),
  outputs: { 'timed-out': 'true if the command was stopped at the deadline.' },
  run: async (given, io): Promise<unknown> => (await import('./run-command.ts')).runUntil(given, io),
})
