import { openContext } from '../../context/open-context.ts'
import { noteClusterFailure } from '../../platform/github/cluster-failure.ts'
import { collectPods, type PodReport } from '../../platform/nodes/collect-pods.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import type { Kit } from '../../runtime/define-action.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import { hasCause, logText, podHeadline, podLines, podSummary } from '../../verify/report/pod-report.ts'
import type { JobRecord } from './job-record.ts'

// Kept short, because the deletion of the cluster waits for this report.
const MAX_SECONDS = 45
// Five parts of Run Command's output, which are read in two rounds.
const QUERY = { maxLines: 200, maxPacked: 85_000, withinSeconds: 20 }

/** After a failed job: names what is refused, pending or not ready, and prints the logs of `logs-of`. Takes at most 45 seconds, and never throws. */
export async function explainFailure(record: JobRecord, kit: Kit): Promise<void> {
  const { clusterName: cluster, logsOf } = record
  if (record.failed) noteClusterFailure(kit.env)
  if (!logsOf) return
  const log = kit.log.scoped('pods')
  const ended = new AbortController()
  const signal = anySignal(kit.signal, ended.signal)
  // A request to AWS that hangs does not end with the signal.
  const deadline = async (): Promise<never> => {
    await kit.clock.sleep(MAX_SECONDS * 1000, signal)
    throw new UserError(`no response within ${MAX_SECONDS} seconds`, { code: 'no-answer' })
  }
  try {
    const report = await Promise.race([readPods(record, logsOf, { ...kit, signal }), deadline()])
    if (!report) return
    if (report.obstacles.some(({ kind }) => kind === 'Node')) noteClusterFailure(kit.env)
    log[hasCause(report) ? 'warning' : 'info'](podHeadline(report), OUTCOME)
    for (const line of [...podLines(report, logsOf), ...report.logs.map(logText)]) log.info(line, OUTCOME)
    await kit.summary(podSummary(cluster, report, logsOf))
  } catch (error) {
    noteClusterFailure(kit.env)
    log.info(`the pods of ${cluster} could not be listed: ${firstLineOf(error)}`, OUTCOME)
  } finally {
    ended.abort()
  }
}

/** Undefined if no server runs: the step has failed early, or a later one has deleted the cluster. */
async function readPods(record: JobRecord, logsOf: string[], kit: Kit): Promise<PodReport | undefined> {
  const { nodes, runner } = openContext(record, kit)
  const servers = (await nodes()).servers.filter(({ state }) => state === 'running')
  return servers.length ? collectPods(runner, servers, { ...QUERY, logsOf }, kit.signal) : undefined
}
