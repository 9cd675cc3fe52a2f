import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { withCurrentFields } from '../../src/migrations/report-fields.ts'
import { reportHtml } from '../../src/verify/report/html.ts'
import { reportFile } from '../../src/verify/report/report-file.ts'

const FILES = ['test/fixtures/report', 'test/fixtures/releases'].flatMap((folder) =>
  readdirSync(folder).flatMap((name) => (name.endsWith('.json') ? `${folder}/${name}` : [])),
)
const read = (file: string) => reportFile.parse(`test/fixtures/${file}.json`).report

test.each(FILES)('%s opens whole, and becomes a page', (file) => {
  const { report } = reportFile.parse(file)
  expect(report).toMatchObject(JSON.parse(readFileSync(file, 'utf8')))
  const page = reportHtml(report)
  for (const { name } of report.findings) expect(page).toContain(name)
})

test('a check that only says "not chosen" in words gets the field', () => {
  const marked = read('report/version-1-fail').findings.filter(
    ({ skipReason }) => skipReason === 'not-chosen',
  )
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
  const [writes] = read('releases/20440be9-report').findings.flatMap(({ requests }) => requests ?? [])
  expect(writes.gaps).toEqual([{ after: 2, seconds: 2 }])
})

test('a passed connectivity check without a list has no failed connections', () => {
  expect(reportHtml(read('report/version-1-pass'))).toContain('Connections')
})
