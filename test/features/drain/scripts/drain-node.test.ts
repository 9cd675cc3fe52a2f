import { expect, test } from '@jest/globals'
import { drainNode, uncordonNodes } from '../../../../src/features/drain/drain-scripts.ts'
import { setAsideMember } from '../../../../src/platform/nodes/repair-scripts.ts'
import { readiness, serverWith } from '../../../platform/nodes/scripts/fake-api.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

const NODE = '/api/v1/nodes/demo-agent-2'
const script = (more = {}) =>
  drainNode({ name: 'demo-agent-2', withinSeconds: 0, order: '1', keepsOne: true, ...more })

/** `web-1` belongs to the controller `web`, and a pod without a number to none. */
const pod = (
  name: string,
  { kind = 'ReplicaSet', ready = true, spec = {}, metadata = {}, ...more } = {},
) => ({
  metadata: {
    ...{ name, namespace: 'shop', uid: `uid-${name}`, ...metadata },
    ownerReferences: name.includes('-') ? [{ controller: true, kind, uid: name.split('-')[0] }] : [],
  },
  spec: { nodeName: 'demo-agent-2', ...spec },
  status: readiness(ready),
  ...more,
})

function server(pods: object[], node = {}) {
  const machine = serverWith({ [NODE]: { spec: {}, status: readiness(true), ...node }, '/api/v1/pods': pods })
  return { ...machine, left: () => machine.api()['/api/v1/pods'].map(({ metadata }) => metadata.name) }
}

test('evicts all pods but those of DaemonSets and static ones, and names those that nothing starts elsewhere', () => {
  const { run, left } = server([
    pod('web-1'),
    pod('debug'),
    pod('cilium-1', { kind: 'DaemonSet' }),
    pod('etcd', { metadata: { annotations: { 'kubernetes.io/config.mirror': 'a' } } }),
  ])
  expect(run(script({ withinSeconds: 20 })).answer).toEqual({
    ...{ missing: '', gone: false, waiting: [], unmanaged: ['shop/debug'] },
  })
  expect(left()).toEqual(['cilium-1', 'etcd'])
})

test('says of each pod that stays why it does', () => {
  const { run } = server([
    pod('web-1', { refusal: 'TooManyRequests' }),
    pod('slow-1', { metadata: { deletionTimestamp: '2027-01-04T09:00:00Z' } }),
    pod('twice-1', { refusal: 'InternalError' }),
  ])
  expect(run(script()).answer).toMatchObject({
    missing: '3 of its pods',
    waiting: [
      'shop/web-1 (its PodDisruptionBudget currently blocks eviction)',
      'shop/slow-1 (still terminating)',
      'shop/twice-1 (Error from server (InternalError): no)',
    ],
  })
})

test('does not wait for the pods of a node that is not Ready', () => {
  const { run, api } = server([pod('web-1', { refusal: 'TooManyRequests' })], { status: readiness(false) })
  expect(run(script()).answer).toMatchObject({ missing: '', notReady: true })
  expect(api()[NODE].spec.unschedulable).toBe(true)
})

test('a pod that comes back because it tolerates everything is no obstacle, also in the next call', () => {
  const spec = { tolerations: [{ operator: 'Exists' }] }
  const { run, left } = server([pod('operator-1', { spec, replacement: pod('operator-2', { spec }) })])
  run(script())
  expect(run(script()).answer).toMatchObject({ missing: '' })
  expect(left()).toEqual(['operator-2'])
})

test('without a budget, the last ready replica stays until another one is ready', () => {
  const elsewhere = (ready: boolean) => pod('web-3', { ready, spec: { nodeName: 'demo-agent-1' } })
  const pods = [pod('web-1', { replacement: elsewhere(false) }), pod('web-2')]
  const { run, left, api, setApi } = server(pods)
  run(script())
  expect(run(script()).answer).toMatchObject({ waiting: ['shop/web-2 (no other replica is ready yet)'] })
  setApi({ ...api(), '/api/v1/pods': [pod('web-2'), elsewhere(true)] })
  run(script())
  expect(left()).toEqual(['web-3'])
})

