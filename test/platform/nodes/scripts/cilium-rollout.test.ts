import { expect, test } from '@jest/globals'
import { installCilium } from '../../../../src/actions/install-cilium/install-cilium.ts'
import { runPhases } from '../../../../src/context/phase.ts'
import { ciliumValues, ciliumValuesHash } from '../../../../src/decisions/cilium/cilium-values.ts'
import { clusterPhases } from '../../../../src/operations/run-start.ts'
import { ciliumRollout } from '../../../../src/platform/nodes/cilium-scripts.ts'
import { fakeCluster } from '../../../simulator/fake-cluster.ts'
import { createServingMachine } from './serving-machine.ts'

const options = { hubble: true, wireguard: true, servers: 3, agents: 3, ciliumValues: {} }
const { podAnnotations, operator } = ciliumValues(options) as {
  podAnnotations: object
  operator: { podAnnotations: object }
}
const valuesHash = ciliumValuesHash(options)

const daemons = {
  desiredNumberScheduled: 6,
  updatedNumberScheduled: 6,
  numberAvailable: 6,
  observedGeneration: 2,
}
const operators = { replicas: 2, updatedReplicas: 2, availableReplicas: 2, observedGeneration: 2 }

const workload = (status: object, annotations: object = {}, spec: object = {}) => ({
  metadata: { generation: 2 },
  spec: { template: { metadata: { annotations } }, ...spec },
  status,
})
const agentsAre = (status: object = daemons, annotations = podAnnotations) => workload(status, annotations)
const operatorIs = (status: object = operators, annotations = operator.podAnnotations) =>
  workload(status, annotations, { replicas: 2 })

/** A server whose API has these objects. */
function look(
  agents: object,
  cilium: object,
  { nodeCount = 6, nodes = 6, pods = [] as object[], more = {} } = {},
) {
  const { run, writeState } = createServingMachine([6443], {
    serve: 'echo 200 "$(cat "$FAKE/$(basename "$1")" || echo {})"',
    kubectl: `case "$*" in
*job/helm-install-rke2-cilium*) echo "Error: INSTALLATION FAILED: values do not match";;
*'logs cilium-0 -c cilium-agent --previous'*) echo 'time=12:00:00 level=fatal msg="said in the log only"';;
esac`,
  })
  writeState('nodes', JSON.stringify({ items: Array.from({ length: nodes }, () => ({})) }))
  writeState('cilium', JSON.stringify(agents))
  writeState('cilium-operator', JSON.stringify(cilium))
  writeState('pods?labelSelector=k8s-app%3Dcilium', JSON.stringify({ items: pods }))
  return run(ciliumRollout({ withinSeconds: 0, nodeCount, valuesHash, ...more })).answer
}

// The last lines of an agent of Cilium 1.20 on a kernel without WireGuard (daemon/cmd/root.go, pkg/wireguard/agent).
const NO_WIREGUARD =
  'WireGuard not supported by the Linux kernel (netlink: operation not supported). Please upgrade your kernel, or manually install the kernel module (https://www.wireguard.com/install/)'
const LOG = `time=2026-11-21T15:00:00.000000000Z level=info source=/go/x.go:1 msg="Starting hive"
time=2026-11-21T15:00:01.000000000Z level=fatal source=/go/x.go:2 msg="unable to run agent: failed to start: ${NO_WIREGUARD}"
`

/** A pod that crashed, and is waiting for a restart or running again. */
const crashed = (
  index: number,
  end: object,
  state: object = { waiting: { reason: 'CrashLoopBackOff' } },
) => ({
  metadata: { name: `cilium-${index}`, namespace: 'kube-system' },
  spec: { nodeName: `pr-42-agent-${index}` },
  status: {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'False' }],
    containerStatuses: [
      { name: 'cilium-agent', state, lastState: { terminated: { exitCode: 1, reason: 'Error', ...end } } },
    ],
  },
})

test('a rollout is complete', () => {
  expect(look(agentsAre(), operatorIs())).toEqual({
    done: true,
    more: false,
    applied: true,
    desired: 6,
    updated: 6,
    available: 6,
    operators: 2,
    operatorsWanted: 2,
    unready: [],
    crashes: [],
    tail: '',
  })
  expect(look(agentsAre(), operatorIs(), { nodeCount: 5 })).toMatchObject({ done: false, more: true })
})

test.each([
  ['not seen by the controller yet', agentsAre({ ...daemons, observedGeneration: 1 }), operatorIs()],
  ['with an old pod', agentsAre({ ...daemons, updatedNumberScheduled: 5 }), operatorIs()],
  [
    'on fewer nodes than there are',
    agentsAre({ ...daemons, desiredNumberScheduled: 5, updatedNumberScheduled: 5, numberAvailable: 5 }),
    operatorIs(),
  ],
  ['without its operator', agentsAre(), operatorIs({ observedGeneration: 2 })],
  ['with an old operator', agentsAre(), operatorIs({ ...operators, updatedReplicas: 1 })],
  ['with an old operator besides', agentsAre(), operatorIs({ ...operators, replicas: 3 })],
])('a rollout %s is not complete', (_, agents, cilium) => {
  expect(look(agents, cilium)).toMatchObject({ done: false, applied: true, tail: '' })
})

