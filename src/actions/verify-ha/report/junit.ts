import { escapeText } from './markup.ts'
import type { Finding, Report } from './report.ts'
import { forDisplay, simulationMark, simulationPrefix } from './simulation.ts'

/** The report as JUnit XML, for tools that show test results. JUnit has no warnings: they count as passed, with their text as output. */
export function reportJunit(report: Report): string {
  const { cluster, findings, seconds, startedAt } = forDisplay(report)
  const count = (of: Finding['status']) => findings.filter(({ status }) => status === of).length
  const counts = {
    tests: findings.length,
    failures: count('fail'),
    errors: 0,
    skipped: count('skip'),
    time: seconds.toFixed(3),
  }
  const name = `${cluster}${simulationPrefix(report) && simulationMark(report)}`
  // The format's schema allows neither milliseconds nor a time zone.
  const suite = { name, ...counts, timestamp: startedAt.slice(0, 19) }
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: 'rke2-action', ...counts })}>`,
    `  <testsuite${attributes(suite)}>`,
    ...findings.flatMap((finding) => testCase(cluster, finding)),
    '  </testsuite>',
    '</testsuites>\n',
  ].join('\n')
}

function testCase(cluster: string, finding: Finding): string[] {
  const { kind, name, claim, status, remedy, evidence, seconds } = finding
  // The simulation mark stays out of the name, by which tools follow a test from run to run.
  const detail = `${finding.detail}${simulationMark(finding)}`
  const faultLines = finding.faults?.flatMap((fault) => [fault.detail, `→ ${fault.remedy}`])
  const found = faultLines ?? [detail, ...(finding.facts ?? []), ...(remedy ? [`→ ${remedy}`] : [])]
  const text = [...found, `Expected: ${claim}`, ...evidence].join('\n')
  const result = {
    pass: '',
    warn: '',
    fail: `      <failure${attributes({ message: detail, type: kind })}>${escapeText(text)}</failure>\n`,
    skip: `      <skipped${attributes({ message: detail })}/>\n`,
  }[status]
  const output = { pass: text, warn: `WARNING: ${text}`, fail: '', skip: '' }[status]
  const systemOut = output ? `      <system-out>${escapeText(output)}</system-out>\n` : ''
  return [
    `    <testcase${attributes({ classname: `${cluster}.${kind}`, name, time: seconds.toFixed(3) })}>`,
    `${result}${systemOut}    </testcase>`,
  ]
}

const attributes = (values: Readonly<Record<string, string | number>>) =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeText(String(value)).replaceAll('\n', '&#10;')}"`)
    .join('')
