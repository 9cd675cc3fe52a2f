import type { Context } from '../../context/context.ts'
import type { LostMember } from '../../context/destroy.ts'
import type { EtcdMember, ServerState } from '../../decisions/machines/join-plan.ts'
import { names } from '../../decisions/state/names.ts'
import { allNodes, type ClusterNode, nodeNamesOf, nodeOfMember } from '../../decisions/state/nodes.ts'
import { instancesWithAddress } from '../../platform/aws/instances.ts'
import { type OtherNode, otherNodes } from '../../platform/nodes/agent-nodes.ts'
import { deleteNodesByName, runOnServer } from './nodes-by-name.ts'

/** A server of the cluster, with its state if its machine is running. */
type Server = ClusterNode & { readonly probed: ServerState | undefined }

/**
 * The members whose machines are proven not to exist, or to have lost their data. Not finding a machine is no proof: it may
 * have another address, or lack a tag. Each member that stays gets a warning.
 */
export async function findLostMembers(
  context: Context,
  members: readonly EtcdMember[],
  { servers, states }: { servers: readonly ClusterNode[]; states: readonly ServerState[] },
): Promise<LostMember[]> {
  const known = servers.map((server) => ({
    ...server,
    probed: states.find(({ node }) => node.instanceId === server.instanceId),
  }))
  const lost: LostMember[] = []
  for (const member of members) {
    const holder = await holderOf(context, member, known)
    if (holder)
      context.log.warning(
        `etcd member ${member.name || member.id} (${member.address}) stays: ${holder}. Once that machine no longer exists, the next run removes the member`,
      )
    else lost.push({ ...member, isLost: true })
  }
  return lost
}

/** Which machine may still have the member’s data, or undefined. */
async function holderOf(
  { aws }: Context,
  { name, address }: EtcdMember,
  servers: readonly Server[],
): Promise<string | undefined> {
  const atAddress = servers.find(({ privateIp }) => privateIp === address)
  if (atAddress) return atAddress.probed?.empty ? undefined : `${atAddress.name} has this address`
  const vpcId = servers.find((server) => server.vpcId)?.vpcId
  if (vpcId) {
    const [holder] = await instancesWithAddress(aws.ec2, vpcId, [address])
    return holder && `${holder.id} has this address, but not the tags of this cluster`
  }
  // The user's own machines may get another address. One that is no longer registered was taken out by its owner.
  const same = servers.find((server) => server.name === nodeOfMember(name))
  return same && !same.probed?.empty
    ? `${same.name} has its data, and now has the address ${same.privateIp}`
    : undefined
}

/**
 * Deletes the Nodes of machines that EC2 no longer has: nobody else does, and Cilium would wait for them.
 * @param readyServer a server whose API is ready
 * @returns the Nodes that belong to no machine of the cluster and stay: they are not ours, or may still have a machine
 */
export async function deleteOrphanedNodes(
  context: Context,
  readyServer: ClusterNode,
): Promise<readonly OtherNode[]> {
  const known = nodeNamesOf(allNodes(await context.nodes()))
  const prefix = readyServer.vpcId ? `${readyServer.prefix ?? context.spec.clusterName}-` : ''
  const script = () => otherNodes(prefix, known)
  const { others } = await runOnServer(context, script, { what: 'list of Nodes', readyServer })
  const orphaned = await findOrphaned(context, others, readyServer)
  if (orphaned.length) await deleteNodesByName(context, nodeNamesOf(orphaned), readyServer)
  return others.filter((node) => !orphaned.includes(node))
}

/** The Nodes that have a name of our pattern, and an address that no machine in the cluster's VPC has. */
async function findOrphaned(
  { aws, spec }: Context,
  others: readonly OtherNode[],
  { vpcId, prefix = spec.clusterName }: ClusterNode,
): Promise<readonly OtherNode[]> {
  const candidates = others.filter(({ name, address }) => address && isOwnName(prefix, name))
  if (!vpcId || !candidates.length) return []
  const found = await instancesWithAddress(
    aws.ec2,
    vpcId,
    candidates.map(({ address }) => address),
  )
  const taken = found.map(({ machine }) => machine.privateIp)
  return candidates.filter(({ address }) => !taken.includes(address))
}

const isOwnName = (cluster: string, name: string) => {
  const index = Number(/-(\d+)$/.exec(name)?.[1])
  return (['server', 'agent'] as const).some((role) => name === names.node(cluster, role, index))
}
