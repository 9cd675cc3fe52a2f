import type { Context } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { NEVER } from '../../decisions/state/expiry.ts'
import {
  type ClusterNode,
  idsOf,
  isLockedByUs,
  nodeNamesOf,
  type Protection,
} from '../../decisions/state/nodes.ts'
import { tagKeys } from '../../decisions/state/tags.ts'
import { awsCode, ignoreErrors } from '../../platform/aws/errors.ts'
import {
  fetchProtection,
  liftCommand,
  type ProtectionState,
  setLock,
  setShutdownBehavior,
} from '../../platform/aws/instance-protection.ts'
import { tagResources } from '../../platform/aws/leftovers.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'

/**
 * Gives EC2 instances the protection of their cluster, or lifts what `protect` has set. A refusal by EC2 is only a warning, because the cluster
 * works without the protection.
 * @param expiresAt the cluster's expiry, in milliseconds since the epoch
 */
export async function ensureProtection(
  context: Context,
  nodes: readonly ClusterNode[],
  expiresAt: number,
): Promise<void> {
  if (expiresAt !== NEVER) return await unprotect(context, nodes)
  const staying = nodes.filter(({ leaving }) => !leaving)
  const spot = staying.filter((node) => node.spot)
  if (spot.length)
    context.log.warning(
      `EC2 can’t protect spot instances, so a shutdown, a termination or an interruption deletes ${namesOf(spot)}`,
    )
  await protect(
    context,
    staying.filter((node) => !node.spot),
  )
}

const namesOf = (nodes: readonly ClusterNode[]) => formatNames(nodeNamesOf(nodes))

async function protect(context: Context, nodes: readonly ClusterNode[]): Promise<void> {
  const { ec2 } = context.aws
  const unprotected: (ClusterNode & ProtectionState)[] = []
  for (const node of nodes) {
    const found = await retryUntilVisible(context, node.name, () =>
      ignoreErrors(['UnauthorizedOperation'], fetchProtection(ec2, node.instanceId)),
    )
    const state = found ?? { isLocked: isLockedByUs(node), stops: node.protection !== undefined }
    if (!state.isLocked || !state.stops) unprotected.push({ ...node, ...state })
  }
  const refused = await changeEach(context, unprotected, async (node) => {
    // The tag comes first: without it, an interrupted run would leave a protection that looks like the user's own.
    await mark(context, node, node.isLocked && !isLockedByUs(node) ? 'shutdown' : 'shutdown+termination')
    if (!node.stops) await setShutdownBehavior(ec2, node.instanceId, 'stop')
    if (!node.isLocked) await setLock(ec2, node.instanceId, true)
  })
  if (!refused) return
  const gaps = Object.entries({
    'a shutdown still deletes': refused.nodes.filter(({ stops }) => !stops),
    'there is no termination protection for': refused.nodes.filter(({ isLocked }) => !isLocked),
  }).flatMap(([gap, some]) => (some.length ? `${gap} ${namesOf(some)}` : []))
  context.log.warning(
    `${context.spec.clusterName} does not expire, but ${gaps.join(', and ')}. ${refused.why}`,
  )
}

async function unprotect(context: Context, nodes: readonly ClusterNode[]): Promise<void> {
  const { ec2 } = context.aws
  const marked = nodes.filter(({ protection }) => protection)
  const refused = await changeEach(context, marked, async (node) => {
    if (isLockedByUs(node)) await setLock(ec2, node.instanceId, false)
    await setShutdownBehavior(ec2, node.instanceId, 'terminate')
    await mark(context, node, 'none')
  })
  if (!refused) return
  const locked = idsOf(refused.nodes.filter(isLockedByUs))
  const byHand = locked.length
    ? ` To lift the termination protection by hand:\n  ${await liftCommand(ec2, locked, 'disableApiTermination')}`
    : ''
  context.log.warning(
    `the protection of ${namesOf(refused.nodes)} in EC2 was not lifted. At expiry the machines only stop, and their disks cost money until the cluster is deleted. ${refused.why}${byHand}`,
  )
}

const mark = ({ aws }: Context, { instanceId }: ClusterNode, value: Protection | 'none') =>
  tagResources(aws.ec2, [instanceId], { [tagKeys.protection]: value })

const REFUSALS = ['UnauthorizedOperation', 'UnsupportedOperation', 'TagLimitExceeded']

/** Changes one machine at a time, as EC2 has no call for several. @returns the machines that EC2 has refused, and why */
async function changeEach<Node extends ClusterNode>(
  context: Context,
  nodes: readonly Node[],
  change: (node: Node) => Promise<void>,
): Promise<{ nodes: Node[]; why: string } | undefined> {
  const refused: Node[] = []
  let why: string | undefined
  for (const [at, node] of nodes.entries()) {
    context.signal.throwIfAborted()
    try {
      await retryUntilVisible(context, node.name, () => change(node))
    } catch (error) {
      if (!REFUSALS.includes(awsCode(error))) throw error
      if (awsCode(error) === 'UnauthorizedOperation')
        return {
          nodes: [...refused, ...nodes.slice(at)],
          why: `The role may not change that. Give it policies/protect.json or update the stack of setup, and run ${thisStep()} again.`,
        }
      refused.push(node)
      why ??= `EC2 refused: ${firstLineOf(error)}`
    }
  }
  return why === undefined ? undefined : { nodes: refused, why }
}
