import { choice } from '../../decisions/values/values.ts'
import { defineOperation, endJob, runInFrame } from '../../entry/define-operation.ts'
import { confirmTtlInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, costOutput, failureOutput, nameOutput } from '../../entry/outputs.ts'
import { NOT_GIVEN } from '../../runtime/inputs.ts'
import { cloudInput } from '../../settings/table/cloud-input.ts'
import { inputsFor } from '../../settings/table/inputs.ts'
import { jobStatusInput } from '../../settings/table/lifetime.ts'

export const provisionNodes = defineOperation({
  id: 'provision-nodes',
  name: 'Provision nodes for RKE2',
  description:
    'Creates the machines, the load balancer and the security groups of a cluster, in your AWS account or on the runner.',
  icon: 'server',
  inputs: inputsOf({
    ...cloudInput,
    ...inputsFor('on-cluster', 'provision-nodes'),
    ...confirmTtlInput,
    teardown: choice('never', 'on-failure', 'always', 'config')
      .optional()
      .describe(
        'When to delete the cluster at the end of the job: `always`, `never`, `on-failure`, or `config` to use the value in `config`. A named cluster otherwise ignores that value, because its later phases may run in other jobs. Default: `never` with `cluster-name`, otherwise the value in `config`, or `always`.',
      ),
    'job-status': jobStatusInput['job-status'].describe(
      'Don’t set this. GitHub fills it in, so that a failed job can be explained.',
    ),
  }),
  withoutName: 'create',
  outputs: { ...nameOutput, ...clusterOutputs, ...costOutput, ...failureOutput },
  async run(inputs, io): Promise<unknown> {
    const given = { ...inputs.given, ...(inputs.teardown === 'config' && { teardown: NOT_GIVEN }) }
    return runInFrame((await import('./operation.ts')).beginChain, { ...inputs, given }, io)
  },
  post: endJob,
})
