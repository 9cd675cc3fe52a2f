import * as z from 'zod'
import { withCurrentFields } from '../../../migrations/report-fields.ts'
import { parseJson } from '../../../runtime/parse-json.ts'
import { readTextFile } from '../../../runtime/read-text-file.ts'
import { type Report, reportSchema } from './report.ts'

/** Even a report of thousands of nodes that can't reach each other is smaller than this. */
const LIMIT = { mebibytes: 64, of: 'reports' }

/** An input: the path of an ha-report.json of this release or an earlier one, which is read and checked. */
export const reportFile = z.string().transform((path, context): { path: string; report: Report } => {
  const read = readTextFile(path, LIMIT)
  if ('fault' in read) {
    context.addIssue(read.fault)
    return z.NEVER
  }
  const parsed = reportSchema.safeParse(parseJson(read.text))
  if (parsed.success) return { path, report: withCurrentFields(parsed.data) }
  const [issue] = parsed.error.issues
  const reason = issue?.path.length ? ` (${issue.path.join('.')}: ${issue.message})` : ''
  context.addIssue(`${path} is not an ha-report.json of version 1${reason}`)
  return z.NEVER
})
