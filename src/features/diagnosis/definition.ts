import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { cloudInput } from '../../settings/table/cloud-input.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

/** Collects the logs for the composite action `diagnose`. */
export const nodeLogs = defineOperation({
  id: 'node-logs',
  name: 'Fetch logs and state of every node',
  description: 'Saves the logs and state of every machine to files, with secrets removed.',
  icon: 'file-text',
  inputs: inputsOf({
    ...inputsFor('node-logs'),
    // `diagnose` passes it on, and GitHub warns of an input that is not declared.
    cloud: cloudInput.cloud.describe(
      '`aws` or `local`. The step fails if the job uses the other cloud. Default: the job’s cloud.',
    ),
  }),
  withoutName: 'any',
  outputs: {
    directory: 'Directory with summary.txt, and for each node <node>/node.log, pods.log and machine.json.',
    cause: 'Why applications don’t work, in one line, for a commit status. Empty if no cause was found.',
    archive: 'Path of a .tar.gz of all the files, for a bug report.',
  },
  run: async (given, io): Promise<unknown> => (await import('./logs.ts')).runNodeLogs(given, io),
  command: {
    name: 'logs',
    summary: 'Fetch every node’s logs and state.',
    examples: ['logs demo'],
    omit: ['cloud'],
    word: 'cluster-name',
    needsKeptCluster: true,
  },
})
