import type { Permit } from '../../context/destroy.ts'
import type { Permitted } from '../../context/teardown-context.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import type { AwsClients } from '../../platform/aws/clients.ts'
import { findInstances } from '../../platform/aws/instances.ts'
import type { Leftover } from '../../platform/aws/leftover.ts'
import { leftoverOfInstance, sources } from '../../platform/aws/survey.ts'
import { nodesAre } from '../../runtime/events.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { type Kind, oneByOne, taggedInEc2 } from './kind.ts'

/** EC2 instances. They block the deletion of their security group until they are terminated. */
export const machines: Kind = {
  ...sources.machines,
  describeDeletion: (resources) => `terminating ${pluralize(resources.length, 'machine')}`,
  event: (resources, state) =>
    nodesAre(
      state,
      resources.map(({ tags }) => ({ name: tags['Name'] ?? '' })),
    ),
  async remove(aws, resources, permit) {
    const cluster = resources[0]?.tags[tagKeys.cluster] ?? ''
    await terminateRunning(aws, cluster, permit)
    return { held: await machines.find(aws, { cluster }), failures: [] }
  },
  ...taggedInEc2,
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
  const running = (await findInstances(ec2, { cluster })).map(leftoverOfInstance)
  await permit.terminate(running.map(({ id }) => id))
  return running
}

/** Root volumes are deleted with their machine; volumes of Kubernetes claims are not. */
export const volumes: Kind = {
  ...sources.volumes,
  remove: oneByOne((_, { id }, permit) => permit.deleteVolume(id)),
  ...taggedInEc2,
}
