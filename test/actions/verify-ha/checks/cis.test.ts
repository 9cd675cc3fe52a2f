import { expect, test } from '@jest/globals'
import { cis, cisManifest, runOn } from '../../../../src/actions/verify-ha/checks/cis.ts'
import { gatherFacts } from '../../../../src/actions/verify-ha/checks/probes/facts.ts'
import { runCheck } from '../../../../src/actions/verify-ha/checks/verdict/run-checks.ts'
import { answersOf, type Reply } from '../../../simulator/nodes/running-nodes.ts'
import { aCluster } from './a-cluster.ts'
import { aContext } from './a-context.ts'

test('the pod sees the node’s processes, and only reads its files', () => {
  const [namespace, , pod] = cisManifest(runOn('agent'), 'agent', 'registry.example.com/kube-bench:v0.15.6')
  expect(namespace?.metadata).toMatchObject({
    labels: { 'pod-security.kubernetes.io/enforce': 'privileged' },
  })
  expect(pod).toMatchObject({
    spec: {
      hostPID: true,
      automountServiceAccountToken: false,
      containers: [
        {
          image: 'registry.example.com/kube-bench:v0.15.6',
          command: expect.arrayContaining(['--benchmark=rke2-cis-1.8', '--targets=node']),
          volumeMounts: [{ readOnly: true }],
        },
      ],
    },
  })
})

/** The check on a cluster whose pods end with these lines on a server, and on an agent. */
async function checkWith(lines: Readonly<Record<string, readonly string[]>>, change: object = {}) {
  const reply: Reply = (script, node) => {
    if (script.name === 'check-cis-stop') return { end: true }
    if (script.name !== 'check-cis-start') return answersOf(aCluster(3, 3))(script, node)
    const role = script.settings['NAMESPACE']?.split('-').at(-1) ?? ''
    const counts = { total: 0, done: 0, failed: 0, continued: false, cleaned: true, end: true }
    return {
      phase: 'Succeeded',
      reason: '',
      node: `pr-42-${role}-1`,
      lines: lines[role],
      ...counts,
      ...change,
    }
  }
  return (await runCheck(cis, gatherFacts(aContext(reply)))).verdict
}
const GOOD = ['TOTAL 70: 60 passed, 0 failed, 10 to check by hand']
const BAD = [
  'TOTAL 20: 18 passed, 1 failed, 1 to check by hand',
  'FAIL 4.2.12 Ciphers',
  'FIX 4.2.12 Set them.',
]

test('a server and an agent are tested, and one verdict tells of both', async () => {
  expect(await checkWith({ server: GOOD, agent: GOOD })).toMatchObject({
    status: 'pass',
    detail: '60 controls passed on pr-42-server-1; 60 controls passed on pr-42-agent-1',
  })
  expect(await checkWith({ server: GOOD, agent: BAD })).toMatchObject({
    status: 'fail',
    code: 'tests-failed',
    detail: expect.stringMatching(/^1 of 19 .* pr-42-agent-1 \(4.2.12 Ciphers\)$/),
    failures: ['4.2.12 Ciphers'],
  })
  // The same on both is one failure.
  expect(await checkWith({ server: BAD, agent: BAD })).toMatchObject({ failures: ['4.2.12 Ciphers'] })
})

test('without its image it could not run, and says how to provide one', async () => {
  const missing = { phase: 'Missing', reason: 'ErrImagePull' }
  expect(await checkWith({ server: [], agent: [] }, missing)).toMatchObject({
    status: 'fail',
    code: 'tests-not-run',
    detail: expect.stringContaining('Missing, ErrImagePull'),
    undecided: true,
    remedy: expect.stringMatching(
      /^Nodes can’t pull docker\.io\/aquasec\/kube-bench:\S+\. Set cis-image to a copy/,
    ),
  })
})
