import * as z from 'zod'
import { scriptFault } from '../../decisions/values/script.ts'
import { duration } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { inputs } from '../../settings/table/inputs.ts'

/** The inputs that the action and the command share. */
const execInputs = {
  'cluster-name': inputs['cluster-name'],
  on: z
    .string()
    .transform((text) => text.split(/[\s,]+/).filter(Boolean))
    .refine((words) => words.length > 0, { error: 'must name at least one node' })
    .meta({ valueName: 'NODES' })
    .describe(
      'Nodes to run on, separated by commas: `all`, `servers`, `agents`, a node group, or names such as agent-1.',
    ),
  timeout: duration.prefault('20m').describe('Stop the command after this long.'),
  'aws-region': inputs['aws-region'],
  'cluster-owner': inputs['cluster-owner'],
}

export const exec = defineOperation({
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
      .describe('The script, at most 16 KiB. Without a #! line, it runs in `bash -e -o pipefail`.'),
  }),
  outputs: {
    'exit-code':
      'The highest exit code of all nodes: 124 after a timeout, 125 if output was dropped, 255 if a node’s result is unknown.',
    stdout: 'The standard output of all nodes, concatenated, without node names.',
    'results-path': 'Path of a JSON list with node, status, exitCode, stdout and stderr for each node.',
  },
  run: async (given, io): Promise<unknown> => (await import('./run-exec.ts')).runExec(given, io),
  command: {
    name: 'exec',
    summary: 'Run a command as root on nodes.',
    examples: ['exec demo --on agents -- df -h', 'exec demo --on server-1 -- crictl ps'],
    inputs: execInputs,
    word: 'cluster-name',
    takesCommand: true,
    run: async (call): Promise<number> => (await import('./command.ts')).execCommand(execInputs, call),
    needsKeptCluster: true,
  },
})

export type ExecInputs = typeof execInputs
