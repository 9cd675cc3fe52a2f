import { leaderOf } from '../../actions/verify-ha/checks/etcd.ts'
import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { fail, skip, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import type { ClusterNode, ClusterNodes } from '../../decisions/state/nodes.ts'
import { quorumOf } from '../../decisions/state/quorum.ts'
import { isAwsTrouble, isUnauthorized } from '../../platform/aws/aws-trouble.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { allOf } from '../../runtime/all-of.ts'
import { describeError, throwAll } from '../../runtime/errors.ts'
import { nodesAre } from '../../runtime/events.ts'
import { evaluateLoss, type MachineLoss } from './evaluate-loss.ts'
import { findLeader, moveLeader } from './find-leader.ts'
import { runSafely } from './run-safely.ts'
import {
  countHealthy,
  restorePower,
  waitForBalancer,
  waitForNewLeader,
  waitForPowerOff,
  waitForRecovery,
  waitForRemoval,
  waitForWrites,
} from './wait-for-recovery.ts'
import type { Writing } from './while-writing.ts'

/** The machines to power off. */
export interface DrillTarget {
  /** For the report: the name of the machine or zone. */
  readonly name: string
  /** For the log: what the target is, such as `the etcd leader`. */
  readonly what: string
  readonly machines: readonly ClusterNode[]
  /** The server that must lead etcd beforehand, so that the drill is still the one that it claims to be. */
  readonly leader?: ClusterNode
}

interface MachineDrillSetup {
  readonly target: DrillTarget
  /** The servers that stay. The first one writes to the API. */
  readonly survivors: readonly ClusterNode[]
}

/**
 * Cuts the power of some machines, measures what users of the API notice, and starts the machines again. Refuses if the servers that
 * stay would not have a majority.
 * @param choose a pure function that picks the machines, or says why it can't
 */
export async function loseMachines(
  context: CheckContext,
  longestWriteGap: number,
  choose: (nodes: ClusterNodes, leader: ClusterNode) => DrillTarget | Verdict,
): Promise<Verdict> {
  const nodes = await context.nodes()
  const { servers } = nodes
  const noPower = skipIfNoPowerControl(context, servers)
  if (noPower) return noPower
  const leader = await findLeader(context, servers)
  if ('status' in leader) return leader
  const target = choose(nodes, leader)
  if ('status' in target) return target
  const survivors = servers.filter((server) => !target.machines.includes(server))
  const [writer] = survivors
  const { needed } = quorumOf(servers.length)
  if (!writer || survivors.length < needed)
    return fail(
      'quorum-at-risk',
      `not started: without ${target.name} only ${survivors.length} of ${servers.length} servers are left, and etcd needs ${needed}`,
      'Spread the servers over more zones.',
    )
  const { leader: wanted = leader } = target
  await moveLeader(context, leader, wanted)
  const loss: MachineLoss = { victim: target.name, voters: servers.length, oldLeader: wanted.name }
  return await runSafely(context, writer, {
    victims: target.machines,
    measure: (writing) => lose(context, { target, survivors }, writing, loss),
    judge: (error) => evaluateLoss(error ? { ...loss, error } : loss, longestWriteGap),
  })
}

/** Fills in `loss` step by step, so that a timeout keeps what was measured until then. */
async function lose(
  context: CheckContext,
  setup: MachineDrillSetup,
  writing: Writing,
  loss: MachineLoss,
): Promise<void> {
  const { target, survivors } = setup
  await whilePoweredOff(context, target, writing, () => watch(context, setup, writing, loss))
  loss.restoredSeconds = await waitForRecovery(context, { machines: target.machines, survivors })
  writing.note(
    `the cluster has recovered, ${loss.restoredSeconds.toFixed(1)} s later`,
    nodesAre('joined', target.machines),
  )
  // Read again, because the return of a member must not interrupt writes either.
  loss.writes = await writing.read()
}

/** Skips the drill if this action can't cut the power of one of these machines. */
export const skipIfNoPowerControl = (
  context: CheckContext,
  nodes: readonly ClusterNode[],
): Verdict | undefined =>
  nodes.every((node) => context.canCutPower(node))
    ? undefined
    : skip('rke2-action can’t power off your own machines')

/** Cuts the power, and restores it whatever happens: also after an error or a cancelled run. @param isLoss see `whileAway` */
export async function whilePoweredOff(
  context: CheckContext,
  { name, what, machines }: DrillTarget,
  { note, whileAway }: Writing,
  watch: () => Promise<void>,
  isLoss = true,
): Promise<void> {
  note(`powering off ${name}, ${what}`, nodesAre('powered-off', machines))
  const untouched = new Set<ClusterNode>()
  const cutPower = (machine: ClusterNode) =>
    context.cutPower(machine.instanceId).catch((error: unknown) => {
      if (isUnauthorized(error)) untouched.add(machine)
      throw error
    })
  const cutAndWatch = async () => {
    // With Promise.all, an error could start one machine again before all others are off.
    await allOf(machines.map(cutPower))
    await watch()
  }
  const failures: unknown[] = []
  await whileAway(machines, cutAndWatch, isLoss).catch((error: unknown) => failures.push(error))
  // A machine that was not stopped may have the drill's tag.
  await restorePower(context, [...untouched]).catch(() => undefined)
  try {
    await restorePower(
      context,
      machines.filter((machine) => !untouched.has(machine)),
    )
  } catch (error) {
    // A cancelled run reports only its cancellation.
    if (context.signal.aborted) context.log.warning(describeError(error))
    throwAll([error, ...failures.filter((failure) => !isAwsTrouble(failure))])
  }
  if (untouched.size < machines.length) note(`starting ${name} again`, nodesAre('joining', machines))
  throwAll(failures)
}

async function watch(
  context: CheckContext,
  { target: { name, machines }, survivors }: MachineDrillSetup,
  { read, note }: Writing,
  loss: MachineLoss,
): Promise<void> {
  context.log.info(`${name} is being stopped; watching the writes`)
  let isOver = false
  const [removedSeconds] = await runTogether(context, [
    (own) => waitForRemoval(own, machines, () => isOver),
    (own) =>
      watchServers(own).finally(() => {
        isOver = true
      }),
  ])
  loss.removedSeconds = removedSeconds

  async function watchServers(own: CheckContext) {
    await waitForPowerOff(own, machines)
    // Writes first: without a leader, other requests to etcd hang until they time out.
    loss.writes = await waitForWrites(own, read)
    note('writes are accepted')
    const results = await waitForNewLeader(own, survivors, loss.voters)
    loss.healthy = countHealthy(results)
    loss.newLeader = leaderOf(results)?.name ?? ''
    loss.balancerSeconds = await waitForBalancer(own)
  }
}
