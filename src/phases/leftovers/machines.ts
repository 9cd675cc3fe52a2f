import type { Permit } from '../../context/destroy.ts'
import type { Permitted } from '../../context/teardown-context.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { liftOwnLocks } from '../../features/expiry/platform/instance-protection.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findInstances, type TaggedInstance } from '../../platform/aws/instances.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { findVolumes } from '../../platform/aws/leftovers.ts'
import { nodesAre } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type Kind, oneByOne, tagInEc2 } from './kind.ts'

const states = ['pending', 'running', 'stopping', 'stopped', 'shutting-down'] as const

/** EC2 instances. They block the deletion of their security group until they are terminated. */
export const machines: Kind = {
  name: 'instances',
  describeDeletion: (resources) => `terminating ${pluralize(resources.length, 'machine')}`,
  event: (resources, state) =>
    nodesAre(
      state,
      resources.map(({ tags }) => ({ name: tags['Name'] ?? '' })),
    ),
  async find({ ec2 }, { cluster }) {
    return (await findInstances(ec2, cluster ? { cluster, states } : { states })).map(toLeftover)
  },
  async remove(aws, resources, permit) {
    const cluster = resources[0]?.tags[tagKeys.cluster] ?? ''
    await terminateRunning(aws, cluster, permit)
    return { held: await machines.find(aws, { cluster }), failures: [] }
  },
  tag: tagInEc2,
}

/**
 * Lifts the termination protection of `protect` before anything is deleted. A role that may not do that tries the termination at once, as
 * the user may have lifted it: machines that stay must keep their load balancer, roles and secrets.
 * @throws UserError with the command that lifts it
 */
export async function unlockMachines({ aws, cluster, permit }: Permitted): Promise<void> {
  // The deletion reports an outage.
  const instances = await findInstances(aws.ec2, { cluster }).catch(() => [])
  await permit.terminate(await liftOwnLocks(aws.ec2, instances))
}

/**
 * Terminates machines that EC2 lists only now. A cancelled run may have launched them seconds ago, and they block the deletion
 * of other resources. Errors are ignored here: the next round finds the machine again, and reports them.
 * @returns the machines that are being terminated
 */
export async function terminateLateMachines({ aws, cluster, log, permit }: Permitted): Promise<Leftover[]> {
  const lateMachines = await terminateRunning(aws, cluster, permit).catch(() => [])
  if (lateMachines.length)
    log.info(
      `terminating machines that EC2 has only just listed: ${lateMachines.map(({ name }) => name).join(', ')}`,
    )
  return lateMachines
}

async function terminateRunning({ ec2 }: AwsClients, cluster: string, permit: Permit): Promise<Leftover[]> {
  const running = (await findInstances(ec2, { cluster })).map(toLeftover)
  await permit.terminate(running.map(({ id }) => id))
  return running
}

const toLeftover = ({ id, node, tags }: TaggedInstance): Leftover => ({
  id,
  tags,
  // The nodes of a copy have the names of the original, which may still run.
  name: node ? `${node.prefix ? `${tags[tagKeys.cluster]}’s copy of ` : ''}${node.name} (${id})` : id,
})

/** Root volumes are deleted with their machine; volumes of Kubernetes claims are not. */
export const volumes: Kind = {
  name: 'volumes',
  find: ({ ec2 }, search) => findVolumes(ec2, search),
  remove: oneByOne((_, { id }, permit) => permit.deleteVolume(id)),
  tag: tagInEc2,
}
