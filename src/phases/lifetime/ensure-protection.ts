import type { Context, ResolvedContext } from '../../context/context.ts'
import { retryUntilVisible } from '../../context/retry-until-visible.ts'
import { PULL_REQUEST_PREFIX } from '../../decisions/permissions/repository.ts'
import { NEVER } from '../../decisions/state/expiry.ts'
import {
  allNodes,
  type ClusterNode,
  idsOf,
  isLockedByUs,
  nodeNamesOf,
  type Protection,
} from '../../decisions/state/nodes.ts'
import { stopsOnShutdown } from '../../decisions/state/shutdown.ts'
import { latestTime, tagKeys } from '../../decisions/state/tags.ts'
import { awsCode, ignoreErrors } from '../../platform/aws/errors.ts'
import {
  fetchProtection,
  liftCommand,
  type ProtectionState,
  setLock,
  setShutdownBehavior,
} from '../../platform/aws/instance-protection.ts'
import { tagResources } from '../../platform/aws/leftovers.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { thisStep } from '../../runtime/next-step.ts'

type Ec2Context = Pick<Context, 'aws' | 'clock' | 'log' | 'signal'>

/** What EC2 has refused to protect, and what to do about it. */
interface Gap {
  readonly missing: string
  readonly remedy: string
}

/**
 * Gives EC2 instances the protection that their cluster's lifetime calls for.
 * @param expiresAt the cluster's expiry, in milliseconds since the epoch
 * @returns what EC2 has refused. That must not hold up a repair, so `confirmProtection` fails the run later
 */
export async function ensureProtection(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  expiresAt: number,
): Promise<Gap | undefined> {
  const gap = await keepDisks(context, nodes, withHold(context, expiresAt))
  return expiresAt === NEVER ? await protect(context, nodes.filter(isProtectable)) : gap
}

const withHold = ({ changes }: ResolvedContext, expiresAt: number) =>
  latestTime(expiresAt, changes.view.heldUntil ?? Number.NaN)

/** Protects all machines of the cluster, and lifts what its lifetime no longer calls for. @throws UserError if EC2 refuses that */
export async function confirmProtection(context: ResolvedContext): Promise<void> {
  const { changes, log, spec } = context
  const nodes = allNodes(await context.nodes()).filter((node) => sourceOf(node).hasTimers)
  const expiresAt =
    changes.expiresAt ??
    nodes.map((node) => node.expiresAt).reduce(latestTime, changes.view.expiresAt ?? Number.NaN)
  const spot = nodes.filter((node) => node.spot && !node.leaving)
  if (expiresAt === NEVER && spot.length)
    log.warning(
      `EC2 can’t protect spot instances, so a shutdown, a termination or an interruption deletes ${listNames(spot)}`,
    )
  if (expiresAt !== NEVER)
    await unprotect(context, nodes, isLongLived(context, nodes, withHold(context, expiresAt)))
  const gap = await ensureProtection(context, nodes, expiresAt)
  if (!gap) return
  // The role for pull requests may not change that, and their clusters end at an age limit whatever their ttl.
  if (expiresAt !== NEVER && spec.clusterName.startsWith(PULL_REQUEST_PREFIX)) return log.warning(gap.missing)
  const lifetime = expiresAt === NEVER ? 'does not expire' : 'lasts more than a day'
  throw new UserError(`${spec.clusterName} ${lifetime}, but ${gap.missing}`, {
    code: 'protection-refused',
    hint: gap.remedy,
  })
}

/** Lets the machines survive a shutdown, if they are to last until `end` and that is more than a day. */
export async function keepDisks(
  context: Ec2Context,
  nodes: readonly ClusterNode[],
  end: number,
): Promise<Gap | undefined> {
  if (!isLongLived(context, nodes, end)) return undefined
  const unprotected = nodes.filter((node) => isProtectable(node) && !node.protection)
  const refused = await changeEach(context, unprotected, async (node) => {
    await setShutdownBehavior(context.aws.ec2, node.instanceId, 'stop')
    await mark(context, node, 'shutdown')
  })
  return (
    refused && {
      missing: `a shutdown still deletes ${listNames(refused.nodes)}`,
      remedy: describeRemedy(refused),
    }
  )
}

/** A one-time spot instance can't be stopped, and EC2 may reclaim it anyway. */
const isProtectable = (node: ClusterNode) => sourceOf(node).hasTimers && !node.spot && !node.leaving

const isLongLived = ({ clock }: Ec2Context, nodes: readonly ClusterNode[], end: number) =>
  stopsOnShutdown({ start: Math.min(...nodes.map(({ launchedAt }) => launchedAt || clock.now())), end })

