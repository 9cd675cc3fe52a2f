import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { servedPortsScript } from '../../../../../src/actions/verify-ha/checks/probes/served-ports-script.ts'
import { deploymentScript } from '../../../../../src/actions/verify-ha/checks/test-pods/deployment-script.ts'
import { awaitSystem, componentsScript } from '../../../../../src/platform/nodes/system-scripts.ts'
import { createServingMachine, NOTHING } from '../../../../platform/nodes/scripts/serving-machine.ts'

const ago = (seconds) => new Date(Date.now() - seconds * 1000).toISOString()
const FILE = '/var/lib/rancher/rke2/server/manifests/own.yaml'

/** The API has these objects, by the last part of their path. */
function ask(script, objects, kubectl = 'exit 0') {
  const { run, writeState, disk, calls } = createServingMachine([6443], {
    serve: `[ -z "$2" ] || { echo "$1 $2" >>"$FAKE/calls"; echo 201 {}; exit; }
[ ! -e "$FAKE/later" ] || { echo >>"$FAKE/polls"; [ "$(wc -l <"$FAKE/polls")" -lt 120 ] || mv "$FAKE/later" "$FAKE/pods"; }
if body=$(cat "$FAKE/$(basename "\${1%%\\?*}")"); then echo 200 "$body"; else ${NOTHING}; fi`,
    kubectl,
  })
  mkdirSync(dirname(disk(FILE)), { recursive: true })
  writeFileSync(disk(FILE), '')
  for (const [name, one] of Object.entries(objects))
    writeState(name, JSON.stringify(Array.isArray(one) ? { items: one } : one))
  return { ...run(script).answer, calls }
}

const pod = (owner, status) => ({
  metadata: {
    name: `${owner}-x`,
    uid: owner,
    creationTimestamp: ago(600),
    ownerReferences: [{ kind: 'DaemonSet', name: owner }],
  },
  spec: { nodeName: 'server-1' },
  status,
})
const readySince = (seconds) =>
  pod('cilium', { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: ago(seconds) }] })
const DNS = {
  metadata: { name: 'dns', annotations: { 'meta.helm.sh/release-name': 'rke2-coredns' } },
  spec: {},
  status: { desiredNumberScheduled: 1 },
}
const inState = (state, more = {}) => ({ containerStatuses: [{ name: 'c', state, ...more }] })
const event = (reason, message, count) => ({
  ...{ reason, message, count, involvedObject: { uid: 'dns' } },
  ...{ firstTimestamp: ago(500), lastTimestamp: ago(0) },
})
const troubleOf = (status, more = {}, kubectl = 'echo no such zone') =>
  ask(
    componentsScript([]),
    { daemonsets: [DNS], pods: [readySince(300), pod('dns', status)], ...more },
    kubectl,
  ).troubles[0]

const CREATING = inState({ waiting: { reason: 'ContainerCreating' } })
const UNREADY = { events: [event('Unhealthy', 'Readiness probe failed: 503', 9)] }

test.each([
  ['starting', CREATING, { events: [event('FailedCreatePodSandBox', 'once', 1)] }, 'ContainerCreating'],
  ['blocked', CREATING, { events: [event('FailedCreatePodSandBox', 'can’t compile', 2)] }, 'can’t compile'],
  ['unscheduled', { conditions: [{ type: 'PodScheduled', status: 'False', message: 'full' }] }, {}, 'full'],
  ['unpulled', inState({ waiting: { reason: 'ImagePullBackOff', message: 'not found' } }), {}, 'not found'],
  ['unready', inState({ running: {} }), UNREADY, 'Readiness probe failed: 503'],
  ['crashing', inState({ terminated: { exitCode: 1, finishedAt: ago(0) } }), {}, 'no such zone'],
])('a pod that is %s is reported in the cluster’s words', (state, status, more, why) => {
  const trouble = troubleOf(status, more)
  expect(trouble).toMatchObject({ name: 'dns', release: 'rke2-coredns', isDown: true, state, why })
  // Counted from when the other pod became ready, not from its own start.
  expect(Math.round(trouble.seconds / 100)).toBe(3)
})

test('a Helm Job that has long waited for its node has only just begun, and says so', () => {
  const name = 'helm-install-rke2-traefik'
  const conditions = ['PodScheduled', 'Ready'].map((type) => ({
    ...{ type, status: 'True' },
    lastTransitionTime: ago(5),
  }))
  const objects = { jobs: [{ metadata: { name } }], pods: [pod(name, { phase: 'Running', conditions })] }
  const [trouble] = ask(componentsScript([]), objects).troubles
  expect(trouble).toMatchObject({ state: 'starting', why: 'Helm is still running' })
  expect(trouble.age).toBeLessThan(180)
})

