import { hybridNodes } from '../../actions/teardown/access.ts'
import { type Found, findAll, tagFound } from '../../actions/teardown/find-resources.ts'
import { tryFindHold } from '../../actions/teardown/holds.ts'
import type { ClusterRef, Context, ResolvedContext } from '../../context/context.ts'
import { permitExpiry, type Reason } from '../../context/destroy.ts'
import { readExpiry, readOwnership } from '../../context/ownership.ts'
import { askServers } from '../../context/running-versions.ts'
import { findStaleTimer } from '../../decisions/state/applied.ts'
import { type ClusterView, viewOf, withHold } from '../../decisions/state/cluster-view.ts'
import { expiryMargin, NEVER, workingExpiry } from '../../decisions/state/expiry.ts'
import { allNodes, type ClusterNode, idsOf } from '../../decisions/state/nodes.ts'
import { type Tags, timeTag } from '../../decisions/state/tags.ts'
import { tagHybridNode } from '../../platform/aws/hybrid-nodes.ts'
import { onlineInstances } from '../../platform/aws/managed-nodes.ts'
import { skipOutages } from '../../platform/aws/skip-outages.ts'
import { sourceOf } from '../../platform/machines/find-machines.ts'
import { findApplied } from '../../platform/nodes/find-applied.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { describeError, firstLineOf, messageOf, UserError } from '../../runtime/errors.ts'
import { settingOf, step, thisStep } from '../../runtime/next-step.ts'
import type { SettingChanges } from '../../settings/resolve/resolve.ts'

/** What a run asks of the expiry. An empty one only keeps the cluster from expiring during the run. */
interface ExpiryOrder {
  /** In milliseconds since the epoch. */
  readonly expiresAt?: number | undefined
  /** The input that asks for it. */
  readonly by?: string | undefined
}

const orderIn = ({ expiresAt, chosen }: SettingChanges): ExpiryOrder => ({
  expiresAt,
  by: ['ttl', 'protect'].find((name) => name in chosen),
})

/**
 * Gives the cluster the expiry that the run asks for, or a later one if it would expire during the run.
 * @param report receives what could not be moved
 * @param view what the run saw at its start. Later, the resources that it reads anyway are enough
 * @param staleTimer the time of a server's timer that differs from the tags
 * @returns the expiry, in milliseconds since the epoch
 */
async function ensureExpiry(
  context: Context,
  { expiresAt, by }: ExpiryOrder,
  {
    report = context.log.warning,
    view,
    staleTimer,
  }: {
    report?: (faults: string) => void
    view?: ClusterView | undefined
    staleTimer?: number | undefined
  } = {},
): Promise<number> {
  const { aws, clock, log, spec } = context
  const { latest, isUniform } = await readExpiry(context, await context.nodes(), view)
  const from = latest ?? (await readOwnership(context, { expiresAt, view })).expiresAt
  const requested = expiresAt ?? from
  const to = workingExpiry({ current: from, now: clock.now(), ttl: spec.ttl }, requested)
  if (to === from && isUniform && !staleTimer) return to
  const found = await findAll(aws, { cluster: spec.clusterName })
  if (found.every(({ resources }) => !resources.length)) return to
  if (to !== requested)
    log.warning(
      `${spec.clusterName} would have expired during this run, so its expiry was extended to ${timeTag(to)}. To keep it for a day from now, run ${step('cluster', { ttl: '1d' })}`,
    )
  const faults = await keepUntil(context, {
    found,
    from,
    to,
    staleTimer,
    reason: by ? { because: 'named', by } : undefined,
  })
  if (faults.length) report(faults.join('\n'))
  return to
}

/** Sets the expiry again once all machines answer: stopped or new ones may have another. @throws UserError unless all have the new expiry */
export async function confirmExpiry(context: ResolvedContext): Promise<number> {
  const { changes } = context
  const report = (faults: string) => {
    throw new UserError(faults, { code: 'expiry-not-moved', hint: `Run ${thisStep()} again.` })
  }
  // No server could be asked at the start of the run.
  if ((changes.progress === 'started' || changes.mayHaveRun) && !changes.applied.length) {
    const nodes = await context.nodes()
    const view = { ...changes.view, expiresAt: (await readExpiry(context, nodes)).latest ?? Number.NaN }
    return ensureExpiry(context, orderIn(changes), {
      report,
      staleTimer: findStaleTimer(view, await askServers(context, nodes, findApplied())),
    })
  }
  return ensureExpiry(context, orderIn(changes), { report })
}

/** Gives the cluster the expiry that the run asks for, and keeps it from expiring during `work`. */
export async function withRequestedExpiry(
  context: ResolvedContext,
  work: () => Promise<void>,
): Promise<void> {
  const { changes, clock, log, spec } = context
  const { expiresAt: requested, formerExpiry, nodes, view } = changes
  const order = orderIn(changes)
  const staleTimer = await checkTimers(context)
  const hasNothingYet = !view.exists && !allNodes(nodes).length
  const expiresAt =
    hasNothingYet && requested
      ? workingExpiry({ current: requested, now: clock.now(), ttl: spec.ttl }, requested)
      : await ensureExpiry(context, order, { view, staleTimer })
  // Only a step with the input `ttl` has these.
  if ((requested ?? formerExpiry) === NEVER && changes.chosen['ttl'])
    log.warning(
      `ttl has no effect, because ${spec.clusterName} is protected and never expires. To let it expire, set ${settingOf('protect', false)} too`,
    )
  await extendDuring(work, context, { order, expiresAt })
}

/** Keeps the cluster from expiring during `work`. */
export async function withExpiryExtended(context: Context, work: () => Promise<void>): Promise<void> {
  await extendDuring(work, context, { order: {}, expiresAt: await ensureExpiry(context, {}) })
}

