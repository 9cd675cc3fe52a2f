import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import { reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'

const read = (file: string) => JSON.parse(readFileSync(file, 'utf8'))
const published = z.fromJSONSchema(read('schema/ha-report.schema.json'))

// Written by the first release that had version 1 of the format.
const RECORDED = 'test/fixtures/report'

test.each([
  ...readdirSync(RECORDED).map((name) => join(RECORDED, name)),
  'test/actions/verify-ha/report/sample-report.json',
])('%s matches the published schema, and can still be read', (file) => {
  const report = read(file)
  expect(published.safeParse(report).error).toBeUndefined()
  expect(reportSchema.parse(report)).toEqual(report)
  expect(reportMarkdown(reportSchema.parse(report))).toContain(report.cluster)
})

test('the schema allows new fields, but no missing or wrong ones', () => {
  const report = read('test/actions/verify-ha/report/sample-report.json')
  const isValid = (change: object) => published.safeParse({ ...report, ...change }).success
  expect(isValid({ later: true, findings: [{ ...report.findings[0], later: true }] })).toBe(true)
  expect(isValid({ verdict: undefined })).toBe(false)
  expect(isValid({ version: 2 })).toBe(false)
  expect(isValid({ findings: [{ ...report.findings[0], status: 'passed' }] })).toBe(false)
})
