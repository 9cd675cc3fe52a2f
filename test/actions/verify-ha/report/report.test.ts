import { expect, test } from '@jest/globals'
import { withStandIns } from '../../../../src/actions/verify-ha/mark-stand-ins.ts'
import { conclusionOf } from '../../../../src/actions/verify-ha/report/conclusion.ts'
import { reportHtml } from '../../../../src/actions/verify-ha/report/html.ts'
import { reportJunit } from '../../../../src/actions/verify-ha/report/junit.ts'
import { logReport } from '../../../../src/actions/verify-ha/report/log-report.ts'
import { reportMarkdown } from '../../../../src/actions/verify-ha/report/markdown.ts'
import { type Finding, type Report, verdictOf } from '../../../../src/actions/verify-ha/report/report.ts'
import { reportText } from '../../../../src/entry/cli/screen/report-text.ts'
import type { StandIn } from '../../../../src/platform/aws/stand-ins.ts'
import { createLog, formatEntry, type Level } from '../../../../src/runtime/log.ts'

const finding = (change: Partial<Finding> = {}): Finding => ({
  kind: 'check',
  name: 'etcd',
  claim: 'Every server is a voter.',
  status: 'pass',
  detail: '3 voters, quorum 2',
  evidence: ['pr-42-server-1: healthy, leader'],
  figures: [],
  seconds: 1.26,
  ...change,
})
const GATES = ['leases', 'conformance', 'connectivity'].map((name) => finding({ name }))
const FAILED = finding({
  name: 'connectivity',
  status: 'fail',
  detail: '5 of 6 pairs reached; a → b',
  remedy: 'Open UDP 8472.',
})
const DRILL = finding({
  kind: 'drill',
  name: 'lose-one-server',
  detail: 'writes stopped for 6.0 s',
  figures: [
    { name: 'longest write gap', value: 6_040, unit: 'ms' },
    { name: 'writes refused', value: 2, unit: 'count' },
  ],
})

const report = (findings: Finding[], change: Partial<Report> = {}): Report => ({
  version: 1,
  cluster: 'pr-42',
  region: 'eu-west-1',
  rke2Version: 'v1.35.4+rke2r1',
  verdict: verdictOf(findings),
  startedAt: '2026-11-21T15:00:00.000Z',
  seconds: 12.3,
  findings,
  topology: [
    {
      name: 'pr-42-server-1',
      role: 'server',
      zone: 'eu-west-1a',
      instanceId: 'i-1',
      instanceType: 't3.large',
      address: '172.31.0.11',
    },
    {
      name: 'pr-42-agent-1',
      role: 'agent',
      zone: 'eu-west-1b',
      instanceId: 'i-2',
      instanceType: 't3.large',
      address: '172.31.16.11',
    },
  ],
  ...change,
})

test.each<[string, Pick<Finding, 'status'>[], string]>([
  ['all pass', [{ status: 'pass' }, { status: 'pass' }], 'pass'],
  ['a warning', [{ status: 'pass' }, { status: 'warn' }], 'pass'],
  ['a skip', [{ status: 'pass' }, { status: 'skip' }], 'pass'],
  ['one failure', [{ status: 'pass' }, { status: 'fail' }], 'fail'],
  ['only skips', [{ status: 'skip' }], 'fail'],
  ['nothing', [], 'fail'],
])('verdict: %s', (_name, findings, verdict) => {
  expect(verdictOf(findings)).toBe(verdict)
})

test('the summary of a healthy cluster', () => {
  const markdown = reportMarkdown(report([finding(), ...GATES, DRILL]))
  expect(markdown).toMatch(
    /^## ✅ `pr-42` is healthy \(one server: no fault tolerance; not checked: quorum\)$/m,
  )
  expect(markdown).toMatch(/^\| ✅ \| etcd \| 3 voters, quorum 2 \| 1.3 s \|$/m)
  expect(markdown).toMatch(/^\| longest write gap \| 6.0 s \|$/m)
  expect(markdown).toMatch(/^\| writes refused \| 2 \|$/m)
  expect(markdown).toMatch(/^\| pr-42-server-1 \| server \| eu-west-1a \|/m)
  expect(markdown).not.toMatch(/What to do/)
})

