import { inputs } from '../../decisions/settings/inputs.ts'
import { cloudInput } from '../../decisions/settings/on-local-cloud.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, costOutput, nameOutput, reportOutputs } from '../../entry/outputs.ts'
import { endJob, runs } from '../../entry/runs.ts'
import { jobStatusInput } from '../../features/expiry/decisions/lifetime-settings.ts'
import { defineAction } from '../../runtime/define-action.ts'
import { verifyInputs, waitForInput } from '../../verify/verify-inputs.ts'

/** The root action: brings the whole cluster up in one process, and proves that it is highly available. */
export const cluster = defineAction({
  id: '.',
  name: 'Highly available RKE2 cluster',
  description:
    'Creates and tests an RKE2 cluster with Cilium: on the runner without an account, or highly available on AWS without SSH.',
  icon: 'layers',
  inputs: inputsOf({ ...cloudInput, ...inputs, ...waitForInput, ...verifyInputs, ...jobStatusInput }),
  withoutName: 'create',
  outputs: {
    ...nameOutput,
    ...clusterOutputs,
    ...costOutput,
    'kubeconfig-path': 'Path of the admin kubeconfig, readable in this job only.',
    ...reportOutputs,
    verdict: 'pass or fail; pending with wait-for: nodes.',
  },
  run: (given, kit): Promise<unknown> => runs().then((all) => all.operate(all.up, given, kit)),
  post: endJob,
})
