import { phaseAction } from '../../entry/phase-action.ts'

export const bootstrapFirstServer = phaseAction({
  id: 'bootstrap-first-server',
  name: 'Bootstrap the first RKE2 server',
  description: 'Starts RKE2 on the first server, which initializes etcd and the Kubernetes API.',
  icon: 'play-circle',
})
