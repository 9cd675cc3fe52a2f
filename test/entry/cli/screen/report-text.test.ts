import { stripVTControlCharacters } from 'node:util'
import { expect, test } from '@jest/globals'
import type { Report } from '../../../../src/actions/verify-ha/report/report.ts'
import { reportText } from '../../../../src/entry/cli/screen/report-text.ts'

const finding = { claim: '', evidence: [], figures: [], seconds: 1 }

const report: Report = {
  version: 1,
  cluster: 'demo',
  region: 'eu-west-1',
  rke2Version: 'v1.35.4+rke2r1',
  verdict: 'fail',
  startedAt: '2026-01-01T00:00:00Z',
  seconds: 12,
  findings: [
    { ...finding, kind: 'check', name: 'etcd', status: 'pass', detail: '3 voters, one leader' },
    {
      ...finding,
      kind: 'check',
      name: 'connectivity',
      status: 'fail',
      detail: '2 of 6 pairs of nodes cannot reach one another',
      remedy: 'Open UDP 8472 between the nodes.',
    },
    {
      ...finding,
      kind: 'drill',
      name: 'lose-one-server',
      status: 'pass',
      detail: 'back again',
      figures: [
        { name: 'longest write gap', value: 3400, unit: 'ms' },
        { name: 'writes accepted', value: 60, unit: 'count' },
      ],
    },
  ],
  topology: [
    {
      name: 'demo-server-1',
      role: 'server',
      zone: 'eu-west-1a',
      instanceId: 'i-0a',
      instanceType: 't3.large',
      address: '172.31.0.5',
    },
    {
      name: 'demo-agent-1',
      role: 'agent',
      zone: 'eu-west-1b',
      instanceId: 'i-0b',
      instanceType: 't3.large',
      address: '172.31.16.5',
    },
  ],
}

test('a report as text: aligned, and as wide as the terminal', () => {
  const text = stripVTControlCharacters(reportText(report, 60))
  expect(text).toBe(`  ✗ demo is not highly available: connectivity
    1 server and 1 agent, RKE2 v1.35.4+rke2r1, eu-west-1;
    checked in 12 s.

  ✓ etcd             3 voters, one leader
  ✗ connectivity     2 of 6 pairs of nodes cannot reach one
                     another → Open UDP 8472 between the
                     nodes.
  ✓ lose-one-server  back again

  Drill lose-one-server
    longest write gap  3.4 s
    writes accepted    60

  Topology
    demo-server-1  eu-west-1a  t3.large  i-0a  172.31.0.5
    demo-agent-1   eu-west-1b  t3.large  i-0b  172.31.16.5`)
})

test('checks that were not chosen share one line', () => {
  const other = { ...finding, kind: 'check', status: 'skip', skipReason: 'not-chosen' } as const
  const findings = [...report.findings.slice(0, 1), { ...other, name: 'api' }, { ...other, name: 'nodes' }]
  const text = stripVTControlCharacters(reportText({ ...report, findings }, 80))
  expect(text).toContain('  ✓ etcd  3 voters, one leader\n  - 2 other checks not selected\n')
})

test('checks that only lack an answer because of another one share a line', () => {
  const because = { ...finding, kind: 'check', status: 'skip', follows: ['machines'] } as const
  const findings = [
    { ...because, name: 'etcd', detail: 'follows from machines: quorum lost' },
    { ...because, name: 'leases', detail: 'follows from machines', undecided: true },
    { ...because, name: 'nodes', detail: 'follows from machines', undecided: true },
  ]
  const text = stripVTControlCharacters(reportText({ ...report, findings }, 80))
  expect(text).toContain(
    '  - etcd  follows from machines: quorum lost\n  - unknown until this is fixed: leases, nodes\n',
  )
})

test('nothing but names of machines is wider than the terminal', () => {
  const [first] = report.findings
  const drill = {
    ...first,
    kind: 'drill',
    name: 'lose-leader',
    figures: [
      { name: 'leases taken over after', value: 16, unit: 's', expected: 'up to 17 s, and the write gap' },
      {
        name: 'failed requests through the load balancer',
        value: 22,
        unit: 'count',
        expected: 'all during the write gap, then a third',
      },
    ],
  }
  const cluster = 'a-cluster-with-a-long-name-in-a-region-that-is-far-away'
  const text = stripVTControlCharacters(reportText({ ...report, cluster, findings: [drill] }, 60))
  const [above] = text.split('  Topology')
  expect(above.split('\n').filter((line) => line.length > 60)).toEqual([])
})

test('a drill has its verdict in one line, and then a line for each fact', () => {
  const findings = [
    { ...finding, name: 'drill', summary: 'survived', facts: ['Lost: a', 'Not hit: b'], remedy: 'Add one.' },
  ]
  const text = stripVTControlCharacters(reportText({ ...report, findings }, 80))
  expect(text).toMatch(/drill {2}survived\n {11}- Lost: a\n {11}- Not hit: b\n {11}→ Add one\./)
})
