import type { CollectedFiles } from '../../platform/nodes/collect-files.ts'
import { collectPods, type PodLog } from '../../platform/nodes/collect-pods.ts'
import type { Diagnosis } from '../../platform/nodes/diagnosis.ts'
import type { NodeRunner } from '../../platform/nodes/node-runner.ts'
import { firstLineOf } from '../../runtime/errors.ts'
import { plain } from '../../runtime/markdown-table.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import { logTitle, podHeadline, podLines, podSummary } from '../../verify/report/pod-report.ts'
import { CLUSTER_FOLDER } from './diagnosis-files.ts'

export interface PodDiagnosis {
  /** Text for the log and summary.txt. */
  readonly lines: readonly string[]
  readonly markdown: string
  /** Files for the folder of the cluster. */
  readonly files: CollectedFiles['files']
}

const QUERY = { maxLines: 5_000, maxPacked: 500_000, withinSeconds: 60 }

/** The pods that are not ready, and the logs of `logsOf`. If no server can tell, the lines say so. */
export async function diagnosePods(
  runner: NodeRunner,
  found: readonly Diagnosis[],
  { cluster, logsOf, signal }: { cluster: string; logsOf: readonly string[]; signal: AbortSignal },
): Promise<PodDiagnosis> {
  const servers = found.flatMap(({ machine, fault }) => (machine.role === 'server' && !fault ? machine : []))
  try {
    const report = await collectPods(runner, servers, { ...QUERY, logsOf }, signal)
    const files = report.logs.filter(({ fault }) => !fault).map((log) => [pathOf(log), log.text] as const)
    return {
      lines: [
        podHeadline(report),
        ...podLines(report, logsOf),
        ...(files.length
          ? [
              `${CLUSTER_FOLDER}/logs has ${pluralize(files.length, 'log')} of ${logsOf.includes('*') ? 'all namespaces' : logsOf.join(', ')}.`,
            ]
          : []),
        ...report.logs.filter(({ cut, fault }) => cut || fault).map((log) => `  ${logTitle(log)}`),
      ],
      markdown: podSummary(cluster, report, logsOf),
      files,
    }
  } catch (error) {
    const line = `The pods could not be listed: ${firstLineOf(error)}`
    return { lines: [line], markdown: plain(line), files: [] }
  }
}

const pathOf = ({ namespace, pod, container, previous }: PodLog) =>
  `logs/${namespace}/${pod}/${container}${previous ? '.previous' : ''}.log`
