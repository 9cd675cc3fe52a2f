import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { evaluateEncryption } from '../../../../src/actions/verify-ha/checks/encryption.ts'
import { evaluatePolicies } from '../../../../src/actions/verify-ha/checks/policies.ts'
import { type NodeProbe, nodeScript } from '../../../../src/actions/verify-ha/checks/probes/node-script.ts'
import { policiesScript } from '../../../../src/actions/verify-ha/checks/probes/policies-script.ts'
import {
  deletePodsScript,
  startPodsScript,
} from '../../../../src/actions/verify-ha/checks/test-pods/test-pods-script.ts'
import {
  ciliumValues,
  ciliumValuesHash,
  helmChartConfig,
} from '../../../../src/decisions/cilium/cilium-values.ts'
import {
  type CiliumRollout,
  ciliumConfig,
  ciliumRollout,
} from '../../../../src/platform/nodes/cilium-scripts.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { aNode } from '../../../../test/actions/verify-ha/checks/a-cluster.ts'
import { evaluateHosts } from '../../../../test/actions/verify-ha/checks/evaluate-hosts.ts'
import { step } from '../step.ts'
import { isUp } from './requests.ts'
import { createSandbox, type Sandbox, type SandboxNode, until } from './sandbox.ts'

// Our Cilium as used by checks and install-cilium: the real output, timing and failures.

const NODES = [aNode('server', 1, { name: 'n1' }), aNode('agent', 1, { name: 'n2' })]
const SETTINGS = { hubble: false, wireguard: false, servers: 1, agents: 1, ciliumValues: {} }

let sandbox: Sandbox
let n1: SandboxNode
let n2: SandboxNode

const run = <Answer>(on: SandboxNode, script: Script<Answer>): Answer =>
  script.answer.parse(JSON.parse(on.bash(commandLine(script)).trim().split('\n').at(-1) ?? ''))
const look = (on: SandboxNode): NodeProbe => run(on, nodeScript(NODES))
const isReached = () => [n1, n2].every((node) => look(node).reached === 1)
const configure = (values: typeof SETTINGS) =>
  run(
    n1,
    ciliumConfig({
      manifest: helmChartConfig(ciliumValues(values)),
      valuesHash: ciliumValuesHash(values),
      objects: ['helmchartconfigs.helm.cattle.io/rke2-cilium'],
      policy: 'abort',
    }),
  )
const rollout = (values: typeof SETTINGS, withinSeconds: number): CiliumRollout =>
  run(n1, ciliumRollout({ withinSeconds, nodeCount: 2, valuesHash: ciliumValuesHash(values) }))
beforeAll(async () => {
  sandbox = await createSandbox()
  ;[n1, n2] = await Promise.all([sandbox.node('n1', '172.31.0.11'), sandbox.node('n2', '172.31.0.12')])
  n1.start('server', 'node-name: n1\ncni: cilium\ndisable-kube-proxy: true\ntoken: abc\n')
  await until(isUp(n1), 'the server')
  n2.start('agent', 'node-name: n2\nserver: https://172.31.0.11:9345\ntoken: abc\n')
  configure(SETTINGS)
  expect(rollout(SETTINGS, 40)).toMatchObject({ done: true, available: 2, unready: [] })
})
afterAll(() => sandbox.destroy())

test('Cilium connects two nodes, reports a closed port, and changes to WireGuard', async () => {
  await step('new nodes reach each other within moments', async () => {
    await until(isReached, 'both nodes')
  })

  await step('a network policy is enforced', () => {
    const { addresses, isolated } = run(n1, startPodsScript('test', ['n1'], { testsPolicy: true }))
    const pods = { other: addresses[0], 'production-1': isolated[0][1], 'production-2': isolated[1][1] }
    expect(evaluatePolicies(run(n1, policiesScript('test', pods)))).toMatchObject({ status: 'pass' })
    run(n1, deletePodsScript('test'))
  })

  await step('a closed UDP port 8472 is reported within seconds, and recovers once it is open', async () => {
    n2.bash('nft add table ip shut; nft "add chain ip shut in { type filter hook input priority -300; }"')
    n2.bash('nft add rule ip shut in udp dport 8472 drop')
    const results = [n1, n2].map((node) => look(node))
    expect(results[0]).toMatchObject({
      agent: 'OK',
      reached: 0,
      failed: [{ path: 'pod', why: 'no answer', to: ['n2'] }],
    })
    const verdict = evaluateHosts(
      results.map((answer, at) => ({ node: NODES[at] ?? aNode('agent', 9), answer })),
      { wireguard: false },
    )
    expect(verdict).toMatchObject({
      status: 'fail',
      remedy: expect.stringMatching(/Open UDP 8472 \(VXLAN\)/),
    })
    n2.bash('nft delete table ip shut')
    expect(isReached()).toBe(true)
  })

  await step(
    'without WireGuard in the kernel agents crash with a message; with it pods use its port',
    async () => {
      const encrypted = { ...SETTINGS, wireguard: true }
      n2.bash('mkdir /run/modprobe.d; echo "install wireguard /bin/false" >/run/modprobe.d/hardened.conf')
      configure(encrypted)
      let seen = rollout(encrypted, 20)
      const hasCrashed = () => {
        seen = rollout(encrypted, 1)
        return seen.unready.some(({ kind }) => kind === 'crashed')
      }
      await until(hasCrashed, 'a crash', 40, () => JSON.stringify(seen))
      expect(seen).toMatchObject({
        done: false,
        applied: true,
        tail: '',
        unready: [
          {
            line: expect.stringMatching(
              /^cilium-\w+ on n2: cilium-agent crashed \(Error, exit code 1\): .*WireGuard not supported by the Linux kernel/,
            ),
          },
        ],
      })
      n2.bash('rm /run/modprobe.d/hardened.conf')
      expect(rollout(encrypted, 40)).toMatchObject({ done: true })
      await until(isReached, 'both nodes')
      const answers = [n1, n2].map((node, at) => ({
        node: NODES[at] ?? aNode('agent', 9),
        answer: look(node),
      }))
      expect(evaluateEncryption({ wireguard: true, ipsec: false }, answers)).toMatchObject({
        status: 'pass',
        detail: 'WireGuard is active between both nodes',
      })
      expect(n1.bash('ip -d link show cilium_vxlan')).toContain('dstport 51871')
    },
  )
})
