import { phaseAction } from '../../entry/phase-action.ts'

export const joinServers = phaseAction({
  id: 'join-servers',
  name: 'Join RKE2 servers',
  description: 'Joins the other servers, and waits until each is a healthy voting member of etcd.',
  icon: 'git-merge',
})
