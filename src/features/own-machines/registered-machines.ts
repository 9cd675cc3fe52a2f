import type { Context } from '../../context/context.ts'
import { allNodes, MACHINE_ROLES, type MachineRole } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { findActivations, type HybridNode, ownMachinesWithTags } from '../../platform/aws/hybrid-nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'

/** A machine that has joined with the command from invite-machines. */
export interface RegisteredMachine extends HybridNode {
  readonly role: MachineRole
}

/** All machines that have joined, including those that provision-nodes has not yet added to the cluster. */
export async function registeredMachines({ aws, spec }: Context): Promise<RegisteredMachine[]> {
  const found = await ownMachinesWithTags(aws.ssm, spec.clusterName)
  return found.flatMap((machine) => {
    const { [tagKeys.role]: role } = machine.tags
    return role === 'server' || role === 'agent' || role === 'balancer' ? [{ ...machine, role }] : []
  })
}

/** How many of the user's own machines a cluster needs. */
export const wantedMachines = ({ servers, agents, balancer }: ClusterSpec): Record<MachineRole, number> => ({
  server: servers,
  agent: agents,
  balancer: balancer === 'nginx' ? 2 : 0,
})

/** Machines without an index come last. */
const indexOf = ({ tags }: RegisteredMachine) => Number(tags[tagKeys.index] ?? Number.MAX_SAFE_INTEGER)

/** Chooses online machines for each role: first those that are already in the cluster, then the others by hostname. */
export const chooseMachines = (
  registered: readonly RegisteredMachine[],
  spec: ClusterSpec,
): RegisteredMachine[] =>
  MACHINE_ROLES.flatMap((role) =>
    registered
      .filter((machine) => machine.online && machine.role === role)
      .toSorted((a, b) => indexOf(a) - indexOf(b) || a.hostname.localeCompare(b.hostname))
      .slice(0, wantedMachines(spec)[role]),
  )

/** The advice repeats the size, because a run that ends before its machines have joined doesn't store it. */
export const invitationAdvice = ({ servers, agents }: ClusterSpec): string =>
  `Run ${step('invite-machines', { servers, agents })}, and the command that it prints on each new machine. Then run ${thisStep()} again.`

/**
 * The machines that a cluster of this size still has to wait for, such as `2 agents`.
 * @throws UserError if no invitation admits them
 */
export async function awaitedMachines(context: Context): Promise<string[]> {
  const { aws, spec } = context
  const [registered, activations] = await Promise.all([
    registeredMachines(context),
    findActivations(aws.ssm, { cluster: spec.clusterName }),
  ])
  const lacking = (['server', 'agent'] as const)
    .map((role) => ({
      role,
      count: wantedMachines(spec)[role] - registered.filter((machine) => machine.role === role).length,
    }))
    .filter(({ count }) => count > 0)
  const textOf = ({ count, role }: (typeof lacking)[number]) => pluralize(count, role)
  const uninvited = lacking.filter(
    ({ role, count }) =>
      !activations.some(({ tags, admits }) => tags[tagKeys.role] === role && admits >= count),
  )
  if (uninvited.length)
    throw new UserError(
      `${spec.clusterName} runs on your own machines, so ${uninvited.map(textOf).join(' and ')} must be invited first`,
      { code: 'machines-not-invited', hint: invitationAdvice(spec) },
    )
  return lacking.map(textOf)
}

/**
 * A machine that has begun to leave always finishes, and nothing launches another one in its place.
 * @throws UserError if the requested size counts on such a machine
 */
export async function assertEnoughStay(context: Context): Promise<void> {
  const { spec } = context
  const nodes = allNodes(await context.nodes())
  const leaving = nodes.filter((node) => node.leaving)
  if (!leaving.length) return
  const registered = await registeredMachines(context)
  const count = (role: MachineRole, some: readonly { role: MachineRole }[]) =>
    some.filter((one) => one.role === role).length
  const sizeOf = (role: MachineRole) =>
    Math.min(wantedMachines(spec)[role], count(role, registered) - count(role, leaving))
  if (leaving.every(({ role }) => sizeOf(role) === wantedMachines(spec)[role])) return
  const message = `an interrupted run has begun to remove ${formatNames(leaving.map(({ name }) => name))}, so ${spec.clusterName} has too few machines for this size`
  throw new UserError(message, {
    code: 'removal-unfinished',
    hint: `Nothing was changed. To finish the removal, run ${step('scale', { servers: sizeOf('server'), agents: sizeOf('agent') })}. Then you can invite the same machine again.`,
  })
}
