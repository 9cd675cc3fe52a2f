import { expect, test } from '@jest/globals'
import type { NodeProbe } from '../../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import { evaluateConformance } from '../../../../../src/actions/verify-ha/checks/test-runs/evaluate-conformance.ts'
import { fail, pass, warn } from '../../../../../src/actions/verify-ha/checks/verdict/check.ts'
import {
  applyKnownFailures,
  type KnownFailure,
  knownFailures,
} from '../../../../../src/actions/verify-ha/checks/verdict/known-failures.ts'
import { aNode } from '../a-cluster.ts'
import { evaluateHosts } from '../evaluate-hosts.ts'

const NOW = Date.parse('2026-11-21T15:00:00Z')
const known = (pattern: string, until = '2026-11-21'): KnownFailure => ({
  check: 'connectivity',
  pattern,
  reason: 'ticket 7',
  until,
})
const lost = (...failures: string[]) =>
  fail('pairs-unreached', '2 pairs lost', 'Open it.', { failures, evidence: ['a line'], figures: [] })

test('only known failures: a warning that still reduces availability, with the reason', () => {
  const verdict = lost('x-agent-1 → x-server-1 (pod): no answer', 'x-agent-2 → x-server-1 (pod): no answer')
  expect(applyKnownFailures(verdict, [known('agent-* → *-server-1 (pod)')], NOW)).toEqual({
    status: 'warn',
    code: 'known-failures',
    detail: 'known failures only: 2 pairs lost',
    remedy: 'Open it.',
    figures: [],
    evidence: ['known until 2026-11-21: agent-* → *-server-1 (pod) (ticket 7)', 'a line'],
    notes: [],
    reducesAvailability: true,
  })
})

test('a new failure beside a known one still fails, and is named', () => {
  expect(applyKnownFailures(lost('a → b', 'b → c'), [known('a → b')], NOW)).toMatchObject({
    status: 'fail',
    evidence: ['not known: b → c', expect.stringMatching(/^known until/), 'a line'],
  })
})

test('expired entries, and those without a match, are reported', () => {
  expect(applyKnownFailures(lost('a → b'), [known('a → b', '2026-11-20')], NOW)).toMatchObject({
    status: 'fail',
    notes: ['known-failures: "a → b" was accepted until 2026-11-20. Fix the failure, or set a later date'],
  })
  expect(applyKnownFailures(pass('all reached'), [known('a → b')], NOW)).toMatchObject({
    status: 'pass',
    notes: ['known-failures: "a → b" no longer fails. Remove the entry'],
  })
})

test('a warning about known failures only is a pass; an expired entry is reported there too', () => {
  const verdict = warn('ports-blocked', 'a port is closed', 'Open it.', {
    failures: ['x-agent-1 → x-agent-2: TCP 4244'],
  })
  expect(applyKnownFailures(verdict, [known('TCP 4244')], NOW)).toEqual({
    status: 'pass',
    detail: 'known failures only: a port is closed',
    evidence: ['known until 2026-11-21: TCP 4244 (ticket 7)'],
    notes: [],
  })
  expect(applyKnownFailures(verdict, [known('TCP 4244', '2026-11-20')], NOW)).toMatchObject({
    status: 'warn',
    notes: [expect.stringMatching(/was accepted until 2026-11-20/)],
  })
})

test('a check that could not run, or does not list every failure, is unchanged', () => {
  const verdict = fail('could-not-run', 'could not run', 'Read the log.')
  expect(applyKnownFailures(verdict, [known('*')], NOW)).toBe(verdict)
})

const probe = (index: number, failed: NodeProbe['failed']) => ({
  node: aNode('agent', index),
  answer: {
    error: '',
    blocked: [],
    reached: 2 - failed.length,
    failed,
    slowestMs: 1,
    slowestTo: '',
  } as unknown as NodeProbe,
})

test('connectivity accepts lost pairs, unless some are only counted', () => {
  const failed = { path: 'pod', why: 'no answer', count: 1, to: ['pr-42-agent-2'] } as const
  const statusOf = (hosts) =>
    evaluateHosts(hosts, { wireguard: false }, () => ({ has: () => true, title: '' })).status
  expect(statusOf([probe(1, [{ ...failed, to: [...failed.to] }]), probe(2, []), probe(3, [])])).toBe('warn')
  const some = [{ ...failed, count: 2, to: [...failed.to] }]
  const nodes = [
    { ...probe(1, some), answer: { ...probe(1, some).answer, reached: 0 } },
    probe(2, []),
    probe(3, []),
  ]
  expect(statusOf(nodes)).toBe('fail')
})

test('conformance lists each failed test, if all have run', () => {
  const run = (passed: number) =>
    evaluateConformance(
      {
        phase: 'Failed',
        reason: '',
        node: 'a',
        total: 5,
        done: passed + 1,
        causes: [],
        failed: 1,
        continued: false,
        cleaned: true,
        end: true,
        lines: [
          `Ran ${passed + 1} of 9 Specs in 2.0 seconds`,
          `FAIL! -- ${passed} Passed | 1 Failed`,
          '[FAIL] [sig-node] Pods should be submitted and removed',
        ],
      },
      { leastTests: 5, namespace: '' },
    )
  expect(run(4)).toMatchObject({ failures: ['[sig-node] Pods should be submitted and removed'] })
  expect(run(2)).not.toHaveProperty('failures')
})

test('all errors of the file are reported at once', () => {
  const parse = (text: string) => knownFailures.safeParse(text)
  expect(
    parse('- {check: conformance, pattern: "[sig-node] Pods", reason: ticket 7, until: 2027-03-01}').data,
  ).toEqual([{ check: 'conformance', pattern: '[sig-node] Pods', reason: 'ticket 7', until: '2027-03-01' }])
  expect(parse('').data).toEqual([])
  const faults = parse('- {check: etcd, pattern: x, until: 2027-02-30}\n- {check: conformance, why: x}').error
  expect(faults?.issues.map(({ message }) => message)).toEqual([
    'failure 1: check: must be connectivity, ports, conformance, cis or connectivity-test',
    'failure 1: reason: is required',
    'failure 1: until: "2027-02-30" is not a date, such as 2027-03-01',
    ...['pattern', 'reason', 'until'].map((key) => `failure 2: ${key}: is required`),
    'failure 2: unknown key "why"; valid keys are check, pattern, reason, until',
  ])
  const empty = parse('- {check: cis, pattern: , reason: x, until: 2027-03-01}').error
  expect(empty?.issues.map(({ message }) => message)).toEqual(['failure 1: pattern: is required'])
  expect(parse('pattern: x').error?.issues[0]?.message).toMatch(/^must be a list/)
  expect(parse('missing.yaml').error?.issues[0]?.message).toMatch(/^there is no file missing.yaml/)
})
