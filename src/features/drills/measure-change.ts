import { checkContextOf } from '../../actions/verify-ha/checks/probes/check-context-of.ts'
import { fail, pass, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { reportOf } from '../../actions/verify-ha/findings.ts'
import { publishFiles, type ReportOutput, type ReportPaths } from '../../actions/verify-ha/publish-report.ts'
import type { Finding, Report } from '../../actions/verify-ha/report/report.ts'
import type { ResolvedContext } from '../../context/context.ts'
import { type Phases, runPhases } from '../../context/phase.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { compareVersions } from '../../decisions/values/compare-versions.ts'
import type { Change } from '../../operations/operation.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import type { NodeState, RunEvent } from '../../runtime/events.ts'
import type { Log } from '../../runtime/log.ts'
import { formatNames } from '../../runtime/name-ranges.ts'
import { type ChangeLimitInputs, limitsOfChange } from './change-limits.ts'
import { describeWrites, evaluateTraffic } from './evaluate-traffic.ts'
import { failIfAwsTrouble } from './not-verified.ts'
import { measuredFinding } from './run-drills.ts'
import { type TrafficInputs, trafficOptions } from './traffic-inputs.ts'
import { type Timeline, whileWriting } from './while-writing.ts'

interface Versions {
  /** The version on each node before the upgrade. */
  readonly running: readonly { readonly version: string }[]
  readonly to: string
  /** How many nodes are to be restarted. */
  readonly restarts: number
}

export interface MeasuredChange {
  /** The name of its finding, such as `upgrade`. */
  readonly name: string
  readonly phases: Phases
  /** A healthy server that stays. */
  readonly writer: ClusterNode
  readonly leaving?: readonly ClusterNode[]
  readonly inputs: TrafficInputs & ChangeLimitInputs & ReportPaths
  readonly restartsServer?: boolean
  /** Only an upgrade has versions. */
  readonly versions?: Versions
  /** Where the report goes if the change fails. */
  readonly paths: ReportPaths
}

export const measuredChange = (change: MeasuredChange) =>
  ({
    ...change,
    run: (context, io) =>
      measureChange(context, change, io, (measured) => runPhases(change.phases, measured)),
  }) satisfies Change

/**
 * Measures what users of the API and of the application notice while `work` changes the cluster. No other run starts a drill meanwhile.
 * @returns a report with that one finding
 * @throws what `work` throws, after it has written the report until then
 */
async function measureChange(
  context: ResolvedContext,
  { name, writer, leaving = [], inputs, paths, versions, restartsServer = false }: MeasuredChange,
  io: ActionIo<ReportOutput>,
  work: (context: ResolvedContext) => Promise<void>,
): Promise<Report> {
  const options = trafficOptions(inputs, io)
  const checks = { ...checkContextOf(context), probe: options.probe }
  const before = await context.nodes()
  const staying = before.servers.filter((one) => !leaving.some((node) => node.name === one.name))
  const found = await checks.balancer()
  const balancer = found ?? { dnsName: '', addresses: staying.map((one) => one.privateIp) }
  const limits = {
    ...options.limits,
    ...limitsOfChange(inputs, { servers: staying.length, hasBalancer: found !== undefined, restartsServer }),
  }
  const measured = options.probe ? 'the API and the application' : 'the API'
  const claim = `No accepted write is lost, and ${measured} ${options.probe ? 'stay' : 'stays'} within the limits.`
  const timeline: Timeline = { events: [] }
  const nodeEvents: NodeEvent[] = []
  const startedAt = context.clock.now()

  async function report(result: Verdict, isComplete: boolean): Promise<Report> {
    const marked = { ...result, ...timeline, events: marksOf(nodeEvents, versions ? 'restart' : 'join') }
    const verdict = timeline.traffic ? evaluateTraffic(marked, timeline.traffic, limits) : marked
    const finding = await measuredFinding(checks, { name, claim, verdict, startedAt }, options)
    const detail = [finding.detail, timeline.traffic && describeWrites(timeline.traffic)]
      .filter(Boolean)
      .join('; ')
    // An error here would replace the result, or the error that says where the change has stopped.
    const nodes = await context.nodes().catch(() => before)
    return {
      ...reportOf(checks, nodes, [{ ...finding, detail, change: true }], startedAt),
      ...(versions && { upgrade: upgradeOf(versions, isComplete ? undefined : nodeEvents) }),
    }
  }

  function recordWork(): Promise<void> {
    const since = context.clock.now()
    const record = (event: RunEvent) => {
      if (event.type === 'nodes') nodeEvents.push({ ...event, after: (context.clock.now() - since) / 1000 })
    }
    return work({ ...context, log: withListener(context.log, record) })
  }

  try {
    const writing = { balancer, timeline, victims: leaving, servers: staying, change: name }
    await whileWriting(checks, writer, writing, recordWork)
  } catch (error) {
    if (!timeline.traffic?.logs.length) throw error
    const stopped =
      failIfAwsTrouble(error) ??
      fail('change-stopped', `stopped: ${firstLineOf(error)}`, 'The error message says how to continue.')
    await publishFiles(await report(stopped, false), io, paths)
    throw error
  }
  return report(pass(`no accepted write was lost, and ${measured} stayed within the limits`), true)
}

/** @param untilStop what happened, if the upgrade has stopped */
function upgradeOf(
  { running, to, restarts }: Versions,
  untilStop: readonly NodeEvent[] | undefined,
): NonNullable<Report['upgrade']> {
  const [from = to] = running.map(({ version }) => version).toSorted(compareVersions)
  const back = new Set(untilStop?.flatMap(({ state, nodes }) => (state === 'joined' ? nodes : [])))
  // New settings may concern only the servers, whereas every node gets a version.
  const nodes = from === to ? restarts : running.length
  return { from, to, nodes, done: nodes - (untilStop ? restarts - back.size : 0) }
}

/** A log that also passes each event to `listen`, in all its scopes. */
const withListener = (log: Log, listen: (event: RunEvent) => void): Log => ({
  ...log,
  info(message, event) {
    log.info(message, event)
    if (event) listen(event)
  },
  scoped: (name) => withListener(log.scoped(name), listen),
})

/** Nodes that reached a state, `after` so many seconds. */
interface NodeEvent {
  readonly after: number
  readonly state: NodeState
  readonly nodes: readonly string[]
}

const ENDS: Partial<Record<NodeState, NodeState>> = { joining: 'joined', deleting: 'deleted' }

/**
 * The marks in the chart of a change: one for each time that nodes restarted, joined or were terminated, until the last of them was done.
 * A mark that has not ended has no `seconds`.
 * @param start what to call a start of RKE2 on a node
 */
const marksOf = (events: readonly NodeEvent[], start: 'restart' | 'join'): NonNullable<Finding['events']> =>
  events.flatMap(({ after, state, nodes }, at) => {
    const end = ENDS[state]
    if (!end) return []
    const ends = nodes.map(
      (name) => events.slice(at).find((one) => one.state === end && one.nodes.includes(name))?.after,
    )
    const what = `${state === 'deleting' ? 'termination' : start} of ${formatNames(nodes)}`
    return ends.every((time) => time !== undefined)
      ? { after, what, seconds: Math.max(after, ...ends) - after }
      : { after, what }
  })
