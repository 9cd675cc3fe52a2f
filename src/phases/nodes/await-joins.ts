import type { Context, ResolvedContext } from '../../context/context.ts'
import { awaitWithinTimeout } from '../../context/retry-until-visible.ts'
import { watchCrashes } from '../../decisions/failures/crash-loop.ts'
import { MIN_EXITS, watchObstacles } from '../../decisions/failures/join-obstacles.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { BATCH } from '../../platform/nodes/node-runner.ts'
import { redactSecrets } from '../../platform/nodes/redact-secrets.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import { compact } from '../../runtime/compact.ts'
import { groupBy } from '../../runtime/group-by.ts'
import { listNodes, shorten } from '../../runtime/name-ranges.ts'
import { inspectJoins, type Look, type Unjoined } from './inspect-joins.ts'
import { diagnose, type JoinDiagnosis, joinFailure, withCrash } from './join-failure.ts'
import { secondsToProbe } from './probe-pace.ts'

/** How to wait for the nodes of one role. */
export interface Joining {
  /** For the log, as a noun phrase. */
  readonly what: string
  /** What a node has failed to do at the timeout, such as `did not register`. */
  readonly late: string
  /** Waits on the nodes for at most these seconds. @returns those that have not joined */
  probe(context: Context, nodes: readonly ClusterNode[], withinSeconds: number): Promise<Unjoined[]>
}

/** Most joins in the simulation or after a restart finish sooner, and so are never inspected. */
const FIRST_LOOK_MS = 10_000
const LOOK_EVERY_MS = 4000
/** Most starts log some error without a known cause, so the progress line only quotes one that lasts. */
const QUOTE_AFTER_SECONDS = 90

/**
 * Waits until nodes of one role have joined. Meanwhile it inspects the slow ones for obstacles, without delaying the others.
 * @throws UserError with the cause and its evidence, or AggregateError for several causes: as soon as one is certain, else at the deadline
 */
export async function awaitJoins(
  context: ResolvedContext,
  nodes: readonly ClusterNode[],
  { what, late, probe }: Joining,
): Promise<void> {
  const { clock, spec } = context
  const judge = createJudge(context)
  let missing: readonly Judged[] = nodes.map((node) => judge({ ...UNSEEN, node }, undefined))
  let hasAnswers = false
  let look: Look | undefined
  let nextLookAt = clock.now() + FIRST_LOOK_MS
  const nodesOf = (some: readonly Unjoined[]) => some.map(({ node }) => node)

  async function round(secondsLeft: number, timed: ResolvedContext) {
    const done = new AbortController()
    const isDue = clock.now() >= nextLookAt
    const looking = isDue && inspectJoins(timed, nodesOf(missing), anySignal(context.signal, done.signal))
    try {
      const troubles = missing.filter(({ isSuspicious }) => isSuspicious)
      const unjoined = await probe(timed, nodesOf(missing), secondsToProbe(secondsLeft, troubles))
      if (!unjoined.length) return { done: undefined }
      const isFirstCrash = !look && unjoined.some(({ restarts }) => restarts >= MIN_EXITS)
      const fresh = await (looking || (isFirstCrash && inspectJoins(timed, nodesOf(unjoined))))
      if (fresh) {
        look = fresh
        nextLookAt = fresh.from + LOOK_EVERY_MS
      }
      missing = unjoined.map((status) => judge(status, look))
      hasAnswers = true
    } finally {
      done.abort()
      await looking
    }
    if (missing.some(({ isCertain }) => isCertain)) throw failure(certainOf(missing), 'can’t join')
    return { notYet: describeProgress(missing, nodes.length) }
  }

  function failure(failed: readonly JoinDiagnosis[], how: string): Error {
    const isMissing = (name: string) => missing.some(({ node }) => node.name === name)
    const othersRun = compact([
      look?.servers.some(({ works }) => works) && 'server',
      look?.agents.some((name) => !isMissing(name)) && 'agent',
    ])
    return joinFailure(context, failed, {
      what: how,
      othersRun,
      unasked: nodesOf(missing.slice(BATCH).filter((one) => !failed.includes(one))),
    })
  }

  const timeoutError = (lacks: string) =>
    failure(
      hasAnswers ? missing : missing.map((one) => ({ ...one, lacks })),
      `${late} within ${spec.timeout} s`,
    )
  await awaitWithinTimeout(context, { what, probe: round, timeoutError })
}

const UNSEEN = { lacks: '', restarts: 0, wasMember: false, crash: '', crashes: [], tail: '' }

interface Judged extends JoinDiagnosis {
  /** Whether waiting is pointless. */
  readonly isCertain: boolean
  /** Whether waiting may soon be pointless, so that the next probe should be short. */
  readonly isSuspicious: boolean
  /** For a line of progress; empty during a normal start. */
  readonly reason: string
}

/** A function that judges a node. It remembers earlier crashes and obstacles, so each wait needs its own. */
function createJudge(context: Context): (unjoined: Unjoined, look: Look | undefined) => Judged {
  const [findCertain, secondsSeen] = [watchCrashes(), watchObstacles()]
  return (unjoined, look) => {
    const { node, crashes, crash, restarts } = unjoined
    const [crashed] = findCertain(crashes.map((one) => ({ ...one, id: `${node.name} ${one.id}` })))
    const found = diagnose(context, unjoined, look)
    const diagnosis = crashed ? withCrash(found, crashed) : found
    const { cause, evidence, patience } = diagnosis.obstacle
    const isInspected = look?.inspections.has(node.name)
    const seconds = look && isInspected ? secondsSeen(node.name, found.obstacle, look) : 0
    // If only other nodes were inspected, the verdict waits for this one's turn.
    const isDecided = isInspected || look?.inspections.size === 0 || Boolean(crashed)
    return {
      ...diagnosis,
      isCertain: isDecided && seconds >= patience,
      isSuspicious:
        crashes.length > 0 || restarts > 0 || (Number.isFinite(patience) && patience - seconds < 60),
      reason: (isInspected && cause) || crash || (seconds >= QUOTE_AFTER_SECONDS && evidence[0]) || '',
    }
  }
}

/** The nodes that are certain to fail, and those that so far show the same cause as one of them. */
function certainOf(missing: readonly Judged[]): Judged[] {
  const causes = new Set(missing.flatMap(({ isCertain, obstacle }) => (isCertain && obstacle.cause) || []))
  return missing.filter(({ isCertain, obstacle }) => isCertain || causes.has(obstacle.cause))
}

/** The missing nodes by state. If all awaited servers are in one state it omits their names, which the wait's title has. */
function describeProgress(missing: readonly Judged[], awaited: number): string {
  const groups = groupBy(missing, ({ lacks, reason }) => compact([lacks, redactSecrets(reason)]).join(': '))
  const areAlike = groups.size === 1 && missing.length === awaited && missing[0]?.lacks
  return shorten(
    [...groups].map(([state, group]) =>
      compact([!areAlike && listNodes(group.map(({ node }) => node)), state]).join(': '),
    ),
  )
}
