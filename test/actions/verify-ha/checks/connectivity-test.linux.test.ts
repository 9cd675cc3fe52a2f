import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { pullFailure } from '../../../../local-cloud/src/simulated-rke2/kubelet/images.ts'
import { CILIUM_CLI_IMAGE } from '../../../../src/actions/verify-ha/checks/connectivity-test.ts'
import { CONNECTIVITY_TEST_RUNS } from '../../../../src/actions/verify-ha/checks/test-runs/connectivity-test-modes.ts'
import { evaluateConnectivityTest } from '../../../../src/actions/verify-ha/checks/test-runs/evaluate-connectivity-test.ts'
import {
  pollScript,
  stopScript,
} from '../../../../src/actions/verify-ha/checks/test-runs/test-run-scripts.ts'
import { applyKnownFailures } from '../../../../src/actions/verify-ha/checks/verdict/known-failures.ts'
import { createServer } from '../../../platform/nodes/scripts/serving-machine.ts'
import { ended, podApi } from './pod-api.ts'
import { runScript } from './run-script.ts'

const { smoke: SMOKE, full: FULL } = CONNECTIVITY_TEST_RUNS
const NAMESPACE = `${SMOKE.namespace}-1`

/** What the node reports about a pod with this log, and the verdict on it. */
async function verdictOn(pod: object, log: string) {
  const { answer } = await runScript(pollScript(SMOKE, 0), podApi(SMOKE, pod, { log }))
  return { answer, verdict: evaluateConnectivityTest(answer, SMOKE) }
}

// The lines and marks of cilium-cli 0.19.
const START = `ℹ️  Single-node environment detected, enabling single-node connectivity test
✨ [] Creating namespace ${NAMESPACE} for connectivity check...
⌛ [] Waiting for deployment ${NAMESPACE}/client to become ready...
ℹ️  Cilium version: 1.19.3
🏃[${NAMESPACE}] Running 113 tests ...
[=] [${NAMESPACE}] Test [no-policies] [1/113]
`
const CLIENT = `${NAMESPACE}/client-645b68dcf7-s5mdb (10.42.3.7)`
const ECHO = `${NAMESPACE}/echo-other-node-5d7f9c8f4c-2x7kq (10.42.4.9:8080)`
const FAILING = `${START}..
  ❌ command "curl --silent http://10.42.4.9:8080/" failed: command terminated with exit code 28
[=] [${NAMESPACE}] Skipping test [no-policies-from-outside] [2/113] (Feature node-without-cilium is disabled)
[=] [${NAMESPACE}] Test [health] [3/113]
`
const FAILED = `${FAILING}
📋 Test Report [${NAMESPACE}]
❌ 2/66 tests failed (2/581 actions), 47 tests skipped, 1 scenarios skipped:
Test [no-policies]:
  🟥 no-policies/pod-to-pod:curl-ipv4-1: ${CLIENT} -> ${ECHO}: command "curl" failed: exit code 28
Test [health]:
  ❌ health/cilium-health:cilium-health-0
[${NAMESPACE}] 2 tests failed
`

test('all tests pass', async () => {
  const { verdict, answer } = await verdictOn(
    ended('Succeeded', 0),
    `${START}\n✅ [${NAMESPACE}] All 66 tests (581 actions) successful, 47 tests skipped, 1 scenarios skipped.`,
  )
  expect(verdict).toMatchObject({
    status: 'pass',
    detail: '66 tests passed, 47 skipped',
    figures: [{ name: 'tests passed', value: 66 }],
  })
  expect(answer.cleaned).toBe(true)
})

test('before the first test, a pod that it waits for is named', () => {
  const state = { waiting: { reason: 'ImagePullBackOff' } }
  const client = {
    metadata: { name: 'client-1' },
    spec: { nodeName: 'a' },
    status: { containerStatuses: [{ name: 'app', state }] },
  }
  const kubectl = `[[ $* = */${NAMESPACE}/pods ]] && echo '${JSON.stringify({ items: [client] })}'`
  const programs = {
    ...podApi(SMOKE, ended('Failed', 1), { log: 'timeout reached waiting for deployment client' }),
    kubectl,
  }
  const script = pollScript(SMOKE, 0)
  const answer = script.answer.parse(createServer(programs).run(script).answer)
  expect(evaluateConnectivityTest(answer, SMOKE).evidence[0]).toBe('client-1 on a: ImagePullBackOff')
})

test('each failed test is named with what it means, and can be a known failure', async () => {
  const { verdict } = await verdictOn(ended('Failed', 1), FAILED)
  expect(verdict).toMatchObject({
    status: 'fail',
    code: 'tests-failed',
    detail: expect.stringContaining('2 of 66 (no-policies; health)'),
    evidence: expect.arrayContaining([
      expect.stringMatching(/^no-policies: pods, services and nodes don’t all reach one another/),
      expect.stringMatching(/^health: a Cilium agent/),
      expect.stringMatching(/^no-policies\/pod-to-pod:curl-ipv4-1: .*-> .*echo-other-node/),
    ]),
  })
  const known = (pattern: string) =>
    ({ check: 'connectivity-test', pattern, reason: 'ticket 4711', until: '2027-02-01' }) as const
  const apply = (...patterns: string[]) =>
    applyKnownFailures(verdict, patterns.map(known), Date.parse('2026-12-22')).status
  expect(apply('no-policies/pod-to-pod', 'health/*')).toBe('warn')
  expect(apply('health/*')).toBe('fail')
})