const listNames = (nodes: readonly ClusterNode[]) => formatNames(nodeNamesOf(nodes))

async function protect(context: Ec2Context, nodes: readonly ClusterNode[]): Promise<Gap | undefined> {
  const { ec2 } = context.aws
  const unprotected: (ClusterNode & ProtectionState)[] = []
  for (const node of nodes) {
    const found = await retryUntilVisible(context, node.name, () =>
      ignoreErrors(['UnauthorizedOperation'], fetchProtection(ec2, node.instanceId)),
    )
    const state = found ?? { isLocked: isLockedByUs(node), stops: Boolean(node.protection) }
    if (!state.isLocked || !state.stops) unprotected.push({ ...node, ...state })
  }
  const refused = await changeEach(context, unprotected, async (node) => {
    if (!node.stops) await setShutdownBehavior(ec2, node.instanceId, 'stop')
    // The tag comes before the lock: without it, an interrupted run would leave a lock that looks like the user's own.
    await mark(context, node, node.isLocked && !isLockedByUs(node) ? 'shutdown' : 'shutdown+termination')
    if (node.isLocked) return
    await setLock(ec2, node.instanceId, true).catch(async (error: unknown) => {
      if (REFUSALS.includes(awsCode(error))) await mark(context, node, 'shutdown')
      throw error
    })
  })
  if (!refused) return undefined
  const gaps = Object.entries({
    'a shutdown still deletes': refused.nodes.filter(({ stops }) => !stops),
    'there is no termination protection for': refused.nodes.filter(({ isLocked }) => !isLocked),
  }).flatMap(([gap, some]) => (some.length ? `${gap} ${listNames(some)}` : []))
  return { missing: gaps.join(', and '), remedy: describeRemedy(refused) }
}

/** Lifts our protection. A refusal loses nothing, so it only warns. @param stops whether a shutdown should still only stop the machines */
async function unprotect(context: Ec2Context, nodes: readonly ClusterNode[], stops: boolean): Promise<void> {
  const { ec2 } = context.aws
  const marked = nodes.filter((node) => (stops ? isLockedByUs(node) : node.protection))
  const refused = await changeEach(context, marked, async (node) => {
    if (isLockedByUs(node)) await setLock(ec2, node.instanceId, false)
    // The tag comes first, so that it never promises a disk that a shutdown would delete.
    await mark(context, node, stops ? 'shutdown' : 'none')
    if (!stops) await setShutdownBehavior(ec2, node.instanceId, 'terminate')
  })
  if (!refused) return
  const locked = idsOf(refused.nodes.filter(isLockedByUs))
  const byHand = locked.length
    ? ` To lift the termination protection by hand:\n  ${await liftCommand(ec2, locked, 'disableApiTermination')}`
    : ''
  context.log.warning(
    `the protection of ${listNames(refused.nodes)} in EC2 was not lifted. At expiry the machines only stop, and their disks cost money until the cluster is deleted. ${describeRemedy(refused)}${byHand}`,
  )
}

const mark = ({ aws }: Ec2Context, { instanceId }: ClusterNode, value: Protection | 'none') =>
  tagResources(aws.ec2, [instanceId], { [tagKeys.protection]: value })

const DENIED = 'UnauthorizedOperation'
const REFUSALS = [DENIED, 'UnsupportedOperation', 'TagLimitExceeded']

interface Refusal<Node = ClusterNode> {
  readonly nodes: Node[]
  readonly error: unknown
}

const describeRemedy = ({ error }: Refusal) =>
  awsCode(error) === DENIED
    ? `The role may not change that. Run setup and deploy the stack again, or give the role policies/protect.json. Then run ${thisStep()} again.`
    : `EC2 refused: ${firstLineOf(error)}`

/** Changes one machine at a time, as EC2 has no call for several. @returns the machines that EC2 has refused */
async function changeEach<Node extends ClusterNode>(
  context: Ec2Context,
  nodes: readonly Node[],
  change: (node: Node) => Promise<void>,
): Promise<Refusal<Node> | undefined> {
  const refused: Node[] = []
  let firstError: unknown
  for (const [at, node] of nodes.entries()) {
    context.signal.throwIfAborted()
    try {
      await retryUntilVisible(context, node.name, () => change(node))
    } catch (error) {
      if (!REFUSALS.includes(awsCode(error))) throw error
      if (awsCode(error) === DENIED) return { nodes: [...refused, ...nodes.slice(at)], error }
      refused.push(node)
      firstError ??= error
    }
  }
  return refused.length ? { nodes: refused, error: firstError } : undefined
}
