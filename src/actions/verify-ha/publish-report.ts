import { stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { redactFields } from '../../decisions/values/redact-values.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import { jobRedaction } from '../../platform/github/job-secrets.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { compare } from './report/changes.ts'
import { caveatsOf, describeFailures, headlineOf } from './report/conclusion.ts'
import { skippedGates } from './report/gates.ts'
import { logReport } from './report/log-report.ts'
import { reportMarkdown } from './report/markdown.ts'
import type { Report } from './report/report.ts'
import { type ViewPaths, writeText, writeViews } from './report/write-views.ts'

export interface ReportPaths extends ViewPaths {
  /** Default is ha-report.json in the temporary directory of the job. */
  readonly 'report-path'?: string | undefined
  /** An earlier report. */
  readonly 'compare-with'?: { readonly report: Report } | undefined
}

export type ReportOutput =
  'verdict' | 'skipped-gates' | 'caveats' | 'report-path' | 'html-path' | 'requests-path'

const FREE_TEXT = ['detail', 'summary', 'facts', 'remedy', 'evidence', 'untested', 'why', 'what']

type PublishIo = Pick<ActionIo<ReportOutput>, 'log' | 'output' | 'summary' | 'tempDirectory'>

/**
 * Writes a report to its files, the outputs, the job summary and the log, before it fails the step.
 * @throws UserError when the verdict is fail, or a file can't be written
 */
export async function publishReport(
  found: Report,
  io: PublishIo & Pick<ActionIo, 'env'>,
  paths: ReportPaths = {},
  errorOf = failedVerdict,
): Promise<void> {
  // A cluster that already existed may run an application that has this job's secrets, so they are redacted.
  const report = redactFields(compare(found, paths['compare-with']), FREE_TEXT, jobRedaction(io.env))
  io.output('verdict', report.verdict)
  io.output('caveats', caveatsOf(report).join('; '))
  io.output('skipped-gates', skippedGates(report).join(', '))
  const failures = describeFailures(report)
  const hadDrill = report.findings.some(({ kind, status }) => kind === 'drill' && status !== 'skip')
  const verdictFile = jobFiles.verdict(report.cluster)
  const earlier = verdictFile.tryRead(io.env)
  // A pass replaces an earlier failure.
  if (failures || hadDrill || earlier)
    verdictFile.tryWrite(io.env, {
      verdict: failures || undefined,
      hadDrill: hadDrill || Boolean(earlier?.hadDrill),
    })
  const { path, fault, faults } = await publishFiles(report, io, paths)
  // The report may have gone to /dev/stdout, which can't be read again.
  const isFile = !fault && (await stat(path)).isFile()
  logReport(report, io.log, isFile)
  const unwritten = [...(fault ? [fault] : []), ...faults]
  if (report.verdict === 'pass' && !unwritten.length) return
  for (const fault of unwritten) io.log.error(fault)
  if (report.verdict === 'pass')
    throw new UserError(unwritten.join('\n'), {
      code: 'report-unwritable',
      hint: 'The cluster passed. Set report-path, html-path and junit-path to files in a directory that this run may write to.',
    })
  throw errorOf(report)
}

const failedVerdict = (report: Report) =>
  new UserError(headlineOf(report), {
    code: 'verification-failed',
    brief: describeFailures(report),
    hint: 'The findings above give the cause and what to do.',
  })

/** Writes the files of a report and the job summary, and sets the outputs with their paths. */
export async function publishFiles(report: Report, io: PublishIo, paths: ReportPaths) {
  const written = await writeReport(report, io, paths)
  const log = report.findings.find(({ requestLog }) => requestLog)?.requestLog
  if (!written.fault) io.output('report-path', written.path)
  if (written.page) io.output('html-path', written.page)
  if (log) io.output('requests-path', dirname(log))
  await io.summary(reportMarkdown(report))
  return written
}

/** Writes the report as JSON, as a web page and, on request, as JUnit XML. @returns the paths, and the errors */
export async function writeReport(
  report: Report,
  { tempDirectory }: Pick<ActionIo, 'tempDirectory'>,
  paths: ReportPaths,
): Promise<{ path: string; fault: string | undefined; page: string | undefined; faults: string[] }> {
  const path = paths['report-path'] ?? join(tempDirectory, 'ha-report.json')
  const [fault, views] = await Promise.all([
    writeText(path, `${JSON.stringify(report, null, 2)}\n`),
    writeViews(report, paths, path, tempDirectory),
  ])
  return { path, fault, ...views }
}