test('a pod network that is broken before the first test is a failure, with the end of its line', async () => {
  const line = `timeout reached waiting for lookup for localhost from pod ${CLIENT} to server on pod ${ECHO}${' x'.repeat(200)} (last error: no servers could be reached)`
  const { verdict } = await verdictOn(ended('Failed', 1), line)
  expect(verdict).toMatchObject({
    code: 'network-broken',
    detail: expect.stringMatching(/from pod client-.*no servers could be reached\)$/),
  })
  expect(verdict.undecided).toBeUndefined()
})

test('a test that could not start is quoted, not explained by its name', async () => {
  const log = `${START}[=] [${NAMESPACE}] Test [pod-to-pod-encryption-v2] [2/113]
  🟥 Failed to start sniffers: Failed to execute tcpdump
❌ 1/46 tests failed (0/319 actions), 86 tests skipped, 1 scenarios skipped:
Test [pod-to-pod-encryption-v2]:`
  expect((await verdictOn(ended('Failed', 1), log)).verdict.evidence[0]).toBe(
    'pod-to-pod-encryption-v2: Failed to start sniffers: Failed to execute tcpdump',
  )
})

test('the retries of the test health are reported', async () => {
  const running = {
    status: { phase: 'Running', containerStatuses: [{ name: 'app', state: { running: {} } }] },
  }
  const line =
    '⚠️ cilium-health validation failed: "172.31.0.6:4240/hello: context deadline exceeded", retrying...'
  expect((await verdictOn(running, `${FAILING}${line}`)).answer.retry).toBe(line)
})

test('progress, while it runs', async () => {
  const running = {
    status: { phase: 'Running', containerStatuses: [{ name: 'app', state: { running: {} } }] },
  }
  expect((await verdictOn(running, FAILING)).answer).toMatchObject({
    total: 113,
    done: 3,
    failed: 1,
    lines: [],
  })
})

test.each([
  [
    'no test ran',
    ended('Succeeded', 0),
    `✅ [${NAMESPACE}] All 0 tests (0 actions) successful, 113 tests skipped, 0 scenarios skipped.`,
    { code: 'too-few-tests' },
    /skipped every test/,
    /All 0 tests/,
  ],
  [
    'the test pods have no images',
    ended('Failed', 1),
    `timeout reached waiting for deployment ${NAMESPACE}/client to become ready (last error: only 0 of 1 replicas are available)`,
    { code: 'tests-not-run', detail: expect.stringContaining('Failed, exit code 1') },
    /images from quay\.io/,
    /^timeout reached/,
  ],
  [
    'its own image is missing',
    {
      status: {
        phase: 'Pending',
        containerStatuses: [
          {
            state: {
              waiting: { reason: 'ImagePullBackOff', message: pullFailure(CILIUM_CLI_IMAGE) },
            },
          },
        ],
      },
    },
    '',
    { code: 'tests-not-run', detail: expect.stringContaining('Pending, ImagePullBackOff') },
    /can’t pull/,
    // In the lightweight local cloud.
    /lookup quay\.io: no such host.*does not support pulling images from registries/,
  ],
])('could not run: %s', async (_name, pod, log, expected, remedy, line) => {
  const { verdict, answer } = await verdictOn(pod, log)
  expect(verdict).toMatchObject({
    status: 'fail',
    ...expected,
    remedy: expect.stringMatching(remedy),
    evidence: expect.arrayContaining(answer.lines),
  })
  expect(answer.lines).toEqual([expect.stringMatching(line)])
})

test('what it created is deleted, its rights first', async () => {
  const home = await mkdtemp(join(tmpdir(), 'check-'))
  await runScript(stopScript(FULL), podApi(FULL, undefined), home)
  const deleted = (await readFile(join(home, 'deleted'), 'utf8')).trim().split('\n')
  expect(deleted[0]).toMatch(/clusterrolebindings\/rke2-action-connectivity-test-full$/)
  expect(deleted.join()).toMatch(/test-full-1,.*cilium-test-ccnp2,.*allow-egress-specific-namespace-ccnp/)
  await rm(home, { recursive: true })
})

test('a test that lacks a tool is not explained by its name', async () => {
  const error = 'Error fetching packet drop counts: command terminated with exit code 127'
  const log = `Running 1 tests
[=] [a] Test [no-unexpected-packet-drops] [1/1]
  🟥 ${error}
❌ 1/1 tests failed (1/1 actions), 0 tests skipped, 0 scenarios skipped:
Test [no-unexpected-packet-drops]:
  🟥 no-unexpected-packet-drops/no-unexpected-packet-drops:/n: ${error}`
  const { verdict } = await verdictOn(ended('Failed', 1), log)
  expect(verdict.evidence[0]).toBe(`no-unexpected-packet-drops: ${error}`)
})
