import { schedulingAdvice } from '../../decisions/failures/scheduling.ts'
import type { PodLog, PodReport } from '../../platform/nodes/collect-pods.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { isOrAre, pluralize } from '../../runtime/pluralize.ts'
import { explainObstacles } from './obstacles.ts'

const NAMED_IN_HEADLINE = 3

const causesOf = ({ obstacles }: PodReport) =>
  explainObstacles(obstacles).filter(({ mayBeFine }) => !mayBeFine)

/** Whether the headline names something that is wrong. */
export const hasCause = (report: PodReport): boolean => report.unready > 0 || causesOf(report).length > 0

/** What is wrong, in one line. */
export function podHeadline(report: PodReport): string {
  const titles = causesOf(report).map(({ title }) => title)
  const parts = [
    ...(report.unready ? [unreadyHeadline(report)] : []),
    ...titles.slice(0, NAMED_IN_HEADLINE),
    ...(titles.length > NAMED_IN_HEADLINE ? ['and more'] : []),
  ]
  if (parts.length) return parts.join('; ')
  if (report.unread.length)
    return `No cause was found, but ${report.unread.map(({ what }) => what).join(', ')} could not be read.`
  return report.omittedObstacles
    ? 'No cause was found, but not all objects are listed.'
    : 'All pods are ready or have completed.'
}

const indent = (line: string) => `  ${line}`

const obstacleLines = ({ obstacles, omittedObstacles, unread }: PodReport) => [
  ...explainObstacles(obstacles).flatMap(({ title, details }) => [title, ...details.map(indent)]),
  ...(omittedObstacles
    ? [`${pluralize(omittedObstacles, 'more object')} ${isOrAre(omittedObstacles)} not listed.`]
    : []),
  ...unread.map(({ what, fault }) => `The ${what} could not be read: ${fault}`),
]

/** `2 pods are not ready: shop/web-5d (ImagePullBackOff), shop/db-0 (CrashLoopBackOff)` */
function unreadyHeadline({ unready, pods }: PodReport): string {
  const named = pods.slice(0, NAMED_IN_HEADLINE)
  const names = named.map(({ namespace, name, reason }) => `${namespace}/${name} (${reason})`)
  const more = unready > named.length ? ` and ${unready - named.length} more` : ''
  return `${pluralize(unready, 'pod')} ${isOrAre(unready)} not ready: ${names.join(', ')}${more}`
}

/** Each obstacle, each pod that is not ready with its reason and events, and which logs are missing. */
export function podLines(report: PodReport, logsOf: readonly string[]): string[] {
  const { unready, pods, missingNamespaces, logs, omittedLogs } = report
  const unlisted = unready - pods.reduce((sum, { count }) => sum + count, 0)
  const withoutLogs = logsOf.filter(
    (name) => name !== '*' && !logs.some(({ namespace }) => namespace === name),
  )
  const example = pods.find(({ namespace }) => namespace !== 'kube-system')?.namespace ?? 'default'
  return [
    ...obstacleLines(report),
    ...pods.flatMap(({ namespace, name, node, count, reason, detail, requests, events }) => [
      `${namespace}/${name}${node && ` on ${node}`}${count > 1 ? `, and ${count - 1} more like it` : ''}: ${reason}`,
      ...(detail ? [`  ${detail}`] : []),
      ...events.map((event) => `  event ${event}`),
      ...(requests ? [indent(requests)] : []),
      ...(reason === 'Unschedulable' ? schedulingAdvice(detail).map(indent) : []),
    ]),
    ...(unlisted
      ? [`${pluralize(unlisted, 'more pod')} ${isOrAre(unlisted)} not ready, and not listed.`]
      : []),
    ...withoutLogs.flatMap((name) => {
      if (missingNamespaces.includes(name)) return `logs-of: there is no namespace ${name}.`
      return omittedLogs ? [] : `logs-of: no container has started in the namespace ${name}.`
    }),
    ...(omittedLogs
      ? [
          `logs-of: only the first ${logs.length} of ${logs.length + omittedLogs} logs were read, starting with pods that are not ready.`,
        ]
      : []),
    ...(logsOf.length
      ? []
      : [`For the logs of your pods, name their namespaces: ${settingOf('logs-of', example)}`]),
  ]
}

const linesOf = (text: string) => (text ? text.replace(/\n$/, '').split('\n') : [])

/** `shop/db-0, container db, before its last restart (only the last 200 lines)` */
export function logTitle({ namespace, pod, container, previous, text, cut, fault }: PodLog): string {
  const size = cut ? ` (only the last ${pluralize(linesOf(text).length, 'line')})` : ''
  const note = fault ? `: could not be read: ${fault}` : text || cut ? size : ': empty'
  return `${namespace}/${pod}, container ${container}${previous ? ', before its last restart' : ''}${note}`
}

/** Prefixes each line of a pod's log, so that none can be taken for a line of this program or a command to the runner. */
export const logText = (log: PodLog): string =>
  [`log of ${logTitle(log)}`, ...linesOf(log.text).map((line) => `  | ${line}`)].join('\n')

const SUMMARY_LINES = 20
const SUMMARY_CHARACTERS = 4_000

function shorten(log: PodLog): PodLog {
  const text = linesOf(log.text).slice(-SUMMARY_LINES).join('\n').slice(-SUMMARY_CHARACTERS)
  return { ...log, text, cut: log.cut || text.length < log.text.trimEnd().length }
}

// No text can end an indented block. It needs no escapes either, which would hide a secret from the runner's masks.
const codeBlock = (text: string) => text.replaceAll(/^/gm, '    ')

/** The report for the job summary, with the end of each log. */
export function podSummary(cluster: string, report: PodReport, logsOf: readonly string[]): string {
  const pods = codeBlock([podHeadline(report), '', ...podLines(report, logsOf)].join('\n'))
  const logs = codeBlock(report.logs.map((log) => logText(shorten(log))).join('\n\n'))
  const details = report.logs.length ? `\n<details><summary>Logs</summary>\n\n${logs}\n\n</details>\n` : ''
  return `### Pods of ${cluster}\n\n${pods}\n${details}`
}
