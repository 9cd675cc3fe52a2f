import type * as z from 'zod'
import { inputsFor } from '../../decisions/settings/inputs.ts'
import { jobStatusInput } from '../../decisions/settings/lifetime.ts'
import { choice } from '../../decisions/values/values.ts'
import {
  defineOperation,
  endJob,
  type OperationDefinition,
  runInFrame,
} from '../../entry/define-operation.ts'
import { confirmTtlInput, inputsOf } from '../../entry/inputs-of.ts'
import { clusterOutputs, costOutput, failureOutput, nameOutput } from '../../entry/outputs.ts'
import { cloudInput } from '../../features/local/decisions/local-settings.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { NOT_GIVEN } from '../../runtime/inputs.ts'
import type { PhaseName } from './single-phase.ts'

type PhaseInputs<Name extends PhaseName> = z.ZodObject<ReturnType<typeof inputsFor<'on-cluster' | Name>>>

/** An action that is one phase of the chain, after provision-nodes. */
const phaseAction = <Name extends PhaseName>(metadata: {
  id: Name
  name: string
  description: string
  icon: string
  outputs?: Record<string, string>
}): OperationDefinition<PhaseInputs<Name>> =>
  defineOperation({
    ...metadata,
    inputs: inputsOf(inputsFor<'on-cluster' | Name>('on-cluster', metadata.id)),
    outputs: { ...clusterOutputs, ...metadata.outputs, ...failureOutput },
    run: async (given, io): Promise<unknown> =>
      runInFrame(
        (await import('./single-phase.ts')).singlePhase(metadata.id, given.given, io.env),
        given,
        io as ActionIo<string>,
      ),
    post: endJob,
  })

/** Lets the user's own machines join a cluster, before provision-nodes or the root action with machines: own. */
export const inviteMachines = defineOperation({
  id: 'invite-machines',
  name: 'Invite your own machines to an RKE2 cluster',
  description:
    'Prints the commands that register your own servers, agents and load balancers with AWS Systems Manager, so that a cluster can be created on them.',
  icon: 'user-plus',
  inputs: inputsOf(inputsFor('on-cluster', 'invite-machines')),
  outputs: { ...clusterOutputs, ...failureOutput },
  run: async (given, io): Promise<unknown> =>
    runInFrame((await import('../../features/own-machines/invite.ts')).invite, given, io),
  post: endJob,
  command: {
    name: 'invite',
    position: 140,
    summary: 'Print the commands that join your own machines to a cluster.',
    examples: ['invite berlin --topology edge'],
    word: 'cluster-name',
  },
})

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
    return runInFrame((await import('./begin-chain.ts')).beginChain, { ...inputs, given }, io)
  },
  post: endJob,
})

export const bootstrapFirstServer = phaseAction({
  id: 'bootstrap-first-server',
  name: 'Bootstrap the first RKE2 server',
  description: 'Starts RKE2 on the first server, which initializes etcd and the Kubernetes API.',
  icon: 'play-circle',
})

export const joinServers = phaseAction({
  id: 'join-servers',
  name: 'Join RKE2 servers',
  description: 'Joins the other servers, and waits until each is a healthy voting member of etcd.',
  icon: 'git-merge',
})

export const joinAgents = phaseAction({
  id: 'join-agents',
  name: 'Join RKE2 agents',
  description: 'Joins all agents (workers) to the cluster, in parallel.',
  icon: 'users',
})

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
