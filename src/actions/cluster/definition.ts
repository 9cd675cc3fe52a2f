import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { confirmChangeInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, costOutput, nameOutput, reportOutputs } from '../../entry/outputs.ts'
import { cloudInput } from '../../settings/table/cloud-input.ts'
import { inputs } from '../../settings/table/inputs.ts'
import { jobStatusInput } from '../../settings/table/lifetime.ts'
import { changeInputs, verifyInputs, waitForInput } from '../verify-ha/verify-inputs.ts'

/** The root action: brings the whole cluster up in one process, and proves that it is highly available. */
export const cluster = defineOperation({
  id: '.',
  name: 'Highly available RKE2 cluster',
  description:
    'Creates and tests an RKE2 cluster with Cilium: on the runner without an account, or highly available on AWS without SSH.',
  icon: 'layers',
  inputs: inputsOf(
    {
      ...cloudInput,
      ...inputs,
      ...confirmChangeInput,
      ...waitForInput,
      ...verifyInputs,
      ...changeInputs,
      ...jobStatusInput,
    },
    { measuresChange: true },
  ),
  withoutName: 'create',
  outputs: {
    ...nameOutput,
    ...clusterOutputs,
    ...costOutput,
    'kubeconfig-path': 'Path of the admin kubeconfig, readable in this job only.',
    ...reportOutputs,
    verdict: '`pass` or `fail`, or `pending` with `wait-for: nodes`.',
  },
  run: async (given, io): Promise<unknown> => runInFrame((await import('./operation.ts')).up, given, io),
  post: endJob,
  command: {
    name: 'up',
    summary: 'Create, change or repair a cluster, verify it, and optionally run a command.',
    examples: ['up demo --agents 2 --ttl 4h', 'up demo --teardown always -- npm test'],
    // The exit code of the user's command replaces job-status, and the command `local` replaces cloud.
    omit: ['job-status', 'cloud'],
    // A missing name could mean the job's cluster as well as a new one.
    withoutName: 'refuse',
    word: 'cluster-name',
    takesCommand: true,
    run: async (call): Promise<number> => (await import('./command.ts')).upCommand(cluster, call),
  },
})
