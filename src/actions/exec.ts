import * as z from 'zod'
import { inputs } from '../cluster/settings/inputs.ts'
import { scriptFault } from '../cluster/values/script.ts'
import { duration } from '../cluster/values/values.ts'
import { defineAction } from '../kit/define-action.ts'
import { inputsOf } from './inputs-of.ts'
import { runs } from './runs.ts'

/** The inputs that the action and the command share. */
export const execInputs = {
  'cluster-name': inputs['cluster-name'],
  on: z
    .string()
    .transform((text) => text.split(/[\s,]+/).filter(Boolean))
    .refine((words) => words.length > 0, { error: 'must name at least one node' })
    .describe(
      'Where to run it: all, servers, agents, a group of node-groups, or nodes such as demo-agent-1 or just agent-1. Separate several by commas.',
    ),
  timeout: duration.prefault('20m').describe('How long it may run. Then it is stopped.'),
  'aws-region': inputs['aws-region'],
}

export const exec = defineAction({
  id: 'exec',
  name: 'Run a script on RKE2 nodes',
  description: 'Runs a script as root on nodes of a cluster, without SSH, and shows the output of each node.',
  icon: 'terminal',
  inputs: inputsOf({
    ...execInputs,
    run: z
      .string()
      .superRefine((script, context) => {
        const fault = scriptFault(script)
        if (fault) context.addIssue(fault)
      })
      .describe(
        'The script, at most 16 KiB. Without a first line #!, it runs in bash -e -o pipefail. Systems Manager keeps the script and its output for 30 days, so neither is a place for secrets.',
      ),
  }),
  outputs: {
    'exit-code':
      'The highest exit code of all nodes. 124 after the timeout, 255 if the result of a node is unknown.',
    stdout: 'The standard output of all nodes, one after another, without their names.',
    'results-path': 'Path of a JSON list with node, status, exitCode, stdout and stderr for each node.',
  },
  run: async (given, kit): Promise<unknown> => (await runs()).runExec(given, kit),
})
