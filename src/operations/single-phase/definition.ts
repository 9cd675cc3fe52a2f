import type * as z from 'zod'
import { inputsFor } from '../../decisions/settings/inputs.ts'
import { jobStatusInput } from '../../decisions/settings/lifetime.ts'
import {
  type CommandDefinition,
  defineOperation,
  endJob,
  type OperationDefinition,
  runInFrame,
} from '../../entry/define-operation.ts'
import { inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, costOutput, nameOutput } from '../../entry/outputs.ts'
import type { Kit } from '../../runtime/define-action.ts'
import type { PhaseName } from './single-phase.ts'

type Inputs<Name extends PhaseName> = z.ZodObject<ReturnType<typeof inputsFor<'on-cluster' | Name>>>

/** An action that is one phase of the chain. */
const phaseAction = <Name extends PhaseName>(metadata: {
  id: Name
  name: string
  description: string
  icon: string
  command?: CommandDefinition
}): OperationDefinition<Inputs<Name>, keyof typeof clusterOutputs> =>
  defineOperation({
    ...metadata,
    inputs: inputsOf(inputsFor<'on-cluster' | Name>('on-cluster', metadata.id)),
    outputs: clusterOutputs,
    run: async (given, kit): Promise<unknown> =>
      runInFrame((await import('./single-phase.ts')).singlePhases[metadata.id], given, kit as Kit<string>),
    post: endJob,
  })

/** Lets the user's own machines join a cluster, before provision-nodes or the root action with machines: own. */
export const inviteMachines = phaseAction({
  id: 'invite-machines',
  name: 'Invite your own machines to an RKE2 cluster',
  description:
    'Prints the commands that register your own servers, agents and load balancers with AWS Systems Manager, so that a cluster can be created on them.',
  icon: 'user-plus',
  command: {
    name: 'invite',
    position: 140,
    summary: 'Print the commands that join your own machines to a cluster.',
    examples: ['invite berlin --topology edge --ttl 30d'],
    word: 'cluster-name',
  },
})

export const provisionNodes = defineOperation({
  id: 'provision-nodes',
  name: 'Provision nodes for RKE2',
  description:
    'Creates the machines, the load balancer and the security groups of a cluster in your AWS account.',
  icon: 'server',
  inputs: inputsOf({
    ...inputsFor('on-cluster', 'provision-nodes'),
    'job-status': jobStatusInput['job-status'].describe(
      'Don’t set this. GitHub fills it in, so that a failed job can be explained.',
    ),
  }),
  withoutName: 'create',
  outputs: { ...nameOutput, ...clusterOutputs, ...costOutput },
  run: async (given, kit): Promise<unknown> =>
    runInFrame((await import('./single-phase.ts')).singlePhases['provision-nodes'], given, kit),
  post: endJob,
})

export const bootstrapFirstServer = phaseAction({
  id: 'bootstrap-first-server',
  name: 'Bootstrap the first RKE2 server',
  description: 'Starts the cluster’s first server, with the Cilium values already in place.',
  icon: 'play-circle',
})

export const joinServers = phaseAction({
  id: 'join-servers',
  name: 'Join RKE2 servers',
  description: 'Joins the other servers, and waits until each is a healthy etcd voter.',
  icon: 'git-merge',
})

export const joinAgents = phaseAction({
  id: 'join-agents',
  name: 'Join RKE2 agents',
  description:
    'Joins all agents together and sets their role label. Can run while servers are still joining.',
  icon: 'users',
})

export const installCilium = phaseAction({
  id: 'install-cilium',
  name: 'Install Cilium on RKE2',
  description:
    'Applies Cilium values to a new or running cluster, and waits until Cilium runs on every node.',
  icon: 'share-2',
})