async function extendDuring(
  work: () => Promise<void>,
  context: Context,
  { order, expiresAt }: { order: ExpiryOrder; expiresAt: number },
): Promise<void> {
  const { clock, log, spec } = context
  const over = new AbortController()
  const signal = anySignal(context.signal, over.signal)
  const margin = expiryMargin(spec.ttl) * 1000
  const sleepUntilNextCheck = () =>
    clock.sleep(margin / 3, signal).then(
      () => !signal.aborted,
      () => false,
    )
  const watch = async () => {
    while (await sleepUntilNextCheck())
      if (expiresAt - clock.now() < margin)
        expiresAt = await ensureExpiry({ ...context, signal }, order).catch((error: unknown) => {
          if (!signal.aborted) log.warning(`the expiry could not be changed: ${firstLineOf(error)}`)
          return expiresAt
        })
  }
  const watching = watch()
  try {
    await work()
  } finally {
    over.abort()
    await watching
  }
}

/** The time of a timer that disagrees with the tags. Undefined during an outage, which may hide the hold that explains it. */
async function checkTimers(context: ResolvedContext): Promise<number | undefined> {
  const { aws, changes, log } = context
  if (!changes.applied.length) return undefined
  const view = await withAllHolds({ ...context, aws: skipOutages(aws, ['elb', 'iam']) }, changes.view)
  if (!aws.policy.outages.hasSkipped()) return findStaleTimer(view, changes.applied)
  log.warning('could not check whether the shutdown timers of the machines match the expiry')
  return undefined
}

const withAllHolds = async (context: Context<ClusterRef>, view: ClusterView) =>
  withHold(view, await tryFindHold({ ...context, cluster: view.name }))

interface ExpiryMove {
  readonly found: readonly Found[]
  /** Milliseconds since the epoch. */
  readonly from: number
  readonly to: number
  readonly staleTimer?: number | undefined
  readonly reason?: Reason | undefined
  readonly tags?: Tags
}

/**
 * Moves the expiry in the machines' own shutdown timers, and in the tags for sweeps. Wherever this is interrupted, the tags show the next run that
 * it is unfinished: a machine gets its tag only after its timer.
 * @returns what could not be moved
 */
export async function keepUntil(
  context: Context<ClusterRef>,
  { found, reason, tags, staleTimer, ...move }: ExpiryMove,
): Promise<string[]> {
  const permit = permitExpiry(move, reason)
  const faults = new Set<string>()
  const noteFault = (error: unknown) =>
    faults.add(`some resources could not be tagged: ${describeError(error)}`)
  const tag = (isTagged: (id: string) => boolean, values: Tags) =>
    tagFound(
      context.aws,
      found.map(({ kind, resources }) => ({ kind, resources: resources.filter(({ id }) => isTagged(id)) })),
      values,
    ).catch(noteFault)
  const tagAllBut = (ids: readonly string[]) => tag((id) => !ids.includes(id), { ...tags, ...permit.tags })
  const { disagreement, earliestExpiry, heldUntil } = await withAllHolds(
    context,
    viewOf(context.spec.clusterName, found),
  )
  // Somebody may have edited the tags, and then a machine's tag says nothing about its timer.
  const suspected = staleTimer ?? (disagreement ? earliestExpiry : undefined)
  const due = allNodes(await context.nodes()).filter(
    (node) => sourceOf(node).hasTimers && (node.expiresAt !== move.to || suspected),
  )
  // A sweep's role may not tag the user's own machines, so their kind takes no tags.
  for (const { id } of found.find(({ kind }) => kind === hybridNodes)?.resources ?? [])
    await tagHybridNode(context.aws.ssm, id, permit.tags).catch(noteFault)
  if (move.to < move.from) await tagAllBut(idsOf(due))
  // A tag set by hand may hold the cluster for longer.
  const missed = await moveTimers(context, due, permit.script(heldUntil))
  await tagAllBut(idsOf(missed))
  // A missed machine whose tag already has the new expiry would look as if its timer had moved. It gets an
  // earlier tag, so that `list` warns and the run that starts it moves its timer. That run would refuse a
  // machine whose timer doesn't wait after a boot, so such a one is only tagged if a timer is known to be stale.
  const hidden = idsOf(missed.filter((node) => node.expiresAt === move.to && (node.timerWaits || staleTimer)))
  if (suspected && suspected < move.to && hidden.length)
    await tag((id) => hidden.includes(id), permitExpiry({ from: suspected, to: suspected }).tags)
  return [...faults, ...describeMissed(missed)]
}

/** Moves the shutdown timers. Never throws. @returns the machines that could not be reached */
export async function moveTimers(
  { aws, log, runner }: Pick<Context, 'aws' | 'log' | 'runner'>,
  nodes: readonly ClusterNode[],
  script: Script<unknown>,
): Promise<ClusterNode[]> {
  try {
    const running = nodes.filter(({ state }) => state === 'running')
    const online = running.length ? await onlineInstances(aws.ssm, idsOf(running)) : undefined
    const reachable = running.filter(({ instanceId }) => online?.has(instanceId))
    const outcomes = reachable.length ? await runner.run(script, reachable) : []
    return nodes.filter((node) => !outcomes[reachable.indexOf(node)]?.ok)
  } catch (error) {
    log.warning(`the machines’ shutdown timers could not be changed: ${messageOf(error)}`)
    return [...nodes]
  }
}

/** A message about the running machines that were missed. A stopped one's timer is moved by the run that starts it. */
export function describeMissed(missed: readonly ClusterNode[]): string[] {
  const silent = missed.filter(({ state }) => state === 'running').map(({ name }) => name)
  return silent.length
    ? [`${silent.join(', ')} did not respond, and will shut down at the previous expiry`]
    : []
}
