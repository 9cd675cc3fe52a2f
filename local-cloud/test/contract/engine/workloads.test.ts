import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { eventually, PATIENCE_SECONDS } from '../eventually.ts'
import { startCluster } from './cluster.ts'
import { newNode, startKubelets } from './fake-kubelet.ts'

const PATIENTLY = `--timeout=${PATIENCE_SECONDS}s`
const TAINT = { key: 'CriticalAddonsOnly', value: 'true', effect: 'NoExecute' }
const UNINITIALIZED = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
}

let cluster: Awaited<ReturnType<typeof startCluster>>
let kubelets: Awaited<ReturnType<typeof startKubelets>>
beforeEach(async () => {
  cluster = await startCluster()
  kubelets = await startKubelets(cluster, [
    newNode('s1', [TAINT, UNINITIALIZED]),
    newNode('a1', [UNINITIALIZED]),
    newNode('a2'),
  ])
  const taints = () => cluster.kubectl('get', 'nodes', '-o', 'jsonpath={.items[*].spec.taints[*].key}')
  await eventually(async () => (await taints()) === TAINT.key)
})
afterEach(async () => {
  await kubelets.stop()
  await cluster.stop()
})

const workload = (
  kind: string,
  name: string,
  { image = 'pause', tolerations = [] as unknown[], spec = {}, pod = {} } = {},
) => ({
  apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    ...(kind !== 'Job' && { selector: { matchLabels: { app: name } } }),
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name: 'c', image }], tolerations, ...pod },
    },
    ...spec,
  },
})

const nodesOf = async (app: string) => {
  const path = 'jsonpath={range .items[*]}{.spec.nodeName}{"\\n"}{end}'
  return (await cluster.kubectl('get', 'pods', '-l', `app=${app}`, '-o', path)).trim().split('\n').sort()
}

const rolledOut = (name: string) => cluster.kubectl('rollout', 'status', name, PATIENTLY)

async function startDaemonSets() {
  await cluster.apply(workload('DaemonSet', 'everywhere', { tolerations: [{ operator: 'Exists' }] }))
  await cluster.apply(workload('DaemonSet', 'agents-only'))
  await rolledOut('ds/everywhere')
  await rolledOut('ds/agents-only')
}

test('nodes are initialized and get a podCIDR', async () => {
  await eventually(async () => {
    const output = await cluster.kubectl(
      'get',
      'nodes',
      '-o',
      'jsonpath={range .items[*]}{.spec.providerID} {.spec.podCIDR} {.spec.taints[*].key}{"\\n"}{end}',
    )
    const lines = output.trim().split('\n')
    const cidrs = new Set(lines.map((line) => line.split(' ')[1]))
    return (
      (lines.every((line) => line.startsWith('rke2://')) &&
        cidrs.size === 3 &&
        !output.includes('uninitialized')) ||
      output
    )
  })
  expect(await cluster.kubectl('get', 'nodes')).toMatch(/a1 +Ready +<none> +\d+s +v1\.35\.4\+rke2r1\n/)
})

test('a DaemonSet runs only on nodes whose taints it tolerates', async () => {
  await startDaemonSets()
  expect(await nodesOf('everywhere')).toEqual(['a1', 'a2', 's1'])
  expect(await nodesOf('agents-only')).toEqual(['a1', 'a2'])
})

test('a Deployment spreads its pods, updates and scales', async () => {
  await cluster.apply(workload('Deployment', 'web', { spec: { replicas: 2 } }))
  await rolledOut('deploy/web')
  expect(await nodesOf('web')).toEqual(['a1', 'a2'])
  const before = await cluster.kubectl('get', 'pods', '-l', 'app=web', '-o', 'name')
  await cluster.kubectl('rollout', 'restart', 'deploy/web')
  await rolledOut('deploy/web')
  await eventually(async () => {
    const after = await cluster.kubectl('get', 'pods', '-l', 'app=web', '-o', 'name')
    return (
      (after.split('\n').length === 3 && !after.split('\n').some((name) => name && before.includes(name))) ||
      after
    )
  })
  await cluster.kubectl('patch', 'deploy', 'web', '-p', '{"spec":{"replicas":1}}')
  await cluster.kubectl('wait', '--for=jsonpath={.status.replicas}=1', 'deploy/web', PATIENTLY)
})

