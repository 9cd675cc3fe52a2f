import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import {
  answers,
  missingAnswers,
  queryAnyNode,
  queryNodes,
} from '../../actions/verify-ha/checks/probes/query-nodes.ts'
import type { Finding } from '../../actions/verify-ha/report/report.ts'
import {
  type Absence,
  curvesOf,
  parseRequestLog,
  type RequestLog,
  type Traffic,
} from '../../actions/verify-ha/report/traffic.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { isAwsTrouble, throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import { readFileParts } from '../../platform/nodes/file-parts.ts'
import type { Script } from '../../platform/nodes/node-runner.ts'
import { unpack } from '../../platform/nodes/node-text.ts'
import { describeError, firstLineOf, UserError } from '../../runtime/errors.ts'
import type { RunEvent } from '../../runtime/events.ts'
import { groupedEvidence } from '../../runtime/name-ranges.ts'
import { step } from '../../runtime/next-step.ts'
import { printableText } from '../../runtime/printable-text.ts'
import { processMark } from '../../runtime/process-mark.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { awaitOtherDrill } from './other-drill.ts'
import { chooseProbers, startProbes } from './probe-application.ts'
import { keepRequests, type RequestSource, requestLog, startWatch, stopRequests } from './probe-scripts.ts'
import { findStarting, waitForNotice, waitForPods, waitForService } from './watch-application.ts'
import {
  KEEP_SECONDS,
  readWrites,
  startWriter,
  stopWriter,
  type WriterOptions,
  type Writes,
} from './writer-scripts.ts'

// After this many writes, the writer has a steady pace.
const ENOUGH_WRITES = 10
/** After this time, the writer of a killed run has ended and its ConfigMap is stale. */
const OTHER_DRILL_SECONDS = 3 * KEEP_SECONDS

/** The requests of a drill over time, and what happened meanwhile. The report shows it. */
export interface Timeline {
  requests?: NonNullable<Finding['requests']>
  traffic?: Traffic
  readonly events: NonNullable<Finding['events']>
}

export interface Writing {
  /** Summarizes the requests since the writer had a steady pace. */
  read(): Promise<Writes>
  /** Adds an event to the timeline of the drill, and logs it. */
  note(what: string, event?: RunEvent): void
  /**
   * Records that these nodes are away while `work` runs.
   * @param isLoss whether a drill with `probe` then also waits until Kubernetes has noticed, and the application serves without them
   */
  whileAway<Result>(
    nodes: readonly ClusterNode[],
    work: () => Promise<Result>,
    isLoss?: boolean,
  ): Promise<Result>
}

interface WhileOptions extends Pick<WriterOptions, 'address' | 'balancer'> {
  /** Filled in meanwhile. */
  readonly timeline: Timeline
  /** Nodes that may be lost or cut off, so that they can't request the application. */
  readonly victims?: readonly ClusterNode[]
  /** Servers whose outages are measured. */
  readonly servers?: readonly ClusterNode[]
  /** The name of the change that is measured; undefined for a drill. */
  readonly change?: string
}

/** The nodes that send requests. */
interface Senders {
  readonly writer: ClusterNode
  /** They request the user's application. */
  readonly probers: readonly ClusterNode[]
  /** Servers that request their own API and etcd. Empty until they have started, and without those that have left the cluster at the end. */
  watched: readonly ClusterNode[]
}

/**
 * Writes to the API, reads from it, and requests the user's application, while `measure` runs. Meanwhile no other run can start a drill.
 * @param writer the server that sends the requests
 * @throws UserError if another run has a drill on this cluster, or the application does not answer at the start
 */
