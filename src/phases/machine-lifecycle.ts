import { ec2Lifecycle } from '../actions/provision-nodes/ec2-lifecycle.ts'
import type { Context } from '../context/context.ts'
import type { Permit } from '../context/destroy.ts'
import type { Permitted, TeardownContext } from '../context/teardown-context.ts'
import { type ClusterNode, isOwnMachine } from '../decisions/state/nodes.ts'
import { ownLifecycle } from '../features/own-machines/provision-own.ts'
import type { UserError } from '../runtime/errors.ts'

/** How machines enter and leave a cluster: the part of a `MachineSource` that needs phases. A check is missing if it would always pass. */
export interface MachineLifecycle {
  provision(context: Context): Promise<void>
  /** Ends a machine that is drained and has left etcd. @param readyServer a server that stays */
  remove(context: Context, node: ClusterNode, permit: Permit, readyServer: ClusterNode): Promise<void>
  /** What AWS would refuse only after these machines were drained: a sentence each, with its remedy. */
  removalObstacles?(context: Context, nodes: readonly ClusterNode[]): Promise<string[]>
  /** Why a machine can't be removed in its present state. */
  removalFault?(node: ClusterNode): string | undefined
  /** What `provision` would refuse the machines for, so that a plan can. @param rke2Version by default the cluster's */
  findUnsuitable?(context: Context, rke2Version?: string): Promise<UserError[]>
  /** The machines that the user still has to add, such as `2 agents`. @throws UserError if they could not join */
  awaitedMachines?(context: Context): Promise<string[]>
  /** @throws UserError if the requested size counts on a machine that is leaving */
  assertEnoughStay?(context: Context): Promise<void>
  /** Whether a cluster without servers gets one back, with its data, from `provision`. */
  hasReturningServer?(context: Context): Promise<boolean>
  /** @throws UserError if `plan` can't predict what `provision` does */
  assertPlannable?(): void
  /** Gives a cluster's machines back to their owner, before the rest is deleted. @throws UserError if one is offline, or not clean */
  handBack?(context: Permitted): Promise<void>
  /** Logs what `handBack` would do. */
  planHandBack?(context: TeardownContext): Promise<void>
}

/** A deletion reads no settings, so it asks each kind of machines. */
export const LIFECYCLES: readonly MachineLifecycle[] = [ec2Lifecycle, ownLifecycle]

export const lifecycleOf = (node: ClusterNode) => (isOwnMachine(node) ? ownLifecycle : ec2Lifecycle)

export const lifecycleFor = ({ machines }: Context['spec']) =>
  machines === 'own' ? ownLifecycle : ec2Lifecycle
