import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { awaitRestarted, awaitSettled } from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { runningNodes } from '../../../../src/platform/nodes/running-nodes.ts'
import { releaseTable } from '../../../platform/nodes/scripts/helm-releases.ts'
import { createServingMachine, NOTHING } from '../../../platform/nodes/scripts/serving-machine.ts'

const [OLD, NEW] = ['v1.35.4+rke2r1', 'v1.36.6+rke2r1']

const FAKE_KUBECTL = `
echo "$*" >>"$FAKE/calls"
case "$*" in
*logs*) printf '%s\\n' '+ helm upgrade' 'Error: UPGRADE FAILED: values do not match' '+ exit' ;;
esac`

function apiWith({ secrets = '', ...answers }) {
  const machine = createServingMachine([6443], {
    kubectl: FAKE_KUBECTL,
    serve: `case $1 in
*/secrets*) file=secrets ;;
*/helmcharts/*) file=chart ;;
*/configmaps/*) file=content ;;
*) file=$(printf %s "\${1#6443}" | tr / _) ;;
esac
if body=$(cat "$FAKE/$file"); then echo 200 "$body"; else ${NOTHING}; fi`,
  })
  machine.writeState('secrets', JSON.stringify(releaseTable(secrets)))
  for (const [path, answer] of Object.entries(answers))
    machine.writeState(path.replaceAll('/', '_'), JSON.stringify(answer))
  const data = machine.disk('/var/lib/rancher/rke2')
  for (const folder of ['bin', 'charts']) mkdirSync(`${data}/data/new/${folder}`, { recursive: true })
  symlinkSync('data/new/bin', `${data}/bin`)
  writeFileSync(`${data}/data/new/charts/rke2-cilium.yaml`, 'spec:\n  chartContent: bmV3\n')
  return machine
}

const ready = (status) => [{ type: 'Ready', status, message: 'cni plugin not initialized' }]
const node = (name, version, status = 'True') => ({
  metadata: { name },
  status: { nodeInfo: { kubeletVersion: version }, conditions: ready(status) },
})
const crashed = (name, nodeName, restartCount = 1, message = 'unknown flag') => ({
  metadata: { name },
  spec: { nodeName },
  status: {
    containerStatuses: [
      { name: 'main', restartCount, state: { terminated: { exitCode: 1, reason: 'Error', message } } },
    ],
  },
})

const NODES = '/api/v1/nodes'
const PODS = '/api/v1/namespaces/kube-system/pods?labelSelector='

test('the nodes are listed by version', () => {
  const items = [node('a-server-1', NEW), node('a-agent-1', OLD), node('a-agent-2', OLD)]
  expect(runningNodes().answer.parse(apiWith({ [NODES]: { items } }).run(runningNodes()).answer)).toEqual({
    leads: false,
    groups: [
      { version: NEW, names: ['a-server-1'] },
      { version: OLD, names: ['a-agent-1', 'a-agent-2'] },
    ],
  })
})

const STATIC = `${PODS}tier%3Dcontrol-plane`

test.each([
  ['is back', { [STATIC]: { items: [crashed('kube-scheduler-a-server-2', 'a-server-2')] } }, ''],
  ['has the old version', { [NODES]: { items: [node('a-server-1', OLD)] } }, 'a-server-1 runs v1.35.4'],
  ['is not Ready', { [NODES]: { items: [node('a-server-1', NEW, 'False')] } }, 'cni plugin not initialized'],
  ['is not registered', { [NODES]: { items: [] } }, 'a-server-1 is not registered'],
  [
    'has a scheduler that crashes',
    { [STATIC]: { items: [crashed('kube-scheduler-a-server-1', 'a-server-1')] } },
    'kube-scheduler-a-server-1 on a-server-1: main crashed (Error, exit code 1): unknown flag',
  ],
])('a restarted server %s', (_, state, missing) => {
  const { run } = apiWith({ [NODES]: { items: [node('a-server-1', NEW)] }, ...state })
  const { answer } = run(awaitRestarted({ names: ['a-server-1'], version: NEW, withinSeconds: 0 }))
  expect(answer).toMatchObject({ missing: missing && expect.stringContaining(missing) })
})

const SERVERS = `${NODES}?labelSelector=node-role.kubernetes.io%2Fcontrol-plane`
const JOBS = '/apis/batch/v1/namespaces/kube-system/jobs'
const CILIUM = '/apis/apps/v1/namespaces/kube-system/daemonsets/cilium'
const daemons = (numberAvailable) => ({
  metadata: { generation: 2 },
  status: { observedGeneration: 2, desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable },
})
const calm = {
  [SERVERS]: { items: [node('a-server-1', NEW), node('a-server-2', NEW)] },
  [JOBS]: {
    items: [
      { metadata: { name: 'helm-install-rke2-cilium' }, status: { succeeded: 1 } },
      { metadata: { name: 'helm-install-shop' }, status: { active: 1 } },
    ],
  },
  [CILIUM]: daemons(2),
  chart: { spec: { chartContent: 'bmV3' } },
  content: { data: { 'rke2-cilium.tgz.base64': 'bmV3' } },
}
const mixed = { [SERVERS]: { items: [node('a-server-1', NEW), node('a-server-2', OLD)] } }
const runningPod = (job) => ({
  metadata: { labels: { 'job-name': job } },
  status: { containerStatuses: [{ state: { running: {} } }] },
})
const failingJob = (restarts) => ({
  [JOBS]: { items: [{ metadata: { name: 'helm-install-rke2-cilium' }, status: { active: 1 } }] },
  [`${PODS}job-name%3Dhelm-install-rke2-cilium`]: {
    items: [crashed('helm-install-rke2-cilium-x', 'a-server-2', restarts, 'Upgrading helm chart')],
  },
})

