import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { runReport } from '../../../src/entry/cli/run-report.ts'

let directory: string
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'report-'))
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(directory, { recursive: true, force: true })
})

const show = (values: Record<string, string>) => runReport({ values, command: [], output: 'plain' })

test('a report is printed, and becomes a page beside it', async () => {
  const lines: string[] = []
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => lines.push(String(text)) > 0)
  const report = join(directory, 'old.json')
  copyFileSync('test/fixtures/report/version-1-fail.json', report)
  expect(await show({ report })).toBe(0)
  expect(lines.join('')).toContain('not highly available')
  expect(lines.join('')).toContain(`Web page: ${join(directory, 'old.html')}\n`)
  expect(readFileSync(join(directory, 'old.html'), 'utf8')).toContain('not highly available')
})

test('any other file is an error that says what is missing', async () => {
  const report = join(directory, 'other.json')
  await expect(show({ report })).rejects.toThrow(`report: there is no file ${report}`)
  writeFileSync(report, '{"version": 2}')
  await expect(show({ report })).rejects.toThrow(`${report} is not an ha-report.json of version 1 (version: `)
  writeFileSync(report, 'version: 1')
  await expect(show({ report })).rejects.toThrow(`${report} is not an ha-report.json`)
})