test.each([
  ['k3s.cattle.io/v1, Kind=Addon', [{ release: 'shop', namespace: 'apps', state: 'crashing' }]],
  [undefined, []],
])('a failing HelmChart outside kube-system counts only if it is from a manifest: %s', (owner, expected) => {
  const name = 'helm-install-shop'
  const annotations = { 'objectset.rio.cattle.io/owner-gvk': owner }
  const objects = {
    helmcharts: [{ metadata: { name: 'shop', namespace: 'apps', annotations } }],
    [name]: { metadata: { name } },
    pods: [pod(name, inState({ terminated: { exitCode: 1, finishedAt: ago(0) } }))],
  }
  expect(ask(componentsScript([]), objects, 'echo Error: no such chart').troubles).toMatchObject(expected)
})

test('a replica that waits for a second node does not speak for one that is slow to start', () => {
  const waiting = pod('dns', { conditions: [{ type: 'PodScheduled', status: 'False', message: 'ports' }] })
  Object.assign(waiting, { spec: {} }).metadata.creationTimestamp = ago(599)
  const pods = [pod('dns', inState({ running: {} })), waiting]
  expect(troubleOf({}, { ...UNREADY, pods })).toMatchObject({ state: 'unready', node: 'server-1' })
})

test('a pod without a readiness probe makes no progress by restarting', () => {
  const restarted = readySince(1)
  Object.assign(restarted.status, inState({ running: {} }, { restartCount: 2 }))
  const pods = [readySince(300), restarted, pod('dns', inState({ running: {} }))]
  expect(troubleOf({}, { ...UNREADY, pods }).seconds).toBeGreaterThan(200)
})

test('a crash from before the last progress has not lasted at all', () => {
  expect(troubleOf(inState({ terminated: { exitCode: 1, finishedAt: ago(400) } })).seconds).toBe(0)
})

function observeDrop(label, seconds) {
  const flow = {
    ...{ time: ago(seconds), drop_reason_desc: 'POLICY_DENIED', traffic_direction: 'EGRESS' },
    ...{
      source: { pod_name: 'dns-x' },
      destination: { labels: [label] },
      l4: { TCP: { destination_port: 6443 } },
    },
  }
  return `echo '${JSON.stringify({ flow })}'`
}

