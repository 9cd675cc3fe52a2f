import type { Context } from '../context/context.ts'
import { type Permit, permitRemoval } from '../context/destroy.ts'
import { ownerTags } from '../context/ownership.ts'
import { awaitWithinTimeout } from '../context/retry-until-visible.ts'
import { allNodes, type ClusterNode, isLockedByUs, isOwnMachine } from '../decisions/state/nodes.ts'
import { type Tags, tagKeys } from '../decisions/state/tags.ts'
import { findProtections } from '../features/expiry/platform/instance-protection.ts'
import { awaitNoTraffic } from '../features/load-balancer/phases/await-traffic.ts'
import { restoreOne } from '../features/own-machines/phases/restore-machines.ts'
import { tagHybridNode } from '../features/own-machines/platform/hybrid-nodes.ts'
import { tryTagging, tryUnlocking } from '../platform/aws/dry-run.ts'
import { ignoreErrors } from '../platform/aws/errors.ts'
import { tagResources } from '../platform/aws/leftovers.ts'
import { answersOf } from '../platform/nodes/node-failure.ts'
import { nodesAre } from '../runtime/events.ts'
import { shorten } from '../runtime/name-ranges.ts'
import { thisStep } from '../runtime/next-step.ts'
import { handOverLeadership } from './nodes/drain-node.ts'
import { deleteNodesByName } from './nodes/nodes-by-name.ts'
import { ensureLivingServers } from './nodes/redirect-nodes.ts'
import { type RemovalTerms, vacateNode } from './nodes/vacate-node.ts'

interface Removal extends RemovalTerms {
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
export async function removeNode(context: Context, node: ClusterNode, removal: Removal): Promise<void> {
  const { runner, log } = context
  const { staying, isUp } = removal
  const [seed] = staying
  if (!seed) throw new Error('no server would be left')
  const permit = await permitRemoval(context, node)
  const lost = await vacateNode(context, node, { ...removal, seed })
  await tagMachines(context, [node], { [tagKeys.leaving]: 'true' })
  if (node.role === 'server') await ensureLivingServers(context, staying)
  await leaveBalancer(context, node, removal)
  // Only a quorum can say that a server is no member, so an earlier reading doesn't count.
  if (node.role === 'server') {
    if (isUp) await handOverLeadership(context, node, staying)
    const [answer] = answersOf(await runner.run(permit.leaveEtcd(node.privateIp), [seed]))
    if (answer?.left) log.info(`${node.name} has left etcd`)
  }
  // A machine of the user's own is forgotten last, as a later run could not find it then. That of an instance which is gone is deleted by name.
  if (isOwnMachine(node)) await deleteNodesByName(context, [node.name], seed)
  await endMachine(context, node, permit)
  // Until it has ended, a kubelet that restarts registers again.
  await deleteNodesByName(context, [node.name], seed)
  log.info(`${node.name} is removed`, nodesAre('deleted', [node]))
  if (lost.length)
    log.warning(
      `the data of ${shorten(lost, 20)} was on ${node.name}. Pods that need these volumes stay Pending until you delete and recreate their claims`,
    )
}

/** Sets tags on the cluster's own machines, wherever they are. */
export async function tagMachines(
  { aws }: Pick<Context, 'aws'>,
  nodes: readonly ClusterNode[],
  tags: Tags,
): Promise<void> {
  const ids = nodes.filter((node) => !isOwnMachine(node)).map(({ instanceId }) => instanceId)
  if (ids.length) await tagResources(aws.ec2, ids, tags)
  for (const node of nodes.filter(isOwnMachine)) await tagHybridNode(aws.ssm, node.instanceId, tags)
}

async function leaveBalancer(context: Context, node: ClusterNode, { staying, isUp }: Removal): Promise<void> {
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

/** Terminates an instance, or restores a machine of the user's own. */
async function endMachine(context: Context, node: ClusterNode, permit: Permit): Promise<void> {
  if (isOwnMachine(node)) return restoreOne(context, node, permit)
  const { log } = context
  log.info(`terminating ${node.name} (${node.instanceId})`, nodesAre('deleting', [node]))
  await permit.terminate([node.instanceId])
  await awaitWithinTimeout(context, {
    what: `${node.name} to terminate`,
    next: `Check whether the instance is protected from termination, then run ${thisStep()} again.`,
    probe: async () => {
      const left = allNodes(await context.nodes()).find(({ instanceId }) => instanceId === node.instanceId)
      return left ? { notYet: `it is ${left.state}` } : { done: undefined }
    },
  })
}

/** What AWS would refuse only after these machines were drained: a sentence each, with its remedy. */
export async function removalObstacles({ aws }: Context, going: readonly ClusterNode[]): Promise<string[]> {
  const instances = going.filter((node) => !isOwnMachine(node))
  const tags = { [tagKeys.leaving]: 'true', [tagKeys.servers]: '1', [tagKeys.agents]: '1' }
  const obstacles: string[] = []
  if (instances[0] && (await tryTagging(aws.ec2, instances[0].instanceId, tags)).allowed === false)
    obstacles.push(
      'the role may not tag machines for removal. Update its policy to this release’s policies/deploy.json',
    )
  for (const node of instances) {
    const { name, instanceId } = node
    const unlocks = isLockedByUs(node) && (await tryUnlocking(aws.ec2, instanceId)).allowed === true
    // Earlier policies don't allow this. Then the error of the termination has the same command.
    const commands = await ignoreErrors(
      ['UnauthorizedOperation'],
      findProtections(aws.ec2, instanceId, { unlocks }),
    )
    if (commands?.length)
      obstacles.push(
        `${name} is protected from termination. To remove the protection: ${commands.join(' && ')}`,
      )
  }
  return obstacles
}
