import { readFileSync } from 'node:fs'
import { reportSchema } from '../../../src/verify/report/report.ts'

/** A recorded report of a healthy cluster. */
export const SAMPLE = reportSchema.parse(
  JSON.parse(readFileSync('test/verify/report/sample-report.json', 'utf8')),
)
