import { expect, test } from '@jest/globals'
import { evaluateCis, runOn } from '../../../../src/actions/verify-ha/checks/cis.ts'
import { pollScript } from '../../../../src/actions/verify-ha/checks/test-runs/test-run-scripts.ts'
import { ended, podApi } from './pod-api.ts'
import { runScript } from './run-script.ts'

const SERVER = runOn('server')

/** What `kube-bench run --json` prints for these controls, as its type OverallControls has it. */
function reportOf(...controls: readonly (readonly [id: string, text: string, status: string])[]): string {
  const count = (status: string) => controls.filter(([, , one]) => one === status).length
  const totals = {
    total_pass: count('PASS'),
    total_fail: count('FAIL'),
    total_warn: count('WARN'),
    total_info: count('INFO'),
  }
  const results = controls.map(([id, text, status]) => ({
    test_number: id,
    test_desc: text,
    audit: '/bin/ps -ef | grep kube-apiserver',
    type: '',
    remediation: `Set what ${id} asks for,\nthen restart RKE2.\n`,
    test_info: [],
    status,
    actual_value: '',
    scored: true,
    expected_result: '',
  }))
  const group = { section: '1.2', type: '', pass: 0, fail: 0, warn: 0, info: 0, desc: 'API server', results }
  const part = { id: '1', version: 'rke2-cis-1.8', text: 'Servers', node_type: 'master', tests: [group] }
  return JSON.stringify({ Controls: [{ ...part, ...totals }], Totals: totals })
}

const PASSED = ['1.2.1', 'Anonymous requests are refused', 'PASS'] as const
const BY_HAND = ['1.2.21', 'The timeout of requests fits', 'WARN'] as const
const OLD_LOGS = ['1.2.18', 'Audit logs are kept for 30 days', 'FAIL'] as const

async function verdictOn(log: string, pod: object = ended('Succeeded', 0)) {
  const { answer } = await runScript(pollScript(SERVER, 0), podApi(SERVER, pod, { log }))
  return evaluateCis(answer, 'kube-bench')
}

test('controls that pass, after a warning of kube-bench', async () => {
  expect(await verdictOn(`W0601 no kubelet in PATH\n${reportOf(PASSED, BY_HAND)}`)).toMatchObject({
    status: 'pass',
    detail: '1 control passed on pr-42-agent-1',
    evidence: ['pr-42-agent-1: 1 more is to be checked by hand'],
  })
})

test('a failed control has its number, its name and the fix, and can be a known failure', async () => {
  expect(await verdictOn(reportOf(PASSED, OLD_LOGS))).toMatchObject({
    status: 'fail',
    code: 'tests-failed',
    detail: expect.stringMatching(/^1 of 2 .* pr-42-agent-1 \(1.2.18 Audit logs are kept for 30 days\)$/),
    evidence: [
      'pr-42-agent-1: 1.2.18 Audit logs are kept for 30 days: Set what 1.2.18 asks for, then restart RKE2.',
      expect.stringContaining('by hand'),
    ],
    failures: ['1.2.18 Audit logs are kept for 30 days'],
  })
})

test.each([
  ['no control was tested', reportOf(BY_HAND), 'Succeeded', /no control was tested/],
  ['an empty report', reportOf(), 'Succeeded', /pod Succeeded/],
  ['a report that ends early', reportOf(PASSED).slice(0, -9), 'Succeeded', /pod Succeeded/],
  ['an error', 'unable to get benchmark version', 'Failed', /Failed, exit code 1/],
])('%s is a failure', async (_name, log, phase, detail) => {
  const verdict = await verdictOn(log, ended(phase, phase === 'Failed' ? 1 : 0))
  expect(verdict).toMatchObject({
    status: 'fail',
    code: 'tests-not-run',
    detail: expect.stringMatching(detail),
  })
  expect(verdict).not.toHaveProperty('failures')
})
