import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { type Finding, type Report, reportSchema } from '../../../../src/actions/verify-ha/report/report.ts'

const read = (file: string) => reportSchema.parse(JSON.parse(readFileSync(file, 'utf8')))
const SAMPLE = read('test/actions/verify-ha/report/sample-report.json')

/** The same report, with some fields of one finding changed. */
const withFinding = (name: string, change: Partial<Finding>, report = SAMPLE): Report => ({
  ...report,
  findings: report.findings.map((one) => (one.name === name ? { ...one, ...change } : one)),
})

/** Start tags with their attributes, parsed like in a browser. */
const tagsOf = (page: string) => page.match(/<[a-z!/][^\s>]*(?:\s+[^\s=>"]+(?:="[^"]*")?)*\s*>/gi) ?? []
/** The text of a page, without markup. */
const textOf = (page: string) =>
  page
    .replace(/<style>.*<\/style>/s, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')

const DRILL = {
  requests: [
    {
      what: 'writes',
      stepSeconds: 1,
      answered: [9, 0, 0, 8],
      failed: [0, 1, 0, 0],
      gaps: [{ after: 1, seconds: 2 }],
    },
  ],
  events: [{ after: 1.2, what: 'demo-server-1 lost power' }],
}

test('the verdict comes first, then what to do, the cluster, drills, connections and all checks', () => {
  const failed = { status: 'fail', detail: 'quorum lost', remedy: 'Start demo-server-2.' } as const
  const page = textOf(reportHtml({ ...withFinding('etcd', failed), verdict: 'fail' }))
  const order = [
    '✗ demo is not highly available: etcd',
    'quorum lost',
    'Start demo-server-2.',
    'Load balancer: 6 targets healthy',
    'eu-west-1a demo-server-1',
    'longest write gap',
    'Connections',
    'Ran 5 of 5 Specs',
  ]
  const places = order.map((text) => page.indexOf(text))
  expect(places).toEqual(places.toSorted((one, other) => one - other))
  expect(places).not.toContain(-1)
})

test('needs no scripts, no other files and no network', () => {
  const page = reportHtml(withFinding('lose-one-server', DRILL))
  expect(page).not.toMatch(/<(script|link|img|iframe|base)|\s(src|href|on\w+)=|url\(|@import/i)
  expect(page).toContain("default-src 'none'")
})

test('text from other sources is escaped everywhere', () => {
  const full = withFinding('connectivity', {
    status: 'fail',
    remedy: 'x',
    unreached: [{ from: 'demo-agent-1', to: ['demo-agent-2'], count: 1, path: 'pod', why: 'x' }],
  })
  const report = withFinding('lose-one-server', DRILL, full)
  const fixed = new Set(['status', 'kind', 'unit', 'role', 'verdict', 'path', 'startedAt'])
  const evil = JSON.parse(JSON.stringify(report), (key, value) =>
    typeof value === 'string' && !fixed.has(key) ? `${value}"'><script>x</script>&lt;\u001b` : value,
  )
  // Names of checks are constants, and the page uses some of them.
  const findings = evil.findings.map((one: Finding, at: number) => ({
    ...one,
    name: report.findings[at]?.name,
  }))
  const page = reportHtml(reportSchema.parse({ ...evil, findings }))
  const names = (tags: readonly string[]) => tags.map((tag) => tag.split(/[\s>]/)[0])
  expect(names(tagsOf(page))).toEqual(names(tagsOf(reportHtml(report))))
  expect(page).toContain('&lt;script&gt;x&lt;/script&gt;&amp;lt;')
})

test('a drill has its curve: outages, answered and failed requests, events', () => {
  const page = reportHtml(withFinding('lose-one-server', DRILL))
  expect(page).toContain('viewBox="0 0 4 9"')
  expect(page).toContain('<path class="outage" d="M1.00 0V9h2.00V0z"/>')
  expect(page).toContain('<path class="fail" d="M1 9V8h1V9z"/>')
  expect(textOf(page)).toContain('1.2 s: demo-server-1 lost power')
})

test('connections that fail are marked in the row of the node that tried', () => {
  const unreached = [
    { from: 'demo-agent-3', to: ['demo-server-1'], count: 1, path: 'pod' as const, why: 'no answer' },
  ]
  const page = reportHtml(withFinding('connectivity', { status: 'fail', unreached }))
  expect(page).toMatch(
    /<th>agent-3<td class="fail" title="agent-3 → server-1: no answer">✗(<td class="pass">✓){4}<td>\n/,
  )
  // A check that failed before it tried any has no list.
  const findings = SAMPLE.findings.map(({ unreached: _, ...one }) => one)
  const unlisted = reportHtml(withFinding('connectivity', { status: 'fail' }, { ...SAMPLE, findings }))
  expect(unlisted).not.toContain('Connections')
})

test('seven servers and a thousand agents without any connection: below 2 MB, and summarized', () => {
  const [server, agent] = ['server', 'agent'].map((role) => SAMPLE.topology.find((one) => one.role === role))
  if (!server || !agent) throw new Error('the sample has no machines')
  const machines = (some: typeof server, count: number) =>
    Array.from({ length: count }, (_, at) => ({
      ...some,
      name: `demo-${some.role}-${at + 1}`,
      zone: `eu-west-1${'abc'[at % 3]}`,
    }))
  const topology = [...machines(server, 7), ...machines(agent, 1000)]
  const names = topology.map(({ name }) => name)
  const evidence = names.flatMap((from) => names.slice(0, 40).map((to) => `${from} → ${to}: no answer`))
  const unreached = names.map((from) => ({
    from,
    to: names.slice(0, 5),
    count: 1006,
    path: 'pod' as const,
    why: 'no answer',
  }))
  const findings = SAMPLE.findings.map((one) => ({ ...one, detail: evidence.join(), evidence }))
  const page = reportHtml(
    withFinding('connectivity', { unreached }, { ...SAMPLE, startup: undefined, topology, findings }),
  )
  expect(Buffer.byteLength(page)).toBeLessThan(2_000_000)
  expect(page.match(/<tr>/g)).toHaveLength(7)
  expect(page).toMatch(/<th>agents eu-west-1b<td class="fail" .*<td>\?/)
  expect(textOf(page)).toContain('333 agents')
})

test('a gap that is shorter than a step of the chart is drawn, and colours are explained', () => {
  const gaps = [{ after: 1.5, seconds: 1.2 }]
  const requests = [{ what: 'writes', stepSeconds: 2, answered: [9, 4], failed: [0, 0], gaps }]
  const page = reportHtml(withFinding('lose-one-server', { ...DRILL, requests }))
  expect(page).toContain('<path class="outage" d="M0.75 0V9h0.60V0z"/>')
  expect(textOf(page)).toContain('Servers have a blue edge.')
})
