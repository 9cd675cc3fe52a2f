import { inputsFor } from '../../decisions/settings/inputs.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'

/** Collects the logs for the composite action `diagnose`. */
export const nodeLogs = defineOperation({
  id: 'node-logs',
  name: 'Fetch logs and state of every node',
  description: 'Saves the logs and state of every machine to files, without secrets.',
  icon: 'file-text',
  inputs: inputsOf(inputsFor('node-logs')),
  withoutName: 'any',
  outputs: {
    directory: 'Directory with summary.txt, and for each node <node>/node.log, pods.log and machine.json.',
    archive: 'Path of a .tar.gz of all the files, for a bug report.',
  },
  run: async (given, kit): Promise<unknown> => (await import('./logs.ts')).runNodeLogs(given, kit),
  command: {
    name: 'logs',
    position: 120,
    summary: 'Fetch every node’s logs and state.',
    examples: ['logs pr-42'],
    word: 'cluster-name',
    needsKeptCluster: true,
  },
})
