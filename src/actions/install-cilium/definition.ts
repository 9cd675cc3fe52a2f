import { phaseAction } from '../../entry/phase-action.ts'

export const installCilium = phaseAction({
  id: 'install-cilium',
  name: 'Install Cilium on RKE2',
  description:
    'Applies Cilium values to a new or running cluster, and waits until Cilium runs on every node and DNS answers.',
  icon: 'share-2',
  outputs: {
    'kubeconfig-path':
      'Path of the admin kubeconfig. This output and KUBECONFIG are set only with `cloud: local`, or if a step of this job had `api-access` in `config`.',
  },
})
