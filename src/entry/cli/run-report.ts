import * as z from 'zod'
import { compare } from '../../actions/verify-ha/report/changes.ts'
import { writeViews } from '../../actions/verify-ha/report/write-views.ts'
import { UserError } from '../../runtime/errors.ts'
import { parseInputs } from '../../runtime/inputs.ts'
import type { CommandCall } from './commands.ts'
import { exitCodes } from './exit-codes.ts'
import { printFiles, printRecord, printReport } from './output.ts'
import { reportInputs } from './report-inputs.ts'

/** Prints a report, and writes it as a web page and, on request, as JUnit XML. */
export async function runReport(call: CommandCall): Promise<number> {
  const { report: file, 'compare-with': earlier, ...paths } = parseInputs(z.object(reportInputs), call.values)
  const report = compare(file.report, earlier)
  const { page = '', faults } = await writeViews(report, paths, file.path, '.')
  if (faults.length)
    throw new UserError(faults.join('\n'), {
      code: 'report-not-written',
      hint: 'Set --html-path to a writable path.',
    })
  const outputs = { 'html-path': page }
  printReport(call, report)
  printFiles(call, new Map(Object.entries(outputs)))
  printRecord(call, 'result', { exitCode: exitCodes.done, outputs, changes: report.changes })
  return exitCodes.done
}