export async function whileWriting<Result>(
  context: CheckContext,
  writer: ClusterNode,
  { timeline, victims = [], servers = [], change, ...options }: WhileOptions,
  measure: (writing: Writing) => Promise<Result>,
): Promise<Result> {
  const run = String(context.clock.now())
  const holder = { by: context.runUrl, process: processMark(), change }
  await awaitOtherDrill(context)
  const probers = context.probe ? chooseProbers(await context.nodes(), writer, victims) : []
  const senders: Senders = { writer, probers, watched: [] }
  try {
    await startWrites(context, writer, { ...options, run, holder })
    // Only now: until here, the requests on these nodes may be those of a killed run.
    return await whileKeptAlive(context, senders, async () => {
      if (context.probe) await startProbes(context, context.probe, probers, !change)
      senders.watched = await watchServers(context, servers, change !== undefined)
      return recordTraffic(context, senders, timeline, measure)
    })
  } finally {
    // No drill has to follow a change, so the cluster is not reserved for one.
    await Promise.allSettled([
      stopWrites(context, writer, stopWriter(run, change ? 0 : KEEP_SECONDS)),
      queryNodes(context, stopRequests('probe'), probers),
      queryNodes(context, stopRequests('watch'), senders.watched),
    ])
  }
}

/** Writer and probes end if they hear nothing of this run for a while. A single failed command does no harm. */
async function whileKeptAlive<Result>(
  context: CheckContext,
  senders: Senders,
  work: () => Promise<Result>,
): Promise<Result> {
  const keep = () => {
    const all = [senders.writer, ...senders.probers, ...senders.watched]
    const distinct = [...new Map(all.map((node) => [node.name, node])).values()]
    return queryNodes(context, keepRequests(), distinct).catch(() => [])
  }
  const timer = setInterval(keep, (KEEP_SECONDS / 3) * 1000)
  try {
    return await work()
  } finally {
    clearInterval(timer)
  }
}

/** Runs `measure` once the writer has a steady pace. The requests since then go into the timeline, also if `measure` fails. */
async function recordTraffic<Result>(
  context: CheckContext,
  senders: Senders,
  timeline: Timeline,
  measure: (writing: Writing) => Promise<Result>,
): Promise<Result> {
  const { writer, probers } = senders
  const { now } = await awaitPace(context, writer)
  const since = context.clock.now()
  const findOutage = watchOutage(context)
  const writerTime = () => now + context.clock.now() - since
  let absence: Absence | undefined
  const read: Writing['read'] = () => queryAnyNode(context, readWrites(now), [writer])
  const note: Writing['note'] = (what, event) => {
    context.log.info(what, event)
    timeline.events.push({ after: (context.clock.now() - since) / 1000, what })
  }
  const whileAway: Writing['whileAway'] = async (away, work, isLoss = false) => {
    const [nodes, from] = [away.map(({ name }) => name), writerTime()]
    const result = await work()
    const isNoticed = isLoss && probers.length > 0
    let noticeMs = 0
    if (isNoticed) {
      await waitForNotice(context, writer, nodes)
      noticeMs = writerTime() - from
      note(`Kubernetes counts ${nodes.join(' and ')} as lost`)
      await waitForService(context, probers, from + (context.longestProbeGap ?? 0) - writerTime())
    }
    absence = { nodes, from, until: writerTime(), isNoticed, noticeMs }
    return result
  }
  try {
    const result = await measure({ read, note, whileAway })
    if (absence && probers.length) await waitForPods(context, writer)
    return result
  } finally {
    senders.watched = await stillInCluster(context, senders.watched)
    const [traffic, starting] = await Promise.all([
      readTraffic(context, senders, now),
      absence ? findStarting(context, writer) : [],
    ])
    const awsTrouble = traffic.awsTrouble ?? findOutage()
    timeline.traffic = { ...traffic, awsTrouble, absence: absence && { ...absence, starting } }
    timeline.requests = curvesOf(traffic, now)
  }
}

/** @returns a function that gives an error if the run has waited for AWS so long that the requests may have ended without it */
function watchOutage({ clock }: CheckContext): () => UserError | undefined {
  const before = clock.outageMs?.() ?? 0
  return () => {
    const seconds = ((clock.outageMs?.() ?? 0) - before) / 1000
    if (seconds < KEEP_SECONDS / 2) return undefined
    return new UserError(`the test requests ended while this run waited ${seconds.toFixed(0)} s for AWS`, {
      code: 'aws-outage',
      hint: `AWS was throttling this account, or had an outage. To check the cluster, run ${step('verify-ha')}.`,
    })
  }
}

