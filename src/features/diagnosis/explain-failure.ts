import { openContext } from '../../context/open-context.ts'
import { type JobRecord, jobFiles } from '../../platform/github/job-files.ts'
import { recordingOf } from '../../platform/github/job-records.ts'
import { jobRedaction } from '../../platform/github/job-secrets.ts'
import { anySignal } from '../../runtime/any-signal.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf, UserError } from '../../runtime/errors.ts'
import { OUTCOME } from '../../runtime/events.ts'
import type { DiagnosisInput } from './problem.ts'
import { readDiagnosisInput } from './read-diagnosis-input.ts'
import { logText, redactWorkloads, reportWorkloads, workloadSummary } from './workload-report.ts'

// Kept short, because the deletion of the cluster waits for this report.
const MAX_SECONDS = 45
// Five parts of Run Command's output, which are read in two rounds.
export const QUERY = { maxLines: 200, maxPacked: 85_000, withinSeconds: 20 }

/** After a failed job: names the cause, and prints the logs of `logs-of`. Takes at most 45 seconds, and never throws. */
export async function explainFailure(record: JobRecord, io: ActionIo): Promise<void> {
  const { clusterName: cluster, logsOf } = record
  if (record.failed) jobFiles.clusterFailed.set(io.env)
  if (!logsOf) return
  const log = io.log.scoped('pods')
  const ended = new AbortController()
  const signal = anySignal(io.signal, ended.signal)
  // A request to AWS that hangs does not end with the signal.
  const deadline = async (): Promise<never> => {
    await io.clock.sleep(MAX_SECONDS * 1000, signal)
    throw new UserError(`no response within ${MAX_SECONDS} seconds`, { code: 'no-answer' })
  }
  try {
    const input = await Promise.race([readCluster(record, logsOf, { ...io, signal }), deadline()])
    if (!input) return
    const found = reportWorkloads({ ...input, ...jobFiles.verdict(cluster).tryRead(io.env) }, logsOf)
    const report = redactWorkloads(found, jobRedaction(io.env))
    if (report.problems.some(({ kind }) => kind === 'node')) jobFiles.clusterFailed.set(io.env)
    log[report.hasCause ? 'warning' : 'info'](report.first, OUTCOME)
    for (const line of [...report.lines, ...report.logs.map(logText)]) log.info(line, OUTCOME)
    await io.summary(workloadSummary(cluster, report))
  } catch (error) {
    jobFiles.clusterFailed.set(io.env)
    log.info(`the pods of ${cluster} could not be listed: ${firstLineOf(error)}`, OUTCOME)
  } finally {
    ended.abort()
  }
}

/** Undefined if no server runs: the step has failed early, or a later one has deleted the cluster. */
async function readCluster(
  record: JobRecord,
  logsOf: string[],
  io: ActionIo,
): Promise<DiagnosisInput | undefined> {
  const context = openContext(record, io)
  const servers = (await context.nodes()).servers.filter(({ state }) => state === 'running')
  const recording = recordingOf(record.clusterName, io)
  return servers.length ? readDiagnosisInput(context, servers, { ...QUERY, logsOf, recording }) : undefined
}
