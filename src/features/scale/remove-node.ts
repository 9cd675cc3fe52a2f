import type { ResolvedContext } from '../../context/context.ts'
import { permitRemoval } from '../../context/destroy.ts'
import { ownerTags } from '../../context/ownership.ts'
import { readKubeconfig } from '../../context/progress.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { lifecycleOf } from '../../phases/machine-lifecycle.ts'
import { deleteNodesByName } from '../../phases/nodes/nodes-by-name.ts'
import { ensureLivingServers } from '../../phases/nodes/redirect-nodes.ts'
import { storeKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { nodesAre } from '../../runtime/events.ts'
import { shorten } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import { awaitNoTraffic } from '../drain/await-traffic.ts'
import { handOverLeadership } from '../drain/drain-node.ts'
import { type RemovalTerms, vacateNode } from './vacate-node.ts'

interface NodeRemoval extends RemovalTerms {
  /** The servers that stay, all healthy. The first one runs the scripts. */
  readonly staying: readonly ClusterNode[]
  /** Whether its pods can end in order. */
  readonly isUp: boolean
}

/**
 * Removes a machine from the cluster, and ends it. Until its pods have left, it can still stay; then a tag says that it is leaving, so that
 * another run finishes it after an interruption.
 * @throws UserError at the first step that fails. What follows has not happened then
 */
export async function removeNode(
  context: ResolvedContext,
  node: ClusterNode,
  removal: NodeRemoval,
): Promise<void> {
  const { runner, log } = context
  const { staying, isUp } = removal
  const [readyServer] = staying
  if (!readyServer) throw new Error('no server would be left')
  const permit = permitRemoval(context, node)
  const lost = await vacateNode(context, node, { ...removal, readyServer })
  await sourceOf(node).tag(context.aws, [node.instanceId], { [tagKeys.leaving]: 'true' })
  if (node.role === 'server') await ensureLivingServers(context, staying)
  await leaveBalancer(context, node, removal)
  await leaveKubeconfig(context, node, readyServer)
  // Only a quorum can say that a server is no member, so an earlier reading doesn't count.
  if (node.role === 'server') {
    if (isUp) await handOverLeadership(context, node, staying)
    const [answer] = answersOf(await runner.run(permit.leaveEtcd(node.privateIp), [readyServer]))
    if (answer?.left) log.info(`${node.name} has left etcd`)
  }
  await lifecycleOf(node).remove(context, node, permit, readyServer)
  // Until the machine has ended, a kubelet that restarts registers its Node again. If the run stops here, the next one deletes that by name.
  await deleteNodesByName(context, [node.name], readyServer)
  log.info(`${node.name} is removed`, nodesAre('deleted', [node]))
  if (lost.length)
    log.warning(
      `the data of ${shorten(lost, 20)} was on ${node.name}. Pods that need these volumes stay Pending until you delete and recreate their claims`,
    )
}

/** Without a load balancer, the stored kubeconfig has the address of one server. */
async function leaveKubeconfig(
  context: ResolvedContext,
  node: ClusterNode,
  successor: ClusterNode,
): Promise<void> {
  if (node.role !== 'server' || (await context.balancer())) return
  if (!(await readKubeconfig(context))?.includes(`//${node.privateIp}:`)) return
  await storeKubeconfig(context, successor, { replace: true })
  context.log.warning(
    `clients now reach the API on ${successor.name}. Fetch the kubeconfig again with ${step('kubeconfig')}`,
  )
}

async function leaveBalancer(
  context: ResolvedContext,
  node: ClusterNode,
  { staying, isUp }: NodeRemoval,
): Promise<void> {
  const balancer = await context.balancer()
  const isServer = node.role === 'server'
  if (!balancer || !(isServer || balancer.release)) return
  await balancer.release?.(context.aws, node)
  await balancer.passTo?.(
    { ...context, cluster: context.spec.clusterName, tags: await ownerTags(context) },
    staying,
  )
  await awaitNoTraffic(context, balancer, node, isServer && isUp ? staying.length + 1 : 0)
}
