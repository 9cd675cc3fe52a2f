import type { Context } from '../../context/context.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { instancesWithAddress } from '../../platform/aws/instances.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import type { InspectedServer, RecoveryInspection } from './recovery-plan.ts'
import { inspectData } from './recovery-scripts.ts'
import { runWhenFree } from './run-when-free.ts'

/** Asks every server what it has of etcd, and EC2 for the machines of the other members. Changes nothing. */
export async function surveyServers(context: Context): Promise<RecoveryInspection> {
  const nodes = await context.nodes()
  const found = await Promise.all(nodes.servers.map((node) => inspect(context, node)))
  const inspected = found.filter((server) => 'members' in server)
  const unseen = found.filter((server) => 'why' in server)
  return { inspected, unseen, untagged: await findUntagged(context, inspected, nodes) }
}

/** Each server gets its own command: Run Command refuses all targets if one is not registered. */
async function inspect(
  context: Context,
  node: ClusterNode,
): Promise<InspectedServer | RecoveryInspection['unseen'][number]> {
  if (node.state !== 'running') return { node, why: `is ${sourceOf(node).wording.down(node)}` }
  try {
    const outcome = await runWhenFree(context, inspectData, node)
    return outcome.ok ? { node, ...outcome.answer } : { node, why: `did not answer (${outcome.reason})` }
  } catch (error) {
    if (awsCode(error) !== 'InvalidInstanceId') throw error
    return { node, why: 'is not connected to Systems Manager' }
  }
}

async function findUntagged(
  { aws }: Context,
  inspected: readonly InspectedServer[],
  { servers, agents }: ClusterNodes,
): Promise<RecoveryInspection['untagged']> {
  const vpcId = inspected[0]?.node.vpcId
  if (!vpcId) return []
  const addresses = new Set(inspected.flatMap(({ members }) => members.map(({ address }) => address)))
  for (const { privateIp } of [...servers, ...agents]) addresses.delete(privateIp)
  const found = await instancesWithAddress(aws.ec2, vpcId, [...addresses])
  return found.map(({ id, machine }) => ({ id, address: machine.privateIp }))
}