test('without any policy, a drop is blamed on Cilium’s enforcement', () => {
  const trouble = troubleOf(inState({ running: {} }), UNREADY, observeDrop('reserved:kube-apiserver', 0))
  expect(trouble).toMatchObject({
    state: 'denied',
    why: expect.stringMatching(/^Cilium's policy enforcement drops/),
  })
})

test.each([
  ['denied', 'reserved:kube-apiserver', 0],
  ['unready', 'reserved:kube-apiserver', 400],
  ['unready', 'reserved:world', 0],
])('an unready pod is %s if a policy has dropped its packet to %s %i s ago', (state, label, seconds) => {
  const more = { ...UNREADY, ciliumclusterwidenetworkpolicies: [{ metadata: { name: 'partner' } }] }
  const trouble = troubleOf(inState({ running: {} }), more, observeDrop(label, seconds))
  expect([trouble.state, trouble.why.includes('partner drops')]).toEqual([state, state === 'denied'])
})

test('a configured DaemonSet that selects no node is missing', () => {
  const spec = { template: { spec: { nodeSelector: { role: 'typo' } } } }
  const daemonsets = [{ ...DNS, spec, status: { observedGeneration: 1, desiredNumberScheduled: 0 } }]
  expect(ask(componentsScript([]), { daemonsets }).troubles).toEqual([])
  expect(ask(componentsScript(['rke2-coredns']), { daemonsets }).troubles).toMatchObject([
    { state: 'unscheduled', isConfigured: true },
  ])
})

const addons = [{ metadata: { name: 'own', uid: 'own' }, spec: { source: FILE } }]
const WAIT = awaitSystem({ scope: 'dns', withinSeconds: 0 })

test('a manifest that the API refuses is named by its object, and not waited for', () => {
  const error = `error: resource mapping not found for name: "plain" namespace: "" from "${FILE}": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"`
  const kubectl = `echo '${error}' >&2; echo ensure CRDs are installed first >&2; exit 1`
  expect(ask(componentsScript([]), { addons }, kubectl).troubles).toMatchObject([
    {
      name: 'PodSecurityPolicy plain',
      state: 'unapplied',
      why: expect.stringMatching(/^no matches for kind/),
    },
  ])
  expect(ask(WAIT, { addons }, kubectl).missing).toEqual([])
})

test('a valid manifest that RKE2 is about to apply is waited for', () => {
  expect(ask(WAIT, { addons }).missing).toEqual(['own.yaml'])
})

const UNSCHEDULABLE = {
  conditions: [{ type: 'PodScheduled', reason: 'Unschedulable', message: 'Too many pods' }],
}
const ordinary = (status, namespace = 'kube-system', spec = {}) => ({
  metadata: { namespace, uid: 'p' },
  spec,
  status,
})
const refusal = (message) => ({ status: { conditions: [{ type: 'ReplicaFailure', message }] } })

test.each([
  ['running', { pods: [ordinary({ phase: 'Running' }, 'test', { nodeName: 'a' })] }],
  ['unschedulable', { pods: [ordinary(UNSCHEDULABLE), ordinary({}, 'shop', { nodeName: 'tainted' })] }],
  ['full', { pods: [ordinary(UNSCHEDULABLE), ordinary({}, 'shop', { nodeName: 'a' })] }],
  ['unscheduled', { pods: [ordinary({})] }],
  ['uncreated', { ordinary: {} }],
  ['uncreated', { ordinary: refusal('error looking up service account test/default') }],
  ['refused', { ordinary: refusal('pods "x" is forbidden: exceeded quota') }],
])('the pod of the Deployment is %s, preempts nothing, and is deleted', (state, objects) => {
  const nodes = [
    { metadata: { name: 'a' }, spec: {} },
    { metadata: { name: 'tainted' }, spec: { taints: [{ effect: 'NoExecute' }] } },
  ]
  const tried = ask(deploymentScript('test'), { test: { metadata: { uid: 'u' } }, nodes, ...objects })
  expect(tried.state).toBe(state)
  expect(tried.calls()).toMatch(
    /"preemptionPolicy": "Never".*"priorityClassName": "test".*deployments\/ordinary {}.*priorityclasses\/test {}/s,
  )
})

const onNode = (status) => [ordinary(status, 'test', { nodeName: 'a' })]
const tryPod = (objects) => ask(deploymentScript('test'), { test: { metadata: { uid: 'u' } }, ...objects })

test('a busy node may take over 30 s to start that pod', () => {
  expect(tryPod({ pods: onNode(CREATING), later: onNode({ phase: 'Running' }) }).state).toBe('running')
})

test('if it never does, the error has the kubelet’s last warning', () => {
  const events = [{ type: 'Warning', message: 'no IP left' }]
  expect(tryPod({ pods: onNode(CREATING), events })).toMatchObject({
    state: 'failed',
    why: 'its pod on a has not started after 150 s: no IP left',
  })
})

test.each([
  ['running', CREATING],
  ['failed', {}],
])('beside a test pod that runs, it counts as %s with the status %j', (state, status) => {
  expect(tryPod({ pods: [...onNode(status), ...onNode({ phase: 'Running' })] }).state).toBe(state)
})

test('a try with tolerations does not take the pod of the try before it for its own', () => {
  const tolerant = ordinary({ phase: 'Running' }, 'test', { nodeName: 'a', tolerations: [{ key: 'gpu' }] })
  const objects = { test: { metadata: { uid: 'u' } }, pods: [ordinary(UNSCHEDULABLE), tolerant] }
  expect(ask(deploymentScript('test', ['gpu']), objects).state).toBe('running')
})

test.each([
  [true, [{ port: 30_080, service: 'shop/web' }]],
  [false, []],
])('a NodePort whose pod has ready: %s', (ready, served) => {
  const ports = [
    { name: 'http', port: 80, nodePort: 30_080 },
    { name: 'admin', port: 81, nodePort: 30_081 },
  ]
  const slice = {
    addressType: 'IPv4',
    ports,
    endpoints: [{ addresses: ['10.42.0.9'], conditions: { ready } }],
  }
  const objects = {
    services: [{ metadata: { namespace: 'shop', name: 'web' }, spec: { ports } }],
    endpointslices: [slice],
  }
  expect(ask(servedPortsScript([30_080, 30_443]), objects).served).toEqual(served)
})