test.each([
  [0, false],
  [1, true],
])('with %i nodes known to be offline, a rollout that lacks one node’s pods is done: %s', (offline, done) => {
  const agents = agentsAre({ ...daemons, updatedNumberScheduled: 5, numberAvailable: 5 })
  const cilium = operatorIs({ ...operators, availableReplicas: 1 })
  expect(look(agents, cilium, { more: { offline } })).toMatchObject({ done })
})

test('the status of a restored DaemonSet does not count for Nodes that don’t exist yet', () => {
  expect(look(agentsAre(), operatorIs(), { nodes: 1 })).toMatchObject({ done: false, available: 1 })
})

const before = { 'rke2-action/values': 'sha256-of-other-values' }
test.each([
  ['agents', agentsAre(daemons, before), operatorIs()],
  ['the operator', agentsAre(), operatorIs(operators, before)],
  ['agents without a hash', agentsAre(daemons, {}), operatorIs()],
])('the rollout is not complete while %s have the old values', (_, agents, cilium) => {
  expect(look(agents, cilium)).toMatchObject({
    done: false,
    applied: false,
    available: 6,
    tail: expect.stringContaining('INSTALLATION FAILED'),
  })
})

const halfDone = agentsAre({ ...daemons, numberAvailable: 3 })
const fatal = `level=fatal msg="unable to run agent: failed to start: ${NO_WIREGUARD}"`

test('crashing agents are reported once per reason, without the log of the helm job', () => {
  const pods = [1, 2, 3].map((index) =>
    crashed(index, { message: LOG }, index === 3 ? { running: {} } : undefined),
  )
  expect(look(halfDone, operatorIs(), { pods })).toMatchObject({
    unready: [
      {
        kind: 'crashed',
        line: `cilium-1 on pr-42-agent-1 and 2 more: cilium-agent crashed (Error, exit code 1): ${fatal}`.slice(
          0,
          400,
        ),
      },
    ],
    tail: '',
  })
})

const LONG_AGO = '2020-01-01T00:00:05Z'
const afterInit = (state) => ({
  initContainerStatuses: [{ name: 'portmap', state: { terminated: { exitCode: 0, finishedAt: LONG_AGO } } }],
  containerStatuses: [{ name: 'cilium-agent', state }],
})

test.each([
  ['have crashed', [{}], true],
  ['run without getting ready', [afterInit({ running: { startedAt: LONG_AGO } })], true],
  ['can’t pull their image', [afterInit({ waiting: { reason: 'ImagePullBackOff' } })], true],
  [
    'pull their image after an init container',
    [afterInit({ waiting: { reason: 'PodInitializing' } })],
    false,
  ],
  [
    'have just started after a long pull',
    [afterInit({ running: { startedAt: new Date().toISOString() } })],
    false,
  ],
  ['have crashed beside a ready one', [{}, { conditions: [{ type: 'Ready', status: 'True' }] }], false],
  ['are on a node that is down', [{ containerStatuses: [] }], false],
])('agents with the new values that %s', (_, statuses, isStuck) => {
  const pods = statuses.map((status, at) => {
    const pod = crashed(at, { message: LOG })
    const metadata = {
      ...pod.metadata,
      annotations: podAnnotations,
      creationTimestamp: '2020-01-01T00:00:00Z',
    }
    return { ...pod, metadata, status: { ...pod.status, ...status } }
  })
  expect(look(halfDone, operatorIs(), { pods }).stuckSeconds > 86_400).toBe(isStuck)
})

test('the log is read if a crashed agent has no termination message', () => {
  expect(
    look(halfDone, operatorIs(), { pods: [crashed(0, { exitCode: 137, reason: 'OOMKilled' })] }),
  ).toMatchObject({
    unready: [
      {
        kind: 'crashed',
        line: 'cilium-0 on pr-42-agent-0: cilium-agent crashed (OOMKilled, exit code 137): level=fatal msg="said in the log only"',
      },
    ],
  })
})

test('an image that an init container can’t pull is named as the cause', () => {
  const waiting = (reason) => [{ name: 'c', state: { waiting: { reason } } }]
  const status = {
    initContainerStatuses: waiting('ImagePullBackOff'),
    containerStatuses: waiting('PodInitializing'),
  }
  expect(look(halfDone, operatorIs(), { pods: [{ ...crashed(0, {}), status }] })).toMatchObject({
    unready: [{ kind: 'unpulled', line: 'cilium-0 on pr-42-agent-0: ImagePullBackOff, PodInitializing' }],
  })
})

test('a program that rejects its arguments is told from one that crashes', () => {
  const pods = [crashed(0, { message: 'Error: unknown flag: --x' })]
  expect(look(halfDone, operatorIs(), { pods })).toMatchObject({ unready: [{ kind: 'refused' }] })
})

test('a rollout without workloads is not complete', () => {
  expect(look({}, {}, { nodeCount: 0 })).toMatchObject({ done: false, applied: false })
})

