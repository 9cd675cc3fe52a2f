import { readFileSync } from 'node:fs'
import { reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'

/** A recorded report of a healthy cluster. */
export const SAMPLE = reportSchema.parse(
  JSON.parse(readFileSync('test/actions/verify-ha/report/sample-report.json', 'utf8')),
)
