import type { ClusterRef, Context } from '../../context/context.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import { findRecording } from '../../platform/github/job-records.ts'
import { jobRedaction } from '../../platform/github/job-secrets.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { CollectedFiles } from './collect-files.ts'
import type { NodeDiagnosis } from './diagnosis.ts'
import { CLUSTER_FOLDER } from './diagnosis-files.ts'
import { readDiagnosisInput } from './read-diagnosis-input.ts'
import type { PodLog } from './snapshot.ts'
import { logTitle, redactWorkloads, reportWorkloads, workloadSummary } from './workload-report.ts'

export interface PodDiagnosis {
  /** Text for the log and summary.txt. */
  readonly lines: readonly string[]
  /** The first finding in one line, if it is a cause. */
  readonly cause?: string | undefined
  readonly markdown: string
  /** Files for the folder of the cluster. */
  readonly files: CollectedFiles['files']
}

const QUERY = { maxLines: 5_000, maxPacked: 500_000, withinSeconds: 60 }

/** Why applications don't work, and the logs of `logsOf`. If no server can tell, the lines say so. */
export async function diagnosePods(
  context: Context<ClusterRef>,
  found: readonly NodeDiagnosis[],
  logsOf: readonly string[],
  env: ActionIo['env'],
): Promise<PodDiagnosis> {
  const servers = found.flatMap(({ machine, fault }) => (machine.role === 'server' && !fault ? machine : []))
  const redact = jobRedaction(env)
  // A secret may also be in a label, a host name or the tag of an image.
  const redactStrings = (_: string, value: unknown) => (typeof value === 'string' ? redact(value) : value)
  try {
    const { clusterName } = context.spec
    const recording = findRecording(env, clusterName)
    const input = await readDiagnosisInput(context, servers, { ...QUERY, logsOf, recording })
    const verdict = jobFiles.verdict(clusterName).tryRead(env)
    const report = redactWorkloads(reportWorkloads({ ...input, ...verdict }, logsOf), redact)
    const files = report.logs.filter(({ fault }) => !fault).map((log) => [pathOf(log), log.text] as const)
    return {
      lines: [
        report.first,
        ...report.lines,
        ...(files.length
          ? [
              `${CLUSTER_FOLDER}/logs has ${pluralize(files.length, 'log')} of ${logsOf.includes('*') ? 'all namespaces' : logsOf.join(', ')}.`,
            ]
          : []),
        ...report.logs.filter(({ cut, fault }) => cut || fault).map((log) => `  ${logTitle(log)}`),
      ],
      cause: report.hasCause ? report.problems[0]?.title.replace(/\s+/g, ' ') : undefined,
      markdown: workloadSummary(clusterName, report),
      files: [...files, ['workloads.json', JSON.stringify({ ...input, logs: [] }, redactStrings)]],
    }
  } catch (error) {
    const line = `The pods could not be listed: ${redact(firstLineOf(error))}`
    return { lines: [line], markdown: plain(line), files: [] }
  }
}

const pathOf = ({ namespace, pod, container, previous }: PodLog) =>
  `logs/${namespace}/${pod}/${container}${previous ? '.previous' : ''}.log`
