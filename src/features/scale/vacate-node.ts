import type { Context } from '../../context/context.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { UserError } from '../../runtime/errors.ts'
import { firstLines } from '../../runtime/name-ranges.ts'
import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { shellWord } from '../../runtime/quote.ts'
import { drainNode } from '../drain/drain-node.ts'
import { volumeName, volumesOn } from '../drain/local-volumes.ts'
import { findObstacles } from '../drain/obstacles.ts'
import { awaitWorkloads, readPlacement } from '../drain/read-placement.ts'
import { readyWorkloads } from '../drain/ready-workloads.ts'
import { isRisky, type Risk, removalRisks, volumeRisks } from './removal-risks.ts'

/** What the user has allowed for the removal of nodes. */
export interface RemovalTerms {
  readonly drainSeconds: number
  readonly confirmed: readonly Risk[]
}

const listRisks = (risks: readonly Risk[]): string => firstLines(risks.map(({ text }) => text)).join('\n  ')

/** The refusal of a run without `confirm`. @param change what has these risks */
export const unconfirmed = (
  change: string,
  risks: readonly Risk[],
  cluster: string,
  outcome = 'nothing was changed',
): UserError =>
  new UserError(`${outcome}: ${change} requires confirmation:\n  ${listRisks(risks)}`, {
    code: 'confirmation-required',
    hint: `${[...new Set(risks.map(({ remedy }) => remedy))].join(' ')} To continue anyway, run ${thisStep()} again with ${settingOf('confirm', cluster)}.`,
  })

/** @throws UserError if there is a risk that the plan did not name */
export function assertConfirmed(risks: readonly Risk[], { confirmed }: RemovalTerms): void {
  const added = risks.filter(({ subject }) => !confirmed.some((one) => one.subject === subject))
  if (added.length)
    throw new UserError(
      `the cluster has changed since the plan, so no more nodes are removed:\n  ${listRisks(added)}`,
      { code: 'plan-outdated', hint: `Run ${thisStep()} again to make a new plan.` },
    )
}

/**
 * Moves the pods off a node that is to be removed, and waits until their workloads are ready again. The node can still stay after that.
 * @param isUp whether its pods can end in order
 * @returns the names of the volumes that are on its disk
 * @throws UserError if pods don't leave or don't start again, or the removal would do harm that the user has not confirmed
 */
export async function vacateNode(
  context: Context,
  node: ClusterNode,
  { readyServer, isUp, ...terms }: RemovalTerms & { readyServer: ClusterNode; isUp: boolean },
): Promise<string[]> {
  const { name } = node
  const before = await readPlacement(context, readyServer)
  const drain = (keepsOne: boolean) =>
    isUp && drainNode(context, node, { readyServer, keepsOne, withinSeconds: terms.drainSeconds })
  // An earlier run has already checked the risks, and the node can't stay any more.
  if (node.leaving) {
    await drain(false)
    return volumesOn(before, name).map(volumeName)
  }
  assertConfirmed(removalRisks(before, [name]), terms)
  const obstacles = findObstacles(before, [name])
  const isDrained = await drain(!obstacles.some(isRisky))
  const expected = readyWorkloads(
    before,
    obstacles.flatMap(({ pods }) => pods),
  )
  const advice = `${name} is cordoned, but not removed. To use it again: kubectl uncordon ${shellWord(name)}.`
  const after = isDrained
    ? await awaitWorkloads(context, expected, { readyServer, after: `the drain of ${name}`, advice })
    : before
  // A claim may have been bound just before the cordon.
  assertConfirmed(volumeRisks(after, [name]), terms)
  return volumesOn(after, name).map(volumeName)
}
