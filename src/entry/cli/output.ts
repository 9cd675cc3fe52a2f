import { readFileSync, statSync } from 'node:fs'
import { relative } from 'node:path'
import { type Report, reportSchema } from '../../actions/verify-ha/report/report.ts'
import type { LogEntry } from '../../runtime/log.ts'
import { outputError } from '../../runtime/lost-output.ts'
import type { CommandCall } from './commands.ts'
import { printerOf, printJson } from './printer.ts'
import { reportText } from './screen/report-text.ts'
import { bareScreen, jsonScreen, liveScreen, plainScreen, quietScreen, type Screen } from './screen/screen.ts'
import { wrapLines } from './screen/wrap.ts'

type OutputTarget = Pick<CommandCall, 'output' | 'command'>

/** With a user's command, stdout is for that command only. */
const streamOf = ({ command }: OutputTarget) => (command.length ? process.stderr : process.stdout)

export const columnsOf = (target: OutputTarget): number => streamOf(target).columns || 120

/** Prints text for people, with line breaks in long sentences. What is indented is a table or a command. With `--json` it is omitted. */
export function print(target: OutputTarget, text: string): void {
  if (target.output === 'json') return
  const stream = streamOf(target)
  // After `| head` has closed stdout, use stderr, so that the user still learns what costs money.
  const lines = text
    .split('\n')
    .map((line) => (line.startsWith(' ') ? line : wrapLines(line, columnsOf(target))))
  printerOf(outputError(stream) ? process.stderr : stream)(lines.join('\n'))
}

/** Prints a line of JSON, only with `--json`. Every run ends with a `result`. */
export function printRecord(target: OutputTarget, type: 'ready' | 'result', record: object): void {
  if (target.output === 'json') printJson(streamOf(target), { type, ...record })
}

/** @param shows gets every entry first, and says whether it is shown */
export function openScreen(target: OutputTarget, shows: (entry: LogEntry) => boolean): Screen {
  const { write, end } = screenOf(target)
  return { write: (entry) => shows(entry) && write(entry), end }
}

export const isLive = (target: OutputTarget): boolean => target.output === 'live' && streamOf(target).isTTY

function screenOf(target: OutputTarget): Screen {
  const stream = streamOf(target)
  const printWhole = printerOf(stream)
  if (target.output === 'json') return jsonScreen((record) => printJson(stream, record))
  const printLine = (text: string) => printWhole(stream.isTTY ? wrapLines(text, columnsOf(target)) : text)
  if (target.output === 'quiet') return quietScreen(printLine)
  if (target.output === 'bare') return bareScreen(printWhole, printerOf(process.stderr))
  return isLive(target) ? liveScreen(stream) : plainScreen(printLine)
}

export const printReport = (target: OutputTarget, report: Report): void =>
  print(target, `\n${reportText(report, columnsOf(target))}\n`)

const FILES = {
  'report-path': 'Report',
  'html-path': 'Web page',
  'requests-path': 'Requests',
  'plan-path': 'Plan',
  directory: 'Logs',
  archive: 'Archive',
}

/**
 * Prints the report of a verification, and the paths of the files that were written.
 * @param temporary directory that is deleted at the end of the run: the paths in it are omitted
 */
export function printFiles(
  target: OutputTarget,
  outputs: ReadonlyMap<string, string>,
  temporary?: string,
): void {
  const report = outputs.get('report-path')
  if (report && target.output !== 'json' && statSync(report).isFile())
    printReport(target, reportSchema.parse(JSON.parse(readFileSync(report, 'utf8'))))
  for (const [name, title] of Object.entries(FILES)) {
    const path = outputs.get(name)
    if (path && (!temporary || relative(temporary, path).startsWith('..'))) print(target, `${title}: ${path}`)
  }
}
