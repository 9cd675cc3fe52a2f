import { type Redact, redactFields } from '../../decisions/values/redact-values.ts'
import { isOrAre, pluralize } from '../../runtime/pluralize.ts'
import { printableText } from '../../runtime/printable-text.ts'
import { findProblems } from './find-problems.ts'
import { askForLogs } from './log-errors.ts'
import type { DiagnosisInput, Problem } from './problem.ts'
import type { PodLog } from './snapshot.ts'
import { timelineOf } from './timeline.ts'

const MAX_PROBLEMS = 20
const LABELS = { cause: '', 'rolled-back': 'Earlier: ', suspect: 'Suspect: ', earlier: 'Earlier: ' }

export interface WorkloadReport {
  readonly problems: readonly Problem[]
  /** Whether `first` is a cause. Only a cause becomes the job's annotation. */
  readonly hasCause: boolean
  /** The first problem with its details, or what was looked at. */
  readonly first: string
  /** The other problems, and what could not be read. */
  readonly lines: readonly string[]
  readonly timeline: readonly string[]
  readonly logs: readonly PodLog[]
}

/** Says why applications don't work, the likeliest cause first. @param logsOf the namespaces whose logs were asked for */
export function reportWorkloads(input: DiagnosisInput, logsOf: readonly string[]): WorkloadReport {
  const problems = findProblems({ ...input, logsOf })
  const hasCause = problems[0]?.standing === 'cause'
  const [first = `No cause was found in the cluster. ${describeSearch(input)}`, ...others] = problems
    .slice(0, MAX_PROBLEMS)
    .map(({ standing, title, details }) => [`${LABELS[standing]}${title}`, ...details].join('\n  '))
  const unlisted = problems.length - MAX_PROBLEMS
  const example = [...input.pods, ...(input.history?.pods ?? [])].find(
    ({ namespace }) => namespace !== 'kube-system',
  )?.namespace
  const lines = [
    ...others,
    unlisted > 0 ? `${pluralize(unlisted, 'more problem')} ${isOrAre(unlisted)} not listed.` : '',
    problems.length && !hasCause ? `This may not be why the job failed. ${describeSearch(input)}` : '',
    ...input.unread.map(({ what, message }) => `Not read, or only in part: ${nameOfList(what)} (${message})`),
    ...missingLogs(input, logsOf),
    example && !hasCause && !logsOf.length
      ? `For the logs of your pods, name their namespaces: ${askForLogs(input, example)}`
      : '',
  ]
  return {
    problems,
    hasCause,
    first,
    lines: lines.filter(Boolean),
    timeline: timelineOf(input),
    logs: input.logs,
  }
}

/** The report without secrets. The rules need the original messages, in which a password may also be the name of a Service. */
export const redactWorkloads = (report: WorkloadReport, redact: Redact): WorkloadReport =>
  redactFields(report, ['title', 'details', 'first', 'lines', 'timeline', 'text', 'fault'], redact)

const LIST_NAMES = new Map([
  ['drops', 'Hubble’s dropped connections'],
  ['statuses', 'the status of other objects'],
  ['releases', 'Helm releases'],
  ['history', 'what was deleted during the job'],
])

const nameOfList = (what: string) =>
  LIST_NAMES.get(what) ?? what.replace(/[A-Z]/, (letter) => ` ${letter.toLowerCase()}`)

function describeSearch({
  nodes,
  pods,
  services,
  ingresses,
  webhooks,
  claims,
  exposed,
  policies,
  unread,
  history,
}: DiagnosisInput): string {
  const counts = [
    [nodes.length, 'node'],
    [pods.reduce((sum, { count }) => sum + count, 0), 'pod'],
    [services.length, 'Service'],
    [ingresses.length, 'Ingress', 'Ingresses'],
    [webhooks.length, 'webhook'],
    [claims.length, 'claim'],
    [exposed.length, 'exposed port'],
    [policies.length, 'network policy', 'network policies'],
  ] as const
  const seen = [
    ...counts.flatMap(([count, noun, plural]) => (count ? pluralize(count, noun, plural) : [])),
    ...['statuses', 'releases', 'events', 'drops']
      .filter((name) => !unread.some(({ what }) => what === name))
      .map(nameOfList),
    ...(history ? [nameOfList('history')] : []),
  ]
  return `Looked at: ${seen.join(', ')}.`
}

function missingLogs(
  { logs, omittedLogs, namespaces, pods, unread }: DiagnosisInput,
  logsOf: readonly string[],
): string[] {
  if (omittedLogs)
    return [
      `logs-of: only the first ${logs.length} of ${logs.length + omittedLogs} logs were read, starting with pods that are not ready.`,
    ]
  return logsOf
    .filter((name) => name !== '*' && !logs.some(({ namespace }) => namespace === name))
    .map((name) => {
      if (pods.some(({ namespace }) => namespace === name))
        return `logs-of: no container of the pods in ${name} has started.`
      const exists =
        namespaces.some((one) => one.name === name) || unread.some(({ what }) => what === 'namespaces')
      return exists ? `logs-of: there is no pod in ${name} now.` : `logs-of: there is no namespace ${name}.`
    })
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
const codeBlock = (text: string) => printableText(text).replaceAll(/^/gm, '    ')

/** The report for the job summary, with the end of each log. */
export function workloadSummary(cluster: string, report: WorkloadReport): string {
  const pods = codeBlock([report.first, ...report.lines].join('\n'))
  const logs = codeBlock(report.logs.map((log) => logText(shorten(log))).join('\n\n'))
  const details = report.logs.length ? `\n<details><summary>Logs</summary>\n\n${logs}\n\n</details>\n` : ''
  const timeline = report.timeline.length
    ? `\nWhat happened (UTC):\n\n${codeBlock(report.timeline.join('\n'))}\n`
    : ''
  return `### Pods of ${cluster}\n\n${pods}\n${timeline}${details}`
}
