import { expect, test } from '@jest/globals'
import {
  connectivityTest,
  connectivityTestManifest,
} from '../../../../src/actions/verify-ha/checks/connectivity-test.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { CONNECTIVITY_TEST_RUNS } from '../../../../src/actions/verify-ha/checks/test-runs/connectivity-test-modes.ts'
import { runCheck } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { aContext, healthy } from './a-context.ts'

const { smoke: SMOKE, offline: OFFLINE, full: FULL } = CONNECTIVITY_TEST_RUNS
const NAMESPACE = `${SMOKE.namespace}-1`

/** As cilium-cli reads `--test` (Parameters.testEnabled). */
const selects = ({ tests }: typeof SMOKE, name: string) => {
  const matches = (test: string) => new RegExp(test.replace(/^!/, '')).test(name)
  const [left, run] = [true, false].map((is) => tests.filter((test) => test.startsWith('!') === is))
  return !left?.some(matches) && (!run?.length || run.some(matches))
}
test.each([
  ['no-policies/pod-to-pod', true, true, true],
  ['all-ingress-deny/pod-to-pod', false, true, true],
  ['no-policies/pod-to-world', false, false, true],
  ['to-cidr-external/pod-to-cidr', false, false, true],
  ['no-policies/pod-to-hostport', false, false, false],
  ['check-log-errors/no-errors-in-logs', false, false, false],
])('%s: smoke %s, offline %s, full %s', (name, ...expected) => {
  expect([SMOKE, OFFLINE, FULL].map((run) => selects(run, name))).toEqual(expected)
})

test('with one node for test pods, cilium-cli gets --single-node, as it would wait for another one', async () => {
  const manifests: string[] = []
  const verdictWith = async (taints: string[][], taintCounts: number[]) => {
    const context = aContext((script, node) => {
      if (script.name === 'check-cluster')
        return { ...(healthy(script, node) as object), taints, taintCounts }
      if (script.name === 'check-connectivity-test-stop') return { end: true }
      if (script.name !== 'check-connectivity-test-start') return healthy(script, node)
      manifests.push(script.settings['MANIFEST'] ?? '')
      const last = `All 3 tests (40 actions) successful, 110 tests skipped`
      const state = { reason: '', node: 'n', total: 3, done: 3, failed: 0, continued: false }
      return { ...state, phase: 'Succeeded', lines: [last], cleaned: true, end: true }
    })
    return (await runCheck(connectivityTest, gatherFacts(context))).verdict.status
  }
  const server = ['CriticalAddonsOnly']
  expect(await verdictWith([[], server], [3, 3])).toBe('pass')
  expect(await verdictWith([[], server], [1, 3])).toBe('pass')
  // Its only other agent is for special pods.
  expect(await verdictWith([[], server, ['gpu']], [1, 3, 1])).toBe('pass')
  expect(await verdictWith([[], ['gpu']], [3, 1])).toBe('pass')
  expect(await verdictWith([[], ['node.cilium.io/agent-not-ready']], [1, 1])).toBe('pass')
  expect(manifests.map((text) => text.includes('--single-node'))).toEqual([false, true, true, false, false])
})

test('its pod can run in a cluster with restricted pods, and the tests in namespaces without', () => {
  const objects = connectivityTestManifest(SMOKE, { singleNode: false })
  expect(objects.slice(0, 3)).toEqual(
    [NAMESPACE, 'cilium-test-ccnp1', 'cilium-test-ccnp2'].map((name) =>
      expect.objectContaining({
        metadata: {
          name,
          labels: expect.objectContaining({ 'pod-security.kubernetes.io/enforce': 'privileged' }),
        },
      }),
    ),
  )
  expect(objects.at(-1)).toMatchObject({
    metadata: { namespace: SMOKE.namespace },
    spec: { containers: [{ securityContext: { runAsNonRoot: true }, workingDir: '/tmp' }] },
  })
})
