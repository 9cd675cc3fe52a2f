import { type Found, findAll, isCharged, tagFound } from '../../actions/teardown/find-resources.ts'
import { securityGroups, vpcs } from '../../actions/teardown/network.ts'
import type { ClusterRef, Context } from '../../context/context.ts'
import type { Step } from '../../context/phase.ts'
import { asOfValue } from '../../decisions/state/as-of.ts'
import { viewOf } from '../../decisions/state/cluster-view.ts'
import { timeFrom } from '../../decisions/state/expiry.ts'
import { allNodes } from '../../decisions/state/nodes.ts'
import { latestTime, NOBODY, tagKeys, timeOfTag, timeTag } from '../../decisions/state/tags.ts'
import type { RunIdentity } from '../../platform/github/run-identity.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { describeError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { keepUntil } from './ensure-expiry.ts'
import { keepDisks } from './ensure-protection.ts'

/**
 * Keeps a cluster for at least `seconds` from now, also from this run's own teardown, and prints how to reach its
 * machines. Does nothing when there is no cluster.
 * @returns the cluster's new expiry, in milliseconds since the epoch
 */
export async function hold(context: Context<ClusterRef>, seconds: number): Promise<number | undefined> {
  const { aws, clock, log, run, spec } = context
  const found = await findAll(aws, { cluster: spec.clusterName })
  if (found.every(({ resources }) => !resources.length)) return undefined
  const wanted = timeFrom(clock.now(), seconds)
  const from = viewOf(context.spec.clusterName, found).expiresAt
  const until = latestTime(wanted, from)
  const costs = (await isCharged(aws, spec.clusterName, found)) ? ' and costs money until then' : ''
  log.notice(`${spec.clusterName} is kept until ${timeTag(until)}${costs}`)
  const tags = { [tagKeys.heldBy]: holdTag(run, wanted) }
  for (const fault of await keepUntil(context, { found, from, to: until, tags })) log.warning(fault)
  const nodes = allNodes(await context.nodes())
  const gap = await keepDisks(context, nodes, until)
  if (gap) log.warning(`${gap.missing}. ${gap.remedy}`)
  for (const node of nodes) {
    const command = sourceOf(node).shellCommand?.(node, aws.region)
    if (command) log.info(`${command}  # ${node.name}`, OUTCOME)
  }
  if (nodes.length)
    log.info(
      `rke2-action exec ${spec.clusterName} --aws-region ${aws.region} --as-of ${asOfValue(clock.now())} --on all -- journalctl -n 50`,
      OUTCOME,
    )
  return until
}

/** Until when hold-on-failure of this run keeps the resources, in milliseconds since the epoch; undefined when it doesn't. */
export function keptByRun(found: readonly Found[], run: RunIdentity, now: number): number | undefined {
  const until = found
    .flatMap(({ resources }) => resources.map(({ tags }) => holdOf(tags[tagKeys.heldBy], run)))
    .reduce(latestTime, Number.NaN)
  return until > now ? until : undefined
}

/** Ends the hold of a failed step when a later step of the same run succeeds. */
async function endHold(context: Context<ClusterRef>): Promise<void> {
  const { aws, clock, log, run, spec } = context
  const search = { cluster: spec.clusterName }
  // These are created first, so they show a hold on anything with few calls.
  const first = await findAll(aws, search, [vpcs, securityGroups])
  if (keptByRun(first, run, clock.now()) === undefined) return
  await tagFound(aws, await findAll(aws, search), { [tagKeys.heldBy]: NOBODY })
  log.info(
    `${spec.clusterName} is no longer held. hold-on-failure kept it after an earlier failure, and this run succeeded`,
  )
}

const SEPARATOR = ' until '

const holdTag = ({ id }: RunIdentity, until: number) => `${id}${SEPARATOR}${timeTag(until)}`

function holdOf(tag: string | undefined, { id }: RunIdentity): number {
  const [holder, until] = (tag ?? '').split(SEPARATOR)
  return holder === id ? timeOfTag(until) : Number.NaN
}

/**
 * The last steps of a run. After a failure that is no cancellation, the cluster is kept for debugging as long as `hold-on-failure`
 * says. After a success, the hold of an earlier step of this job ends.
 */
export function holdOnFailure(given: Context<Pick<ClusterSpec, 'clusterName' | 'holdOnFailure'>>): Step[] {
  const context = { ...given, log: given.log.scoped('hold') }
  const { spec, signal, log } = context
  const warn = (what: string) => (error: unknown) => log.warning(`${what}: ${describeError(error)}`)
  const keep = async () => {
    if (spec.holdOnFailure !== undefined && !signal.aborted)
      await hold(context, spec.holdOnFailure).catch(warn('the cluster could not be kept'))
  }
  return [
    { if: 'failure', run: keep },
    () => endHold(context).catch(warn('an earlier hold on the cluster could not be released')),
  ]
}