test.each<[string, Partial<Finding>[], string]>([
  [
    'a warning about availability',
    [{ name: 'zones', status: 'warn', remedy: 'x', reducesAvailability: true }],
    'not checked: quorum; warnings: zones',
  ],
  [
    'checks that were not selected',
    [
      { name: 'etcd', status: 'skip', skipReason: 'not-chosen' },
      { name: 'api', status: 'skip', skipReason: 'not-chosen' },
    ],
    'not checked: quorum, etcd, api',
  ],
])('%s: the cluster is not called highly available', (_name, more, reserve) => {
  const markdown = reportMarkdown(report([...GATES, ...more.map(finding)]))
  expect(markdown).toContain(`## ✅ \`pr-42\` passed the selected checks (${reserve})\n`)
})

test('a check of something that the cluster doesn’t have is no caveat', () => {
  const none = finding({ name: 'balancer', status: 'skip', detail: 'this cluster has no load balancer' })
  const servers = report([]).topology.slice(0, 1)
  const topology = [...servers, ...servers, ...servers]
  expect(reportMarkdown(report([finding(), ...GATES, none], { topology }))).toMatch(
    /`pr-42` is highly available$/m,
  )
  const even = [...topology, ...servers]
  expect(reportMarkdown(report([finding(), ...GATES], { topology: even }))).toMatch(
    /`pr-42` passed the selected checks \(4 servers tolerate no more failures than 3\)$/m,
  )
})

