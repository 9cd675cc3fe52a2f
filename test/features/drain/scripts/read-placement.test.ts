import { createHash } from 'node:crypto'
import { expect, test } from '@jest/globals'
import { inspectVolumes } from '../../../../src/features/drain/drain-scripts.ts'
import { probePlacement } from '../../../../src/features/drain/read-placement.ts'
import { readyWorkloads } from '../../../../src/features/drain/ready-workloads.ts'
import { outcomeOf } from '../../../../src/platform/nodes/outcome.ts'
import { readiness, serverWith } from '../../../platform/nodes/scripts/fake-api.ts'

/** Reads these objects as an operation does. An answer is cut off as Run Command does. */
async function read(objects: object) {
  const server = serverWith(objects)
  let parts = 0
  const run = async (script, [node]) => {
    parts++
    const { code, stdout } = server.run(script)
    const result = { status: code ? 'Failed' : 'Success', exitCode: code, output: stdout.slice(0, 24_000) }
    return [outcomeOf(script, node, result)]
  }
  return { ...(await probePlacement({ runner: { run } }, { name: 'a-server-1', instanceId: 'i-1' })), parts }
}

const metadata = (name: string, more = {}) => ({ name, namespace: 'shop', ...more })
const requesting = (requests: object, more = {}) => ({ resources: { requests }, ...more })
const ON_AGENT = {
  nodeSelectorTerms: [
    { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['a'] }] },
  ],
}

test('a pod is reduced to its workload and to what the scheduler asks', async () => {
  const web = {
    metadata: metadata('web-5d8f-x2x', {
      labels: { 'pod-template-hash': '5d8f' },
      ownerReferences: [{ controller: true, kind: 'ReplicaSet', name: 'web-5d8f' }],
    }),
    spec: {
      nodeName: 'a',
      containers: [requesting({ cpu: '250m', memory: '1Gi' }, { ports: [{ hostPort: 80 }, {}] })],
      initContainers: [
        requesting({ cpu: '0.25' }, { restartPolicy: 'Always' }),
        requesting({ memory: '2e9' }),
      ],
      volumes: [{ persistentVolumeClaim: { claimName: 'data' } }, { emptyDir: {} }],
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ON_AGENT } },
    },
    status: { containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }] },
  }
  const { done } = await read({
    '/api/v1/nodes': [],
    '/api/v1/pods': [
      web,
      { ...web, status: { phase: 'Succeeded' } },
      { ...web, metadata: metadata('old', { deletionTimestamp: '2027-01-04T09:00:00Z' }) },
    ],
    '/apis/apps/v1/deployments': [{ metadata: metadata('web'), spec: { replicas: 2 } }],
    '/apis/policy/v1/poddisruptionbudgets': [{ metadata: metadata('web'), spec: { minAvailable: '50%' } }],
  })
  expect(done).toMatchObject({
    pods: [
      {
        ...{ workload: 'Deployment shop/web', node: 'a', ready: false, failure: 'ImagePullBackOff' },
        ...{ hostPorts: ['80/TCP'], claims: ['shop/data'], nodeTerms: ON_AGENT.nodeSelectorTerms },
        requests: { pods: 1, cpu: 0.5, memory: 2e9 },
      },
    ],
    replicas: { 'Deployment shop/web': 2 },
    budgets: [{ name: 'web', namespace: 'shop', minAvailable: '50%' }],
    // The API of this test does not serve them.
    volumes: [],
  })
})

test('volumes count if they are tied to nodes and have data that outlives a pod', async () => {
  const volume = (name: string, phase: string, spec = {}) => ({
    metadata: { name },
    spec: {
      claimRef: metadata(name),
      local: { path: `/${name}` },
      nodeAffinity: { required: ON_AGENT },
      ...spec,
    },
    status: { phase },
  })
  const { done } = await read({
    '/api/v1/nodes': [],
    '/api/v1/pods': [],
    '/api/v1/persistentvolumes': [
      volume('data', 'Bound'),
      volume('kept', 'Released', { persistentVolumeReclaimPolicy: 'Retain' }),
      volume('deleted', 'Released', { persistentVolumeReclaimPolicy: 'Delete' }),
      volume('unused', 'Available'),
      volume('scratch', 'Bound'),
      volume('nfs', 'Bound', { nodeAffinity: undefined }),
    ],
    '/api/v1/persistentvolumeclaims': [
      { metadata: metadata('scratch', { ownerReferences: [{ kind: 'Pod' }] }) },
    ],
  })
  expect(done.volumes).toMatchObject([
    { name: 'data', claim: 'shop/data', path: '/data' },
    { name: 'kept', claim: '' },
  ])
})

test('50 nodes with 3,000 pods come in several parts', async () => {
  const nodes = Array.from({ length: 50 }, (_, at) => ({
    metadata: { name: `a-${at}` },
    status: readiness(true),
  }))
  const pods = Array.from({ length: 3000 }, (_, at) => ({
    metadata: metadata(createHash('sha1').update(String(at)).digest('hex')),
    spec: { nodeName: `a-${at % 50}`, containers: [{}] },
    status: readiness(true),
  }))
  const { done, parts } = await read({ '/api/v1/nodes': nodes, '/api/v1/pods': pods })
  expect(readyWorkloads(done).size).toBe(3000)
  expect(parts).toBeGreaterThan(1)
})

test('an API that does not answer is not taken for an empty cluster', async () => {
  expect(await read({})).toMatchObject({ notYet: expect.stringContaining('6443 was refused') })
})

test('directories of volumes are told apart as missing, empty and in use', () => {
  const { run, enter } = serverWith({})
  enter(['mkdir', '-p', '/var/lib/empty', '/var/lib/used/base'])
  expect(run(inspectVolumes(['/var/lib/used', '/var/lib/lost', '/var/lib/empty'])).answer).toEqual({
    missing: [1],
    empty: [2],
  })
})

test('a container that has ended again counts as crashing, unless it has succeeded', async () => {
  const ended = (name: string, exitCode: number, restartCount: number) => ({
    metadata: metadata(name),
    spec: { containers: [] },
    status: { containerStatuses: [{ restartCount, state: { terminated: { exitCode } } }] },
  })
  const pods = [ended('a', 1, 2), ended('b', 0, 2), ended('c', 1, 0)]
  const { done } = await read({ '/api/v1/nodes': [], '/api/v1/pods': pods })
  expect(done.pods.map(({ failure }) => failure)).toEqual(['CrashLoopBackOff', '', ''])
})
