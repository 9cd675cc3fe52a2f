import type { ClusterNode, MachineRole } from '../../../decisions/state/nodes.ts'
import { nodeOfTags, tagKeys } from '../../../decisions/state/tags.ts'
import type { AwsClients } from '../../../platform/aws/clients.ts'
import { awsCode } from '../../../platform/aws/errors.ts'
import type { MachineSource } from '../../../platform/machines/machine-source.ts'
import { type HybridNode, ownMachinesWithTags } from './hybrid-nodes.ts'

/** The user's own machines: hybrid nodes of Systems Manager that provision-nodes has checked and tagged. */
export const ownMachines: MachineSource = {
  find: async (aws, cluster) =>
    (await findOwn(aws, cluster, ['server', 'agent'])).flatMap((machine) => toNode(machine) ?? []),
  // Session Manager needs the advanced tier of hybrid nodes, which is not free.
  hasSessions: false,
}

/** The user's own machines with these roles, with their tags. */
export async function findOwn(
  { ssm }: AwsClients,
  cluster: string,
  roles: readonly MachineRole[],
): Promise<HybridNode[]> {
  try {
    return await ownMachinesWithTags(ssm, cluster, roles)
  } catch (error) {
    // A role for EC2 machines only doesn't need this permission.
    if (awsCode(error) === 'AccessDenied') return []
    throw error
  }
}

/** Undefined until provision-nodes has added the machine to the cluster. */
function toNode({ id, hostname, address, online, tags }: HybridNode): ClusterNode | undefined {
  const fromTags = nodeOfTags(tags, 0)
  const dnsName = tags[tagKeys.dnsName]
  return (
    fromTags && {
      ...fromTags,
      instanceId: id,
      name: tags[tagKeys.hostname] ?? hostname,
      privateIp: tags[tagKeys.address] ?? address,
      ...(tags[tagKeys.mesh] === 'tailscale' ? { mesh: 'tailscale' } : {}),
      ...(dnsName ? { dnsName } : {}),
      zone: '',
      instanceType: 'own',
      state: online ? 'running' : 'stopped',
    }
  )
}
