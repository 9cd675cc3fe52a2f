import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from '@jest/globals'
import { reportHtml } from '../../src/actions/verify-ha/report/html.ts'
import { reportFile } from '../../src/actions/verify-ha/report/report-file.ts'
import { withCurrentFields } from '../../src/migrations/report-fields.ts'

const directory = mkdtempSync(join(tmpdir(), 'reports-'))
afterAll(() => rmSync(directory, { recursive: true }))
cpSync('test/fixtures/report', directory, { recursive: true })
for (const name of readdirSync('test/fixtures/releases').filter((file) => file.endsWith('-report.json.gz')))
  writeFileSync(
    join(directory, basename(name, '.gz')),
    gunzipSync(readFileSync(`test/fixtures/releases/${name}`)),
  )

const read = (name: string) => reportFile.parse(join(directory, name)).report

test.each(readdirSync(directory))('%s opens whole, and becomes a page', (file) => {
  const report = read(file)
  expect(report).toMatchObject(JSON.parse(readFileSync(join(directory, file), 'utf8')))
  const page = reportHtml(report)
  for (const { name } of report.findings) expect(page).toContain(name)
})

test('a check that only says "not chosen" in words gets the field', () => {
  const marked = read('version-1-fail.json').findings.filter(({ skipReason }) => skipReason === 'not-chosen')
  expect(marked.map(({ detail }) => detail)).toEqual(['not chosen'])
})

test('so do the checks of an isolated cluster, and the requests of a probe', () => {
  const detail = 'the cluster is isolated: only its control plane is checked'
  const requests = ['writes', 'requests to the application from a-agent-1'].map((what) => ({
    what,
    gaps: [],
  }))
  expect(withCurrentFields({ findings: [{ detail }, { detail: '', requests }] }).findings).toMatchObject([
    { skipReason: 'isolated' },
    { skipReason: undefined, requests: [{ toApplication: false }, { toApplication: true }] },
  ])
})

test('outages are found in the intervals of a drill', () => {
  const [writes] = read('20440be9-report.json').findings.flatMap(({ requests }) => requests ?? [])
  expect(writes.gaps).toEqual([{ after: 2, seconds: 2 }])
})

test('a passed connectivity check without a list has no failed connections', () => {
  expect(reportHtml(read('version-1-pass.json'))).toContain('Connections')
})
