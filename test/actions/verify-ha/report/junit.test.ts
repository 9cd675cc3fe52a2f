import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { reportJunit } from '../../../../src/actions/verify-ha/report/junit.ts'
import { reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'

const report = reportSchema.parse(
  JSON.parse(readFileSync('test/fixtures/report/version-1-fail.json', 'utf8')),
)

test('a failed report as JUnit', () => {
  const xml = reportJunit(report)
  expect(xml).toContain(
    '<testsuite name="pr-42" tests="10" failures="5" errors="0" skipped="2" time="0.000" timestamp="2026-11-21T15:00:00">',
  )
  expect(xml).toMatch(
    /name="etcd" time="\d\.\d{3}">\n +<failure message="degraded: 2 of 3 voters .*" type="check">/,
  )
  expect(xml).toContain('<skipped message="not chosen"/>')
  expect(xml.match(/<testcase /g)).toHaveLength(10)
})

test('a warning passes with its text, and output of nodes can’t break the file', () => {
  const [first] = report.findings
  if (!first) throw new Error('no finding')
  const odd = { ...first, status: 'warn' as const, detail: 'a < b & "c"\u0007\u001b[1m', remedy: 'Look.' }
  const xml = reportJunit({
    ...report,
    findings: [odd, { ...odd, status: 'fail', detail: 'two\nlines "x"' }],
  })
  expect(xml).toContain('<system-out>WARNING: a &lt; b &amp; &quot;c&quot;[1m\n→ Look.')
  expect(xml).toContain('message="two&#10;lines &quot;x&quot;"')
})
