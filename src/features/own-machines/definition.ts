import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, failureOutput } from '../../entry/outputs.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

/** Lets the user's own machines join a cluster, before provision-nodes or the root action with machines: own. */
export const inviteMachines = defineOperation({
  id: 'invite-machines',
  name: 'Invite your own machines to an RKE2 cluster',
  description:
    'Prints the commands that register your own servers, agents and load balancers with AWS Systems Manager, so that a cluster can be created on them.',
  icon: 'user-plus',
  inputs: inputsOf(inputsFor('on-cluster', 'invite-machines')),
  outputs: { ...clusterOutputs, ...failureOutput },
  run: async (given, io): Promise<unknown> => runInFrame((await import('./invite.ts')).invite, given, io),
  post: endJob,
  command: {
    name: 'invite',
    summary: 'Print the commands that join your own machines to a cluster.',
    examples: ['invite berlin --topology edge'],
    word: 'cluster-name',
  },
})