test('the summary of a failure has the failed checks in its headline, and what to do', () => {
  const markdown = reportMarkdown(report([finding(), FAILED]))
  expect(markdown).toMatch(/^## ❌ `pr-42` is not highly available: connectivity$/m)
  expect(markdown).toMatch(
    /### ❌ connectivity\n\n.*Every server is a voter.*\nFound: 5 of 6 pairs reached; a → b.*\n\*\*What to do:\*\* Open UDP 8472\./,
  )
})

test('output of nodes can’t break the page', () => {
  const evil = finding({ detail: 'a | b <img src=x>\n# `c`', evidence: ['``` end <b>'] })
  const markdown = reportMarkdown(report([evil]))
  expect(markdown).toMatch(/\| a \\\| b &lt;img src=x> # \\`c\\` \|/)
  expect(markdown.match(/```/g)).toHaveLength(2)
})

test('the summary of a thousand nodes is readable', () => {
  const [one] = report([]).topology
  const topology = one ? Array.from({ length: 1000 }, () => one) : []
  const markdown = reportMarkdown(report([finding()], { topology }))
  expect(markdown.match(/\| pr-42-server-1 \|/g)).toHaveLength(60)
  expect(markdown).toMatch(/and 940 more/)
})

test('a thousand disconnected nodes fit into a summary, failures first', () => {
  const pairs = Array.from({ length: 200_000 }, (_, at) => `node-${at} → node-${at + 1}: no answer`)
  const lost = { ...FAILED, detail: pairs.join(', '), evidence: pairs }
  const findings = Array.from({ length: 12 }, () => lost)
  const markdown = reportMarkdown(report([finding(), ...findings]))
  // GitHub's limit is 1 MiB.
  expect(Buffer.byteLength(markdown)).toBeLessThan(512 * 1024)
  expect(markdown).toMatch(/```text\nconnectivity\n {2}node-0 → node-1: no answer\n/)
  expect(markdown).toContain('  … and 199900 more lines in ha-report.json')
})

test('failures and warnings become annotations, with what to do', () => {
  const lines: [Level, string][] = []
  const log = createLog(
    { write: (entry) => lines.push([entry.level, formatEntry(entry)]), mask: () => {} },
    () => 0,
  )
  logReport(
    report([finding(), FAILED, finding({ name: 'leases', status: 'warn', detail: 'two', remedy: 'Look.' })]),
    log,
  )
  expect(lines.map(([level, line]) => [level, line.trim().replace(/^0\.0s\s+/, '')])).toEqual([
    ['info', '✓ etcd: 3 voters, quorum 2'],
    ['error', '✗ connectivity: 5 of 6 pairs reached; a → b\n→ Open UDP 8472.'],
    ['warning', '! leases: two\n→ Look.'],
    ['info', 'pr-42 is not highly available: connectivity'],
  ])
})

test('without the check etcd, a failure says nothing about high availability', () => {
  const other = finding({ status: 'skip', skipReason: 'not-chosen' })
  expect(reportMarkdown(report([FAILED, other]))).toMatch(
    /^## ❌ `pr-42` failed the selected checks: connectivity$/m,
  )
})

test('many checks that were not chosen are counted in the title', () => {
  const others = Array.from({ length: 18 }, () => finding({ status: 'skip', skipReason: 'not-chosen' }))
  expect(reportMarkdown(report([finding(), ...others]))).toMatch(
    /passed the selected checks \(not checked: quorum, conformance, connectivity, 18 others\)$/m,
  )
})

test.each([
  [{ done: 2 }, 'pass', 'pass', 'upgraded from v1 to v2, 2 of 2 nodes'],
  [
    { done: 2 },
    'pass',
    'fail',
    'upgraded from v1 to v2, 2 of 2 nodes, and passed its checks, but had a failure during upgrade',
  ],
  [{ done: 2 }, 'fail', 'pass', 'upgraded from v1 to v2, 2 of 2 nodes, but is not highly available: etcd'],
  [{ done: 1 }, 'pass', 'fail', 'stopped upgrading from v1 to v2 after 1 of 2 nodes'],
  [{ done: 0, from: 'v2' }, 'pass', 'fail', 'stopped restarting with v2 after 0 of 2 nodes'],
])('the heading of an upgrade: %j, checks %s, measurement %s', (upgrade, checks, measurement, heading) => {
  const findings = [
    ...GATES,
    { name: 'etcd', status: checks },
    { name: 'upgrade', change: true, status: measurement },
  ]
  const upgraded = {
    verdict: checks === 'pass' ? measurement : 'fail',
    findings,
    topology: [],
    upgrade: { from: 'v1', to: 'v2', nodes: 2, ...upgrade },
  }
  expect(conclusionOf(upgraded)).toBe(heading)
})

const CLOUD: StandIn[] = ['AWS', 'machines']
const EVERYTHING: StandIn[] = [...CLOUD, 'RKE2', 'Cilium']
const MIXED = [
  ...['etcd', 'nodes', 'cilium', 'zones', 'balancer', 'lose-leader'].map((name) => finding({ name })),
  finding({ name: 'mesh', status: 'skip' }),
]
const markedIn = ({ findings }: Report) => findings.flatMap(({ name, simulated }) => (simulated ? name : []))

test.each<[StandIn[], string[]]>([
  [[], []],
  [CLOUD, ['zones', 'balancer', 'lose-leader']],
  [
    [...CLOUD, 'Cilium'],
    ['cilium', 'zones', 'balancer', 'lose-leader'],
  ],
  [EVERYTHING, ['nodes', 'cilium', 'zones', 'balancer', 'lose-leader']],
])('with the stand-ins %j, these results are marked: %j', (standIns, marked) => {
  expect(markedIn(withStandIns(report(MIXED), standIns))).toEqual(marked)
})

test('the load balancer of own machines is real', () => {
  const topology = report([]).topology.map((node) => ({ ...node, instanceId: 'mi-1' }))
  expect(markedIn(withStandIns(report(MIXED, { topology }), CLOUD))).toEqual(['zones', 'lose-leader'])
})

function logOf(shown: Report): string {
  const lines: string[] = []
  logReport(
    shown,
    createLog({ write: (entry) => lines.push(formatEntry(entry)), mask: () => {} }, () => 0),
  )
  return lines.join('\n')
}

test.each<[string, (shown: Report) => string]>([
  ['screen', (shown) => reportText(shown, 200)],
  ['log', logOf],
  ['job summary', reportMarkdown],
  ['web page', reportHtml],
])('the %s says what is simulated', (_, show) => {
  const real = report([finding(), finding({ name: 'zones', detail: '3 zones' })])
  expect(show(real)).not.toMatch(/simulat/i)
  const simulated = show(withStandIns(real, EVERYTHING))
  expect(simulated).toMatch(/In a simulation, `?pr-42`? is /)
  expect(simulated).toContain('Simulated: AWS, machines, RKE2, Cilium. Real: etcd. No containers run.')
  expect(simulated).toContain('3 zones (simulated)')
  expect(simulated).not.toContain('quorum 2 (simulated)')
  const onSandboxes = show(withStandIns(real, CLOUD))
  expect(onSandboxes).not.toMatch(/simulat/i)
  expect(onSandboxes.match(/The machines are sandboxes/g)).toHaveLength(1)
  expect(withStandIns(real, CLOUD).findings[1].simulated).toEqual(['AWS'])
})

test('JUnit says what is simulated, and keeps the names of its tests', () => {
  const junit = reportJunit(withStandIns(report([finding({ name: 'zones', detail: '3 zones' })]), EVERYTHING))
  expect(junit).toMatch(/<testsuite name="pr-42 \(simulated\)".*name="zones".*3 zones \(simulated\)/s)
})
