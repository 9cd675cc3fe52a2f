import { settingOf } from '../../runtime/next-step.ts'
import { type DiagnosisInput, shortenMessage } from './problem.ts'
import type { Pod, PodLog } from './snapshot.ts'

const MAX_ERRORS = 4
const LAST_LINES = 3
// So many distinct lines are quoted whole.
const SHORT_LOG = 8
const MAX_LINE = 2_000

// A level in words, klog's E0102, an exception's name, or the status of an access log.
const SEVERE =
  /\b(error|err|fatal|panic|crit(ical)?|emerg|severe|exception)\b|^[EF]\d{4} |[a-z](error|exception)\b|" 5\d\d /i
const FAILURE =
  /\b(warn(ing)?|fail(ed|ure|s)?|refused|denied|forbidden|unauthorized|rejected|cannot|can't|could ?n[o']t|unable|invalid|unknown|expired|missing|timed out|i\/o timeout|exceeded|does not exist|unreachable|no such|no space|not (found|permitted|allowed|set)|bad address|read-only file)\b|" 4\d\d /i
const HARMLESS = /\b(0|no|without) (errors?|fail\w+)|\b(err(ors?)?|failed)"?[=:] ?(0\b|null|<?nil|false|"")/gi
const ROUTINE = /^.{0,50}\b(info|debug|trace|notice)\b|^I\d{4} /i
const STACK_FRAME = /^\s+(at |File |raise |throw |\.\.\. |\/)|^(Traceback|goroutine) /
const RECOVERY = /(?<!not )\b(connected|established|recovered|listening|ready to|started|succeeded)\b/i

function isError(line: string): boolean {
  const text = line.replace(HARMLESS, '')
  return SEVERE.test(text) || (FAILURE.test(text) && !ROUTINE.test(text))
}

export const isWarning = (line: string): boolean => /\b(warn|wrn)/i.test(line)

interface ContainerLogLine {
  readonly text: string
  /** The same for lines that differ only in times, counters and ids. */
  readonly shape: string
  readonly isError: boolean
}

// Many rules read the same logs, which may have a megabyte.
const parsed = new WeakMap<PodLog, ContainerLogLine[]>()

function parseLog(log: PodLog): ContainerLogLine[] {
  const lines =
    parsed.get(log) ??
    log.text
      .split('\n')
      .map((line) => line.slice(0, MAX_LINE))
      .filter((line) => line.trim() && !STACK_FRAME.test(line))
      .map((line) => ({
        text: line.trim(),
        shape: line.replace(/\b[\da-f-]{8,}\b|\d+/g, '0'),
        isError: isError(line),
      }))
  parsed.set(log, lines)
  return lines
}

const linesOf = (logs: readonly PodLog[]): ContainerLogLine[] =>
  logs.toSorted((first, second) => Number(second.previous) - Number(first.previous)).flatMap(parseLog)

/** Each kind of line once, where it stood last, with how often it was there. */
function distinct(lines: readonly ContainerLogLine[]): string[] {
  const kinds = new Map<string, { text: string; count: number }>()
  for (const { text, shape } of lines) {
    const count = (kinds.get(shape)?.count ?? 0) + 1
    kinds.delete(shape)
    kinds.set(shape, { text, count })
  }
  return [...kinds.values()].map(
    ({ text, count }) => `${shortenMessage(text)}${count > 1 ? ` (${count} times)` : ''}`,
  )
}

/** The logs of a pod and its replicas, or of one of their containers. */
export const logsOf = ({ logs }: DiagnosisInput, pod: Pod, container?: string): PodLog[] =>
  logs.filter(
    (log) =>
      log.namespace === pod.namespace &&
      pod.replicas.some(({ name }) => name === log.pod) &&
      (container ?? log.container) === log.container,
  )

/** The last distinct errors. Of many, the first is kept too, because the others often follow from it. */
export function errorsIn(logs: readonly PodLog[]): string[] {
  const errors = distinct(linesOf(logs).filter((line) => line.isError))
  const severe = errors.filter((line) => !isWarning(line))
  const chosen = errors.length > MAX_ERRORS && severe.length ? severe : errors
  return chosen.filter((_, index) => !index || index >= chosen.length - MAX_ERRORS)
}

/** The errors of a pod that works, unless its log goes on to say that they are over. */
export function lastingErrors(input: DiagnosisInput, pod: Pod): string[] {
  const isOver = (log: PodLog) => {
    const lines = parseLog(log)
    const end = lines.findLastIndex((line) => line.isError) + 1
    const before = new Set(lines.slice(0, end).map(({ shape }) => shape))
    return lines.slice(end).some(({ text, shape }) => RECOVERY.test(text) && !before.has(shape))
  }
  return errorsIn(logsOf(input, pod).filter((log) => !log.previous && !isOver(log)))
}

/** The prefix keeps a line from being taken for ours, or for a command to the runner. */
export const quote = (heading: string, lines: readonly string[]): string[] =>
  lines.length ? [heading, ...lines.map(quoteLine)] : []
export const quoteLine = (line: string): string => `| ${line}`

/** Says which value of `logs-of` covers a namespace. One that a test tool deletes has a new name each time. */
export function askForLogs({ history }: DiagnosisInput, namespace: string): string {
  const isTemporary = history?.namespaces.some(({ name }) => name === namespace)
  return settingOf('logs-of', isTemporary ? '*' : namespace)
}

/** What a person would pick from the logs of a failing pod: its errors, and how it ends. */
export function quoteLogs(input: DiagnosisInput, pod: Pod, container?: string): string[] {
  const logs = logsOf(input, pod, container)
  const isAsked = input.logsOf?.some((name) => name === '*' || name === pod.namespace)
  if (!logs.length) return isAsked ? [] : [`For its log, set ${askForLogs(input, pod.namespace)}.`]
  const errors = errorsIn(logs)
  const lines = distinct(linesOf(logs))
  // A program may explain itself without any of the usual words.
  const last = lines.length > SHORT_LOG ? lines.slice(-LAST_LINES) : lines
  return quote(container && pod.containers.length > 1 ? `From the log of ${container}:` : 'From its log:', [
    ...errors.filter((line) => !last.includes(line)),
    ...last,
  ])
}
