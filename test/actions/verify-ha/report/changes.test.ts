import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import {
  changesSince,
  changesTitle,
  compare,
  describeChanges,
} from '../../../../src/actions/verify-ha/report/changes.ts'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import { type Finding, type Report, reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'

const SAMPLE = reportSchema.parse(
  JSON.parse(readFileSync('test/actions/verify-ha/report/sample-report.json', 'utf8')),
)
const earlier = (
  changes: Readonly<Record<string, Partial<Finding>>>,
  change: Partial<Report> = {},
): Report => ({
  ...SAMPLE,
  startedAt: '2026-12-20T04:17:52.276Z',
  findings: SAMPLE.findings.map((one) => ({ ...one, ...changes[one.name] })),
  ...change,
})
/** Of the drill in the sample, in ms. */
const GAP = SAMPLE.findings
  .flatMap(({ figures }) => figures)
  .find(({ name }) => name === 'longest write gap')?.value
const linesSince = (before: Report, report = SAMPLE) => describeChanges(changesSince(before, report), report)

test('equal reports have no changes, and the times of drills can still be compared', () => {
  const changes = changesSince(earlier({}), SAMPLE)
  expect(changes).toMatchObject({ checks: [], nodes: { gone: [], added: [], replaced: [] } })
  expect(changes.outages).toContainEqual({
    drill: 'lose-one-server',
    name: 'longest write gap',
    unit: 'ms',
    before: GAP,
    after: GAP,
  })
  expect(linesSince(SAMPLE)).toEqual(['nothing'])
})

test('what fails now, what is fixed, another version, and outages', () => {
  const before = earlier(
    {
      etcd: { status: 'fail' },
      zones: { status: 'warn' },
      mesh: { status: 'pass' },
      'lose-one-server': { figures: [{ name: 'longest write gap', value: 6040, unit: 'ms' }] },
    },
    { rke2Version: 'v1.34.1+rke2r1' },
  )
  expect(linesSince(before)).toEqual([
    'fixed: etcd, zones',
    'no longer checked: mesh',
    `RKE2 v1.34.1+rke2r1 → ${SAMPLE.rke2Version}`,
    `lose-one-server, longest write gap: 6.0 s → ${(Number(GAP) / 1000).toFixed(1)} s`,
  ])
  expect(linesSince(SAMPLE, { ...before, rke2Version: SAMPLE.rke2Version })).toContain('newly failing: etcd')
})

test('deleted, new and replaced nodes', () => {
  const [first, second, ...others] = SAMPLE.topology
  if (!first || !second) throw new Error('the sample has no machines')
  const topology = [{ ...first, instanceId: 'i-1' }, { ...second, name: 'demo-server-9' }, ...others]
  expect(linesSince(SAMPLE, { ...SAMPLE, topology }).slice(0, 3)).toEqual([
    'removed nodes: server-2',
    'new nodes: server-9',
    'replaced nodes: server-1',
  ])
})

test('a new cluster with another name has the same nodes', () => {
  const topology = SAMPLE.topology.map((one, at) => ({
    ...one,
    name: one.name.replace('demo', 'pr-41'),
    instanceId: `i-${at}`,
  }))
  const changes = changesSince(earlier({}, { cluster: 'pr-41', topology }), SAMPLE)
  expect(changes.nodes).toEqual({ gone: [], added: [], replaced: [] })
  expect(changesTitle(changes)).toBe('Changes since 2026-12-20 04:17 UTC (pr-41)')
})

test('summary, page and JSON have them', () => {
  const report = compare(SAMPLE, { report: earlier({ etcd: { status: 'fail' } }) })
  expect(reportMarkdown(report)).toContain('### Changes since 2026-12-20 04:17 UTC\n\n- fixed: etcd')
  expect(reportHtml(report)).toContain('<h2>Changes since 2026-12-20 04:17 UTC</h2><ul><li>fixed: etcd</ul>')
  expect(reportSchema.parse(JSON.parse(JSON.stringify(report)))).toEqual(report)
  expect(compare(SAMPLE, undefined)).toEqual(SAMPLE)
})
