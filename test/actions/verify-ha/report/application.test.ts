import { describe, expect, test } from '@jest/globals'
import { headlineOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import type { Finding, Report } from '../../../../src/actions/verify-ha/report/report.ts'
import { reportText } from '../../../../src/entry/cli/screen/report-text.ts'
import { SAMPLE } from './sample.ts'

const drill = (name: string, lost: boolean, part = 'Deployment shop/db'): Finding => ({
  ...{ kind: 'drill', name, claim: '', status: 'pass', detail: '', evidence: [], seconds: 1 },
  application: 'survived',
  parts: [{ name: part, foundBy: 'probe', singleNode: true, pods: [{ name: 'db-0', node: 'n1', lost }] }],
  notTested: [{ name: 'Deployment shop/mail', node: 'n2' }],
  figures: [
    { name: 'writes accepted', value: 9, unit: 'count' },
    { name: 'target removed after', value: 0.2, unit: 's' },
    { name: 'probes answered', value: 9, unit: 'count' },
  ],
})

const reportWith = (...drills: Finding[]): Report => ({
  ...SAMPLE,
  simulated: undefined,
  findings: [...SAMPLE.findings.filter(({ kind }) => kind === 'check'), ...drills],
})

describe.each<[string, (report: Report) => string]>([
  ['screen', (report) => reportText(report, 200)],
  ['job summary', reportMarkdown],
  ['web page', reportHtml],
])('the %s', (_, show) => {
  const report = reportWith(drill('lose-leader', true))

  test('shows the application before anything about the cluster', () => {
    const [start] = show(report).split(/etcd|Topology|writes accepted/)
    expect(start).toMatch(/shop\/db.*n1 \(lost\).*Not tested: Deployment shop\/mail.*probes answered/s)
  })

  test('shows what AWS says only if AWS is real', () => {
    const [{ instanceId, instanceType, zone }] = report.topology
    for (const text of [instanceId, instanceType, zone, report.region, 'target removed after']) {
      expect(show(report)).toContain(text)
      expect(show({ ...report, simulated: ['AWS', 'machines'] })).not.toContain(text)
    }
  })
})

test('the name of a part stays text', () => {
  const report = reportWith(drill('lose-leader', false, '<img src=x>'))
  for (const show of [reportHtml, reportMarkdown]) expect(show(report)).not.toMatch(/(?<!\\)<img/)
})

test('the headline does not name a part that another drill has hit', () => {
  expect(headlineOf(reportWith(drill('lose-leader', false), drill('lose-agent', true)))).toMatch(
    /survived lose-leader, lose-agent$/,
  )
})

test('a failure of the cluster is not shown as one of the application', () => {
  const failed = { ...drill('lose-leader', true), status: 'fail' as const, application: undefined }
  const summary = reportMarkdown(reportWith(failed))
  expect(summary).not.toContain('Your application')
  expect(summary).toContain('probes answered')
})
