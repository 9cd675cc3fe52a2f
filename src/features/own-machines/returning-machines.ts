import type { ResolvedContext } from '../../context/context.ts'
import { registerAgainAdvice } from '../../decisions/failures/machine-advice.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { deregister } from '../../platform/aws/hybrid-nodes.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { UserError } from '../../runtime/errors.ts'
import { type CheckedMachine, machineName } from './machine-facts.ts'
import { findRke2 } from './machine-scripts.ts'
import { type RegisteredMachine, registeredMachines } from './registered-machines.ts'

// A machine that registers again gets a new id, without the tags of a node. It may still have its data, or have been reinstalled.

/** Whether a cluster that has lost the registrations of all its servers has got one of them back, with RKE2. */
export async function hasReturningServer(context: ResolvedContext): Promise<boolean> {
  if (context.changes.progress !== 'started' || (await context.nodes()).servers.length) return false
  const servers = (await registeredMachines(context))
    .filter(({ role, online }) => role === 'server' && online)
    .map(({ id, hostname }) => ({ instanceId: id, name: hostname }))
  if (!servers.length) return false
  return answersOf(await context.runner.run(findRke2(), servers)).some(({ rke2 }) => rke2 === 'ours')
}

// A machine chooses its own hostname, so an agent must not be able to name a server or a load balancer.
const replaces = (machine: CheckedMachine, { hostname, role, tags }: RegisteredMachine) =>
  [hostname, tags[tagKeys.hostname]].includes(machineName(machine)) &&
  (machine.role === role || machine.role === 'server')

/**
 * Deletes the former registrations of these machines, which would be second nodes with the same names.
 * @throws UserError if such a registration may belong to another machine, which has the only data
 */
export async function deregisterReplaced(
  context: ResolvedContext,
  machines: readonly CheckedMachine[],
): Promise<void> {
  const { aws, changes, log } = context
  const stale = (await registeredMachines(context)).filter(
    (former) =>
      !former.online && machines.some((machine) => machine.id !== former.id && replaces(machine, former)),
  )
  const server = stale.find(({ role, tags }) => role === 'server' && tags[tagKeys.index])
  const hasData = machines.some(({ role, facts }) => role === 'server' && facts.node)
  if (server && changes.progress === 'started' && !hasData)
    throw new UserError(
      `the server ${server.hostname} (${server.id}) is offline, and may have the only copy of the cluster’s data. The machine that has joined under its name has none`,
      {
        code: 'server-without-data',
        hint: `If these are two machines, start the first, and rename the second. If it is the same one, mount its disk at /var/lib/rancher. Only if it was reinstalled, run aws ssm deregister-managed-instance --instance-id ${server.id} --region ${aws.region}, and restore a backup.`,
      },
    )
  for (const { id, hostname } of stale) {
    await deregister(aws.ssm, id)
    log.warning(
      `${hostname} has joined again, so its old registration ${id} is deleted. If that was another machine with the same name, rename one of them. ${registerAgainAdvice()}`,
    )
  }
}
