import { type ClusterNode, isOwnMachine } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { UserError } from '../../runtime/errors.ts'
import type { AwsClients } from '../aws/clients.ts'
import { findManagedMachines, type OwnMachine } from '../aws/hybrid-nodes.ts'
import { instancesById, instancesWithTags, type TaggedInstance } from '../aws/instances.ts'
import { adviseFor } from './find-machines.ts'
import type { MachineSelection } from './selection.ts'

/** The selected machines, with their names in AWS. Their roles are unknown until the machines are queried. */
export async function findSelected(aws: AwsClients, { ids, tags }: MachineSelection): Promise<ClusterNode[]> {
  const own = ids.filter((instanceId) => isOwnMachine({ instanceId }))
  const inEc2 = ids.filter((instanceId) => !isOwnMachine({ instanceId }))
  const [instances, machines] = await Promise.all([
    tags.length ? instancesWithTags(aws.ec2, tags) : instancesById(aws.ec2, inEc2),
    own.length ? findManagedMachines(aws.ssm, [{ Key: 'InstanceIds', Values: own }]) : [],
  ])
  const found = [...instances.filter(isAlive).map(ofInstance), ...machines.map(ofMachine)]
  const missing = ids.filter((id) => !found.some(({ instanceId }) => instanceId === id))
  if (missing.length || !found.length)
    throw new UserError(
      missing.length
        ? `there is no machine ${missing.join(', ')} in ${aws.region}, or it was terminated`
        : `no machine in ${aws.region} has the tag ${tags.join(' and ')}`,
      { code: 'no-machines', hint: 'Check the input, aws-region, and the account of your credentials.' },
    )
  adviseFor(found)
  return found
}

const isAlive = ({ state }: TaggedInstance) => !['shutting-down', 'terminated'].includes(state)

const UNKNOWN = { role: 'agent', index: 0, rke2Version: '', expiresAt: Number.NaN } as const

const ofInstance = ({ id, tags, machine }: TaggedInstance): ClusterNode => ({
  ...UNKNOWN,
  ...machine,
  // Machines of an autoscaling group often have the same name.
  name: tags['Name'] ? `${tags['Name']} (${id})` : id,
  underDrill: tagKeys.drill in tags,
})

const ofMachine = ({ id, hostname, address, online }: OwnMachine): ClusterNode => ({
  ...UNKNOWN,
  instanceId: id,
  name: hostname,
  privateIp: address,
  zone: '',
  instanceType: 'own',
  state: online ? 'running' : 'stopped',
  underDrill: false,
})
