import { phaseAction } from '../../entry/phase-action.ts'

export const joinAgents = phaseAction({
  id: 'join-agents',
  name: 'Join RKE2 agents',
  description: 'Joins all agents (workers) to the cluster, in parallel.',
  icon: 'users',
})
