import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import { defineOperation, endJob } from '../../entry/define-operation.ts'
import { confirmInput, dryRunInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, reportOutputs } from '../../entry/outputs.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

/** Brings back a cluster that has lost its quorum for good. */
export const recover = defineOperation({
  id: 'recover',
  name: 'Recover an RKE2 cluster',
  description:
    'Recovers a cluster that has lost most of its servers, from the server with the newest data, and replaces the others.',
  icon: 'life-buoy',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'recover'),
    confirm: confirmInput.describe(
      'The cluster’s name, to confirm that you give up its lost servers. Without it, nothing changes. In a terminal, the command prompts for it.',
    ),
    'dry-run': dryRunInput.describe('Only show the plan, and what would be lost.'),
    ...verifyInputs,
  }),
  outputs: {
    ...clusterOutputs,
    steps:
      'What was done (or planned, in a dry run), as a JSON list of sentences. Empty if all servers are healthy.',
    ...reportOutputs,
  },
  run: async (given, io): Promise<unknown> => (await import('./recover.ts')).runRecover(given, io),
  post: endJob,
  command: {
    name: 'recover',
    summary: 'Recover from the loss of most servers. Shows what would be lost, and asks first.',
    examples: ['recover demo --confirm demo', 'recover demo'],
    word: 'cluster-name',
    run: async (call): Promise<number> => (await import('./command.ts')).recoverCommand(recover, call),
  },
})
