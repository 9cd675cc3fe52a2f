import { choice } from '../../decisions/values/values.ts'
import { defineOperation } from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { inputsFor } from '../../settings/table/inputs.ts'

/** Connects to a cluster that another job or workflow has created. */
export const kubeconfig = defineOperation({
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
        'How kubectl reaches the API. `session`: through a Systems Manager tunnel. `balancer`: through the load balancer, if this machine may reach it.',
      ),
  }),
  outputs: {
    'kubeconfig-path':
      'Path of the admin kubeconfig, readable in this job only. It has the load balancer’s address if this machine can reach it. Otherwise it is the same file as KUBECONFIG.',
  },
  run: async (given, io): Promise<unknown> => (await import('./kubeconfig.ts')).runKubeconfig(given, io),
  post: async (io, { jobStatus }): Promise<void> =>
    (await import('../../operations/api-access.ts')).closeApiAccess(io, jobStatus),
  command: {
    name: 'kubeconfig',
    summary: 'Connect to a cluster’s API, for one command or until Ctrl-C.',
    examples: ['kubeconfig demo -- kubectl get nodes', 'kubeconfig demo'],
    word: 'cluster-name',
    takesCommand: true,
    run: async (call): Promise<number> => (await import('./command.ts')).kubeconfigCommand(kubeconfig, call),
  },
})
