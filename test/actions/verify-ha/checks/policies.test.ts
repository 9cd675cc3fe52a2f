import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { parseAllDocuments } from 'yaml'
import { evaluatePolicies, policies } from '../../../../src/actions/verify-ha/checks/policies.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { ISOLATION_POLICY } from '../../../../src/actions/verify-ha/checks/probes/policies-script.ts'
import { runCheck } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { aContext, healthy } from './a-context.ts'

test.each([
  ['enforced', [true, false, false], 'pass', /^isolated pods can reach only each other/],
  [
    'not enforced',
    [true, true, true],
    'fail: denied-connected',
    /: other → production-1, production-1 → other$/,
  ],
  ['one direction only', [true, false, true], 'fail: denied-connected', /: production-1 → other$/],
  ['too strict', [false, false, false], 'fail: allowed-blocked', /: production-1 → production-2$/],
])('%s', (_name, connected, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  const verdict = evaluatePolicies({ connected, end: true })
  expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
  expect('remedy' in verdict).toBe(status === 'fail')
})

test('nothing is measured if policies are turned off on purpose', async () => {
  const context = aContext((script, node) => {
    const answer = healthy(script, node) as { cilium: object }
    return script.name === 'check-cluster'
      ? { ...answer, cilium: { ...answer.cilium, enforces: false } }
      : answer
  })
  expect((await runCheck(policies, gatherFacts(context))).verdict).toMatchObject({ status: 'skip' })
  expect(context.scripts).toEqual(['check-cluster'])
})

test('the example in the documentation is the tested policy', () => {
  const [, yaml = ''] =
    /## The policy of the check[\s\S]*?```yaml\n([\s\S]*?)```/.exec(
      readFileSync('actions/verify-ha/README.md', 'utf8'),
    ) ?? []
  const [isolation] = parseAllDocuments(yaml).map((document) => document.toJS())
  expect(isolation).toMatchObject({ kind: ISOLATION_POLICY.kind, metadata: ISOLATION_POLICY.metadata })
  expect(isolation.spec).toMatchObject({
    ...ISOLATION_POLICY.spec,
    egress: expect.arrayContaining(ISOLATION_POLICY.spec.egress),
  })
})