test.each([
  ['all is well', { secrets: '1 rke2-cilium failed,2 rke2-cilium deployed,' }, ''],
  [
    'a job has hidden a failure',
    { secrets: '2 rke2-cilium failed,' },
    /^the Helm release rke2-cilium is failed$/,
  ],
  ['an old server refuses the new chart', { ...mixed, ...failingJob(4) }, ''],
  [
    'Helm is at work between two servers',
    { ...mixed, secrets: '1 shop pending-install,10 rke2-coredns pending-upgrade,9 rke2-coredns deployed,' },
    /^Helm is installing rke2-coredns$/,
  ],
  [
    'a job runs between two servers, and has not written its release yet',
    {
      ...mixed,
      [`${PODS}job-name`]: { items: ['helm-install-shop', 'helm-install-rke2-cilium'].map(runningPod) },
    },
    /^helm-install-rke2-cilium is running$/,
  ],
  [
    'a job fails on a pending release between two servers',
    { ...mixed, ...failingJob(2), secrets: '2 rke2-cilium pending-upgrade,' },
    /^Helm is installing rke2-cilium: .*UPGRADE FAILED/,
  ],
  [
    'a job fails after the last server',
    failingJob(1),
    /^helm-install-rke2-cilium has not finished: .*UPGRADE FAILED: values do not match$/,
  ],
  [
    'RKE2 still has the chart with the old stamp',
    { chart: { spec: { chartContent: 'b2xk' } } },
    /not applied/,
  ],
  ['the job is that of the old chart', { content: { data: { chart: 'b2xk' } } }, /Job .* does not exist yet/],
  [
    'the new Cilium crashes',
    { [CILIUM]: daemons(1), [`${PODS}k8s-app%3Dcilium`]: { items: [crashed('cilium-x', 'a-agent-1')] } },
    /^Cilium runs on 1 of 2 nodes; cilium-x on a-agent-1: main crashed .*unknown flag$/,
  ],
])('what the next node waits for if %s', (_, state, missing) => {
  const { answer } = apiWith({ ...calm, ...state }).run(awaitSettled({ retries: false, withinSeconds: 0 }))
  expect(answer).toMatchObject({ missing: missing && expect.stringMatching(missing) })
})

test.each([
  ['after the last server', failingJob(4), true],
  ['after its first failure', failingJob(1), false],
  [
    'while an old server would refuse it',
    { ...mixed, ...failingJob(4), secrets: '1 rke2-x pending-install,' },
    false,
  ],
])('whether a job that backs off is retried %s', (_, state, isRetried) => {
  const machine = apiWith({ ...calm, ...state })
  machine.run(awaitSettled({ retries: true, withinSeconds: 0 }))
  expect(machine.calls().includes('delete pod helm-install-rke2-cilium-x')).toBe(isRetried)
})

test('a server that is not upgraded yet does not wait for its own, older chart', () => {
  const { run } = apiWith({ ...calm, ...mixed, chart: { spec: { chartContent: 'bmV3ZXI=' } } })
  expect(run(awaitSettled({ retries: false, isNewest: false, withinSeconds: 0 })).answer).toEqual({
    missing: '',
  })
})

test.each([
  [
    'after the last server',
    {},
    [expect.objectContaining({ runs: 3, reason: expect.stringContaining('do not match') })],
  ],
  ['while an old server may refuse it', { ...mixed, secrets: '2 rke2-cilium pending-upgrade,' }, undefined],
])('the failures of a chart %s', (_, state, crashes) => {
  const { run } = apiWith({ ...calm, ...failingJob(2), ...state })
  expect(run(awaitSettled({ retries: false, withinSeconds: 0 })).answer.crashes).toEqual(crashes)
})

const unpulledPod = (name) => ({
  metadata: { name },
  spec: { nodeName: 'a-server-1' },
  status: {
    containerStatuses: [
      {
        name: 'main',
        image: 'mirror/a:v2',
        state: { waiting: { reason: 'ErrImagePull', message: 'not found' } },
      },
    ],
  },
})

test.each([
  ['cilium', `${PODS}k8s-app%3Dcilium`, awaitSettled({ retries: false, withinSeconds: 0 })],
  ['kube-scheduler', STATIC, awaitRestarted({ names: ['a-server-1'], version: NEW, withinSeconds: 0 })],
])('the answer has the crashes and the failed pulls of %s', (name, path, script) => {
  const state = { ...calm, [NODES]: { items: [node('a-server-1', NEW)] }, [CILIUM]: daemons(1) }
  const items = [crashed(name, 'a-server-1', 2), unpulledPod(`${name}-y`)]
  expect(apiWith({ ...state, [path]: { items } }).run(script).answer).toMatchObject({
    crashes: [{ name, runs: 3, reason: expect.stringContaining('do not match') }],
    unpulled: [{ pod: `${name}-y on a-server-1`, image: 'mirror/a:v2', why: 'not found' }],
  })
})
