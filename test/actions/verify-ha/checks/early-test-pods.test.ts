import { afterEach, expect, test } from '@jest/globals'
import {
  earlyTestPods,
  planTestPods,
} from '../../../../src/actions/verify-ha/checks/test-pods/early-test-pods.ts'
import { useAccount } from '../../../../src/platform/aws/account.ts'
import { runTogether } from '../../../../src/platform/nodes/run-together.ts'
import { fakeCluster } from '../../../simulator/fake-cluster.ts'

afterEach(() => useAccount({}))

/** Starts the pods beside a phase that then fails, and deletes them. @returns the settings of the scripts by their names */
async function startAndDelete({ checks = [], manifests = {}, isLocal = true } = {}) {
  const { context } = await fakeCluster({ servers: 1, agents: 1 })
  if (isLocal) useAccount({ local: { region: 'eu-west-1', mirror: {}, sources: {}, endsWithJob: true } })
  const sent = {}
  const run = async ({ name, settings }, nodes, signal) => {
    signal?.throwIfAborted()
    sent[name] = settings
    return nodes.map((node) => ({ node, ok: true, answer: {} }))
  }
  const nodes = async () => ({ servers: [{ name: 's1', state: 'running' }], agents: [] })
  const pods = earlyTestPods((now) => planTestPods({ checks, profile: 'local', skipChecks: [] }, now))
  const startAndFail = async (ofPhase) => {
    await pods.start(ofPhase)
    throw new Error('kube-system is broken')
  }
  const ofRun = { ...context, spec: { ...context.spec, manifests }, nodes, runner: { run } }
  await expect(runTogether(ofRun, [startAndFail])).rejects.toThrow('kube-system is broken')
  await pods.delete()
  return { sent, name: pods.name }
}

test('the pods are created without a wait, in the namespace that the checks get, and deleted after a failure', async () => {
  const { sent, name } = await startAndDelete()
  expect(sent).toMatchObject({
    'check-pods-start': { NAMESPACE: name, WITHIN: '0' },
    'check-pods-stop': { NAMESPACE: name },
  })
})

test.each([
  ['on AWS', { isLocal: false }],
  ['if the check is left out', { checks: ['!pods'] }],
  ['before the user’s manifests, whose rules they must meet', { manifests: { 'rules.yaml': 'kind: X' } }],
])('no pod is created %s', async (_, options) => {
  expect((await startAndDelete(options)).sent).toEqual({})
})
