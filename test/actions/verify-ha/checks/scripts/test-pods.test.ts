import { expect, test } from '@jest/globals'
import {
  dropsScript,
  fromApiScript,
  targetsScript,
  watchDropsScript,
} from '../../../../../src/actions/verify-ha/checks/connections/path-scripts.ts'
import { startPodsScript } from '../../../../../src/actions/verify-ha/checks/test-pods/test-pods-script.ts'
import { createMachine } from '../../../../platform/nodes/scripts/machine.ts'
import { listOf, withApi } from './fake-api.ts'

const NAMESPACE = 'rke2-action-test-0000000a'
const NAMES = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6']
const ready = { conditions: [{ type: 'Ready', status: 'True' }] }
const pod = (nodeName, status) => ({
  metadata: { name: `on-${nodeName}`, uid: nodeName },
  spec: { nodeName },
  status,
})
const running = pod('n1', { phase: 'Running', podIP: '10.42.0.7', hostIP: '10.9.0.1' })

/** Afterwards the time runs out, and the process that the script has left behind deletes the namespace. */
function start(routes, options = { testsPolicy: false }) {
  const machine = withApi({
    "*'/nodes '": listOf(...NAMES.slice(0, 5).map((name) => ({ metadata: { name }, status: ready }))),
    ...routes,
  })
  const script = startPodsScript(NAMESPACE, NAMES, options)
  const body = `${script.body}\necho 1 >"$OWN_DATA/$NAMESPACE/until"\nwhile [ -e "$OWN_DATA/$NAMESPACE" ]; do /bin/sleep 0.05; done`
  const { answer, stdout } = machine.run({ ...script, body })
  return { ...script.answer.parse(answer ?? stdout), calls: machine.calls() }
}

test('each node without a pod has its reason, and the pods go without another command', () => {
  const { addresses, missing, calls } = start({
    '*on-n4*': [403, { message: 'pods "on-n4" is forbidden: ValidatingAdmissionPolicy team denied request' }],
    '*on-n5*': [500, { message: 'failed calling webhook "team"' }],
    "*'/pods '": listOf(
      running,
      pod('n2', {
        phase: 'Pending',
        containerStatuses: [{ state: { waiting: { reason: 'ContainerCreating' } } }],
      }),
      pod('n3', { phase: 'Failed', reason: 'OutOfpods', message: 'used: 110' }),
    ),
    '*/events*': listOf({
      type: 'Warning',
      involvedObject: { uid: 'n2' },
      message: `sandbox "${'a'.repeat(64)}": no plugin`,
    }),
  })
  expect(addresses).toEqual(['10.42.0.7', '', '', '', '', ''])
  expect(missing.map(({ nodes, state, why }) => `${nodes} ${state}: ${why}`)).toEqual([
    'n2 failed: sandbox: no plugin',
    'n3 full: OutOfpods: used: 110',
    'n4 refused: ValidatingAdmissionPolicy team denied request',
    'n5 not-created: failed calling webhook "team"',
    'n6 away: the node is not Ready',
  ])
  expect(calls).toContain(`/namespaces/${NAMESPACE} {}`)
})

test('of other namespaces, only those of long lost runs are deleted', () => {
  const namespace = (name, year) => ({ metadata: { name, creationTimestamp: `${year}-01-01T00:00:00Z` } })
  const { calls } = start({
    '*namespaces?labelSelector*': listOf(
      namespace('rke2-action-test-0000000b', 2020),
      namespace('rke2-action-test-0000000c', 2999),
      namespace('rke2-action-conformance', 2020),
    ),
  })
  expect(calls).toContain('rke2-action-test-0000000b {}')
  expect(calls).not.toMatch(/0000000c|conformance/)
})

test('a webhook’s denial is a refusal, whatever its status', () => {
  const { missing } = start({ '*on-n*': [500, { message: 'admission webhook "team" denied the request' }] })
  expect(missing[0].state).toBe('refused')
})

test('without the pods check, policies starts only its three pods', () => {
  const { calls } = start({}, { testsPolicy: true, onOneNode: true })
  expect(calls.match(/"nodeName": "\w+"/g)).toEqual(new Array(3).fill('"nodeName": "n5"'))
})

test('an API server fails for a kubelet', () => {
  const machine = withApi({
    '*env%3Dother*': listOf(running),
    '*/log?*': [500, { message: 'Get "https://10.9.0.1:10250/x": 502 Bad Gateway' }],
    '*/proxy/*': [200, {}],
  })
  expect(machine.run(fromApiScript(NAMESPACE, ['n1'])).answer).toMatchObject({
    tried: ['from-api', 'kubelet'],
    failed: [{ path: 'kubelet', to: 'n1', why: '502 Bad Gateway' }],
  })
})

test('only what a policy drops of our own probes counts', () => {
  const line = (reason, packet) =>
    `echo 'xx drop (${reason}) flow 0x0 to endpoint 7, ifindex 5, file bpf_lxc.c:2118, , identity 1->2: ${packet}'`
  const machine = createMachine({
    crictl: [
      '[ "$1" = ps ] && exec echo 5f3a',
      line('Policy denied by denylist', '10.42.0.7:61234 -> 10.42.1.53:53 udp'),
      line('Policy denied', '10.42.0.8:40000 -> 10.42.2.53:53 udp'),
      line('Stale or unroutable IP', '10.42.0.7:61234 -> 10.42.3.53:53 udp'),
    ].join('\n'),
  })
  expect(machine.run(watchDropsScript(NAMESPACE, [])).answer).toEqual({ end: true })
  expect(machine.run(dropsScript(NAMESPACE)).answer).toMatchObject({
    drops: [{ address: '10.42.1.53', port: 53, protocol: 'UDP', isByDenyRule: true, sources: ['10.42.0.7'] }],
  })
})

test('a default deny allows nothing, and a DNS cache is found in any namespace', () => {
  const policy = (name, rule) => ({ metadata: { name }, spec: { ingress: [rule] } })
  const { answer } = withApi({
    '*ciliumclusterwide*': listOf(policy('deny', {}), policy('allow', { fromEntities: ['all'] })),
    '*apps/v1/daemonsets*': listOf({ metadata: { name: 'team-nodelocaldns' } }),
  }).run(targetsScript(NAMESPACE))
  expect(answer).toMatchObject({ hasDnsCache: true, policies: [{ allows: false }, { allows: true }] })
})