test('a node is drained as far as a PodDisruptionBudget allows', async () => {
  await startDaemonSets()
  const apart = { labelSelector: { matchLabels: { app: 'shop' } }, topologyKey: 'kubernetes.io/hostname' }
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } }
  await cluster.apply(workload('Deployment', 'shop', { spec: { replicas: 2 }, pod: { affinity } }))
  const budget = (minAvailable: number) =>
    cluster.apply({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'shop' },
      spec: { minAvailable, selector: { matchLabels: { app: 'shop' } } },
    })
  await budget(2)
  await eventually(async () => (await nodesOf('shop')).join() === 'a1,a2')
  await rolledOut('deploy/shop')
  // kubectl drain would repeat this request until its timeout.
  const onNode = ['--field-selector=spec.nodeName=a1', '-o', 'jsonpath={.items[0].metadata.name}']
  const name = await cluster.kubectl('get', 'pods', '-l', 'app=shop', ...onNode)
  const input = JSON.stringify({
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name },
  })
  const path = `/api/v1/namespaces/default/pods/${name}/eviction`
  const { stderr } = await cluster.tryKubectl(['create', '--raw', path, '-f', '-'], { input })
  expect(stderr).toContain('(TooManyRequests): Cannot evict pod as it would violate')
  expect((await nodesOf('shop')).join()).toBe('a1,a2')
  await budget(1)
  expect(await cluster.kubectl('drain', 'a1', '--ignore-daemonsets', '--force', PATIENTLY)).toMatch(
    /pod\/shop-\S+ evicted[\s\S]*node\/a1 drained/,
  )
  await cluster.kubectl('uncordon', 'a1')
  await cluster.kubectl('delete', 'deployment/shop', 'pdb/shop')
})

test('a DaemonSet is restarted one node at a time', async () => {
  await startDaemonSets()
  await cluster.kubectl('rollout', 'restart', 'ds/everywhere')
  expect(await rolledOut('ds/everywhere')).toContain('successfully rolled out')
})

test('an unschedulable pod reports the reason', async () => {
  await cluster.apply(
    workload('Deployment', 'stuck', { pod: { nodeSelector: { 'kubernetes.io/hostname': 's1' } } }),
  )
  const why =
    "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector."
  await eventually(async () => {
    const path = 'jsonpath={.items[*].status.conditions[?(@.type=="PodScheduled")].message}'
    const output = await cluster.kubectl('get', 'pods', '-l', 'app=stuck', '-o', path)
    return output.startsWith(why) || output
  })
  const events = () => cluster.kubectl('get', 'events', '-o', 'jsonpath={.items[*].message}')
  await eventually(async () => (await events()).includes(why))
  await cluster.kubectl('delete', 'deploy', 'stuck', '--wait')
  await eventually(async () => {
    const left = await cluster.kubectl('get', 'rs,pods', '-l', 'app=stuck', '-o', 'name')
    return left === '' || left
  })
})

test('jobs complete, and fail after too many restarts', async () => {
  const pod = { restartPolicy: 'OnFailure' }
  await cluster.apply(workload('Job', 'good', { image: 'exit0', pod }))
  await cluster.apply(workload('Job', 'bad', { image: 'restarts', pod, spec: { backoffLimit: 1 } }))
  await cluster.kubectl('wait', '--for=condition=Complete', 'job/good', PATIENTLY)
  await cluster.kubectl('wait', '--for=condition=Failed', 'job/bad', PATIENTLY)
})

const setTaints = (node: string, taints: unknown[]) =>
  cluster.kubectl('patch', 'node', node, '--type=merge', '-p', JSON.stringify({ spec: { taints } }))

test('a NoExecute taint evicts pods that don’t tolerate it', async () => {
  await startDaemonSets()
  await setTaints('a2', [TAINT])
  await eventually(async () => {
    const left = await nodesOf('agents-only')
    return left.join() === 'a1' || left.join()
  })
  expect(await nodesOf('everywhere')).toEqual(['a1', 'a2', 's1'])
  await setTaints('a2', [])
  await rolledOut('ds/agents-only')
})

test('an unreachable node becomes Unknown, its pods are evicted after their toleration, and it can be deleted', async () => {
  await startDaemonSets()
  await cluster.apply(
    workload('Deployment', 'moves', {
      spec: { replicas: 1 },
      pod: {
        tolerations: [
          {
            key: 'node.kubernetes.io/unreachable',
            operator: 'Exists',
            effect: 'NoExecute',
            tolerationSeconds: 0,
          },
        ],
      },
    }),
  )
  await rolledOut('deploy/moves')
  const [home = ''] = await nodesOf('moves')
  kubelets.silence(home)
  await cluster.kubectl('wait', '--for=condition=Ready=Unknown', `node/${home}`, PATIENTLY)
  await eventually(async () => {
    const taints = await cluster.kubectl('get', 'node', home, '-o', 'jsonpath={.spec.taints[*].key}')
    return taints === 'node.kubernetes.io/unreachable node.kubernetes.io/unreachable' || taints
  })
  await rolledOut('deploy/moves')
  await cluster.kubectl('delete', 'node', home)
  await eventually(async () => {
    const pods = await cluster.kubectl(
      'get',
      'pods',
      '-A',
      '--field-selector',
      `spec.nodeName=${home}`,
      '-o',
      'name',
    )
    return pods === '' || pods
  })
})