const awaitPace = (context: CheckContext, writer: ClusterNode) =>
  waitFor({
    ...context,
    what: 'writes to the API',
    withinSeconds: 30,
    next: `Check the API server of ${writer.name}, and the load balancer.`,
    probe: async (): Promise<Probe<Writes>> => {
      const writes = await queryAnyNode(context, readWrites(0), [writer])
      if (writes.accepted >= ENOUGH_WRITES) return { done: writes }
      return { notYet: `${writes.accepted} so far, measuring starts at ${ENOUGH_WRITES}` }
    },
  })

/** Another drill may also be why the API does not answer at first. */
const startWrites = (context: CheckContext, writer: ClusterNode, options: WriterOptions) =>
  waitFor({
    ...context,
    what: 'the drill’s test writes to start',
    withinSeconds: OTHER_DRILL_SECONDS,
    next: 'Run one drill at a time.',
    probe: async (): Promise<Probe<true>> => {
      try {
        const { state } = await queryAnyNode(context, startWriter(options), [writer])
        return state === 'busy' ? { notYet: 'another drill is running on this cluster' } : { done: true }
      } catch (error) {
        throwIfAwsTrouble(error)
        return { notYet: firstLineOf(error) }
      }
    },
  })

async function stopWrites(context: CheckContext, writer: ClusterNode, stop: Script<unknown>): Promise<void> {
  try {
    await queryAnyNode(context, stop, [writer])
  } catch (error) {
    // A cancelled run sends no more commands, and reports the cancellation itself.
    if (context.signal.aborted) return context.log.info('the test writes will time out')
    context.log.warning(`the test writes could not be stopped, and will time out: ${describeError(error)}`)
  }
}

/**
 * Copies the logs of the writer, the probes and the watched servers. Never throws: a log that can't be read is a fault of the result.
 * @param since when the writer had a steady pace, by its clock, in ms since the epoch
 */
async function readTraffic(
  { runner }: Pick<CheckContext, 'runner'>,
  { writer, probers, watched }: Senders,
  since: number,
): Promise<Traffic> {
  let awsTrouble: unknown
  const read = async (source: RequestSource, node: ClusterNode, from = 0): Promise<RequestLog | string> => {
    const unread = (why: string) => `the request log of ${node.name} could not be read: ${why}`
    try {
      const [file] = await readFileParts((part, nodes) => runner.run(requestLog(source, part), nodes), [node])
      if (!file || file.fault) return unread(file?.fault ?? 'no answer')
      return parseRequestLog(node.name, printableText(unpack(file.packed, 64).toString()), from)
    } catch (error) {
      if (isAwsTrouble(error)) awsTrouble = error
      return unread(firstLineOf(error))
    }
  }
  const results = await Promise.all([
    read('drill', writer, since),
    ...probers.map((node) => read('probe', node)),
    ...watched.map((node) => read('watch', node)),
  ])
  return {
    logs: results.filter((result) => typeof result !== 'string'),
    faults: results.filter((result) => typeof result === 'string'),
    awsTrouble,
  }
}

/**
 * Lets each server request its own API and etcd all the time. Warns about a server that is already down, such as one that `scale` is
 * about to repair.
 * @returns the servers that are being watched
 */
async function watchServers(
  context: CheckContext,
  servers: readonly ClusterNode[],
  isChange: boolean,
): Promise<ClusterNode[]> {
  const results = await queryNodes(context, startWatch(isChange), servers)
  const missing = groupedEvidence(missingAnswers(results))
  if (missing.length)
    context.log.warning(`the outages of these servers are not measured: ${missing.join('; ')}`)
  return answers(results).map(({ node }) => node)
}

/** Leaves out servers that were removed meanwhile: `scale` chooses again once its new machines have joined. Never throws. */
async function stillInCluster(
  context: CheckContext,
  watched: readonly ClusterNode[],
): Promise<readonly ClusterNode[]> {
  if (!watched.length) return watched
  const { servers } = await context.nodes().catch(() => ({ servers: watched }))
  return watched.filter(({ instanceId }) => servers.some((one) => one.instanceId === instanceId))
}
