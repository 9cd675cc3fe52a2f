import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { failureOutput, reportOutputs } from '../../entry/outputs.ts'
import { selectionInputs } from '../../platform/machines/selection.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'
import { verifyInputs } from './verify-inputs.ts'

export const verifyHa = defineOperation({
  id: 'verify-ha',
  name: 'Prove that an RKE2 cluster is highly available',
  description:
    'Checks etcd, the API, the load balancer, the nodes and Cilium, and runs conformance tests. On request, it also causes failures and measures the outage.',
  icon: 'check-circle',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'verify-ha'),
    'cluster-name': inputs['cluster-name']
      .optional()
      .describe(
        'Name of the cluster. With `instance-ids` or `instance-tags`, it is only the title of the report.',
      ),
    ...selectionInputs,
    ...verifyInputs,
    'on-busy': inputs['on-busy'].describe(
      'Whether to `fail` or `wait` (up to `timeout`) if another run is in a drill on this cluster.',
    ),
    timeout: inputs.timeout.describe('How long to wait for another run, with `on-busy: wait`.'),
  }),
  outputs: { ...reportOutputs, ...failureOutput },
  run: async (given, io): Promise<unknown> => (await import('./operation.ts')).runVerifyHa(given, io),
  command: {
    name: 'verify',
    summary: 'Verify that a cluster is highly available, and report the evidence.',
    examples: ['verify demo', 'verify demo --drills lose-one-server'],
    word: 'cluster-name',
  },
})
