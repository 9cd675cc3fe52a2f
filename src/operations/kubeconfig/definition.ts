import { inputsFor } from '../../decisions/settings/inputs.ts'
import { choice } from '../../decisions/values/values.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { runs } from '../../entry/runs.ts'
import { defineAction } from '../../runtime/define-action.ts'

/** Connects to a cluster that another job or workflow has created. */
export const kubeconfig = defineAction({
  id: 'kubeconfig',
  name: 'Connect to an RKE2 cluster',
  description:
    'Connects later steps to an existing cluster by name, so that kubectl and helm work without a public API.',
  icon: 'terminal',
  inputs: inputsOf({
    ...inputsFor('kubeconfig'),
    'api-access': choice('session', 'balancer')
      .prefault('session')
      .describe(
        'How kubectl reaches the API. session: through Systems Manager. balancer: through the load balancer, if this machine may reach it.',
      ),
  }),
  outputs: {
    'kubeconfig-path':
      'Path of the admin kubeconfig, readable in this job only. It has the load balancer’s address if this machine can reach it. Otherwise it is the same file as KUBECONFIG.',
  },
  run: async (given, kit): Promise<unknown> => (await runs()).runKubeconfig(given, kit),
  post: async (kit, { jobStatus }): Promise<void> => (await runs()).closeApiAccess(kit, jobStatus),
})