test('after a confirmation the last ready replica is evicted too', () => {
  const replacement = pod('web-3', { ready: false, spec: { nodeName: 'demo-agent-1' } })
  const confirmed = server([pod('web-1', { replacement }), pod('web-2')])
  confirmed.run(script({ keepsOne: false }))
  expect(confirmed.left()).toEqual(['web-3'])
})

test('a Node that was deleted needs no drain', () => {
  const { run } = serverWith({ '/api/v1/pods': [] })
  expect(run(script())).toMatchObject({ code: 0, answer: { missing: '', gone: true } })
})

test('while the API is busy, the caller tries again', () => {
  const refused = expect.stringContaining('6443 was refused')
  const { run } = serverWith({})
  expect(run(script())).toMatchObject({ code: 0, answer: { missing: refused, gone: false } })
  expect(run(uncordonNodes())).toMatchObject({ code: 0, answer: { missing: refused } })
})

test('the cordon of a drain is marked', () => {
  const free = server([])
  free.run(script())
  expect(free.api()[NODE]).toMatchObject({
    metadata: { labels: { 'rke2-action/cordoned': 'true' } },
    spec: { unschedulable: true },
  })
})

test('the user’s own cordon is not marked', () => {
  const byUser = server([], { spec: { unschedulable: true } })
  byUser.run(script())
  expect(byUser.calls()).not.toContain('patch')
})

test('only a marked cordon is ended', () => {
  const { run, calls } = createMachine({
    kubectl: `echo "$*" >>"$FAKE/calls"; case "$*" in *"get node"*) printf 'node/demo-agent-2\\n' ;; esac`,
  })
  expect(run(uncordonNodes())).toMatchObject({
    code: 0,
    answer: { missing: '', uncordoned: ['demo-agent-2'] },
  })
  expect(calls()).toMatch(
    /get node -l rke2-action\/cordoned -o name\n.*uncordon demo-agent-2\n.*label node demo-agent-2 rke2-action\/cordoned-\n$/,
  )
})

test('a database is only moved aside if etcd says that its member was removed, and only once', () => {
  const { run, enter, has } = createMachine({ systemctl: '', 'rke2-killall.sh': '' })
  const [data, logs] = [
    '/var/lib/rancher/rke2/server/db/etcd/member',
    '/var/log/pods/kube-system_etcd-a_1/etcd',
  ]
  const after = (line: string) => {
    enter(['sh', '-c', `mkdir -p ${data} ${logs}; echo ${line} >>${logs}/0.log`])
    return run(setAsideMember()).answer
  }
  expect(after('no leader')).toEqual({ moved: '' })
  const { moved } = after('the member has been permanently removed from the cluster')
  expect([has(data), has(`${moved}/member`)]).toEqual([false, true])
  expect(after('joined again')).toEqual({ moved: '' })
})

test('a database is moved aside if RKE2 has stopped etcd for a deleted Node', () => {
  const journalctl = 'echo "Local Node deleted or removed from etcd cluster, cleaning up server static pods"'
  const { run, enter } = createMachine({ systemctl: '', 'rke2-killall.sh': '', journalctl })
  const manifests = '/var/lib/rancher/rke2/agent/pod-manifests'
  // With a manifest, the message is about an earlier member.
  enter([
    'sh',
    '-c',
    `mkdir -p /var/lib/rancher/rke2/server/db/etcd/member ${manifests}; touch ${manifests}/etcd.yaml`,
  ])
  expect(run(setAsideMember()).answer).toEqual({ moved: '' })
  enter(['rm', `${manifests}/etcd.yaml`])
  expect(run(setAsideMember()).answer).toEqual({ moved: expect.stringContaining('etcd-removed-') })
})