test('the phase waits for the hash of its values, and reports that they are not applied yet', async () => {
  const { context, amend, sent } = await fakeCluster({ servers: 1, agents: 1, timeout: 3 })
  await runPhases(clusterPhases, context)
  amend('cilium-rollout', () => ({ done: false, applied: false, tail: 'Error: UPGRADE FAILED' }))
  await expect(installCilium.run(context)).rejects.toThrow(
    /within 3 s \(the new values are not applied yet\).*\n {4}Error: UPGRADE FAILED/,
  )
  expect(sent.findLast(({ name }) => name === 'cilium-rollout')?.settings['VALUES_HASH']).toContain(
    ciliumValuesHash(context.spec),
  )
})

test('the phase names what crashes during the wait', async () => {
  const { context, amend, lines } = await fakeCluster({ servers: 1, agents: 1, timeout: 3 })
  await runPhases(clusterPhases, context)

  const unready = [
    { kind: 'waiting', line: 'cilium-operator-x on pr-42-server-1: ContainerCreating' },
    {
      kind: 'crashed',
      line: 'cilium-1 on pr-42-agent-1: mount-cgroup crashed (Error, exit code 127): sh: not found',
    },
  ]
  amend('cilium-rollout', () => ({ done: false, available: 0, operators: 0, unready }))
  await expect(installCilium.run(context)).rejects.toThrow('mount-cgroup crashed')
  expect(lines.join('\n')).toContain(
    `agents: 0 of 2 available, 2 up to date; operators: 0 of 1; ${unready[1].line}`,
  )
})

test('the phase fails at once if the kernel has no WireGuard, and says what to set', async () => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 1, timeout: 600 })
  await runPhases(clusterPhases, context)
  amend('cilium-rollout', () => ({
    done: false,
    available: 0,
    unready: [{ kind: 'crashed', line: `cilium-1 on x: ${fatal}` }],
  }))
  const failure = await installCilium.run(context).then(
    () => undefined,
    (error: Error & { hint?: string }) => error,
  )
  expect(failure?.message).toMatch(
    /^Cilium cannot run on these machines: the kernel does not support WireGuard\n {4}cilium-1 on x/,
  )
  expect(failure?.hint).toMatch(/^Set wireguard: false, /)
})

// Cilium 1.18.4, 1.19.4 and 1.19.7 on Linux 7.2 (cilium/cilium#48016). The script keeps only the first 320 characters.
const NEW_KERNEL =
  'time=2026-09-16T14:03:10.898236619Z level=fatal msg="failed to probe helper" runDirectory=/var/run/cilium libDirectory=/var/lib/cilium BPFDirectory=/var/lib/cilium/bpf StateDirectory=/var/run/cilium/state error="detect support for FnSetRetval for program type CGroupSock: load program: invalid argument: 0: (85) call bpf_set_retval#187: R1 is not a scalar (2 line(s) omitted)" progType=CGroupSock helper=FnSetRetval'

test('the phase fails at once if the kernel is too new for this Cilium', async () => {
  const { context, scripts } = await fakeCluster({ servers: 1, agents: 1, timeout: 3 })
  await runPhases(clusterPhases, context)
  const pods = [crashed(1, { message: NEW_KERNEL })]
  const seen = look(agentsAre({ ...daemons, numberAvailable: 0 }), operatorIs(), { pods })
  scripts['cilium-rollout'] = () => ({ ...seen, desired: 2 })
  await expect(installCilium.run(context)).rejects.toThrow(/^Cilium cannot run on these machines/)
})

test('pods may have the hash of the other size, and an operator that was scaled is waited for', () => {
  const more = { valuesHash: 'sha256-of-one-node', otherHash: valuesHash }
  expect(look(agentsAre(), operatorIs(), { more })).toMatchObject({ done: true })
  expect(look(agentsAre(), operatorIs(), { more: { ...more, formerReplicas: 2 } })).toMatchObject({
    done: false,
  })
})

test.each([
  [503, 'Error from server (503)'],
  [404, undefined],
])('status %i of the API is the error %s', (status, error) => {
  const { run } = createServingMachine([6443], { serve: `echo ${status} {}`, kubectl: 'true' })
  expect(run(ciliumRollout({ withinSeconds: 0, nodeCount: 1, valuesHash })).answer.apiError).toBe(error)
})

test.each([
  [{ applied: false, apiError: 'timed out' }, '(the API does not answer: timed out)'],
  [{ applied: true, available: 4, updated: 4 }, '(its status still counts 4 nodes instead of 2)'],
])('the progress of %j is %s', async (status, text) => {
  const { context, amend } = await fakeCluster({ servers: 1, agents: 1, timeout: 3 })
  await runPhases(clusterPhases, context)
  const seen = { done: false, desired: 2, updated: 0, available: 0, operators: 0, operatorsWanted: 2 }
  amend('cilium-rollout', () => ({ ...seen, ...status }))
  await expect(installCilium.run(context)).rejects.toThrow(text)
})
