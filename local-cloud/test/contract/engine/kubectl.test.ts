import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { startCluster } from './cluster.ts'

let cluster: Awaited<ReturnType<typeof startCluster>>
beforeAll(async () => {
  cluster = await startCluster()
  await cluster.apply(configMap('existing', {}))
})
afterAll(() => cluster.stop())

const configMap = (name: string, data: Record<string, string>) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data,
})

test('readyz lists its checks', async () => {
  const output = await cluster.kubectl('get', '--raw', '/readyz?verbose')
  expect(output).toContain('[+]etcd ok\n[+]etcd-readiness ok\n[+]informer-sync ok\n')
  expect(output).toMatch(/\nreadyz check passed\n$/)
  expect((await cluster.tryKubectl(['get', '--raw', '/readyz'], { as: 'node-n1' })).stdout).toBe('ok')
})

test('version is RKE2’s', async () => {
  expect(await cluster.kubectl('version')).toContain('Server Version: v1.35.4+rke2r1')
})

test('apply creates, changes and removes fields', async () => {
  await cluster.apply(configMap('applied', { a: '1', b: '2' }))
  await cluster.apply(configMap('applied', { a: '3' }))
  expect(await cluster.kubectl('get', 'cm', 'applied', '-o', 'jsonpath={.data}')).toBe('{"a":"3"}')
})

test('create fails for an existing object', async () => {
  const input = JSON.stringify(configMap('twice', {}))
  await cluster.tryKubectl(['create', '-f', '-'], { input })
  expect((await cluster.tryKubectl(['create', '-f', '-'], { input })).stderr).toContain(
    'configmaps "twice" already exists',
  )
})

test('label, annotate and merge patches', async () => {
  await cluster.apply(configMap('patched', { a: '1' }))
  await cluster.kubectl('label', 'cm', 'patched', 'x=y')
  await cluster.kubectl('annotate', 'cm', 'patched', 'note=it is')
  await cluster.kubectl('patch', 'cm', 'patched', '-p', '{"data":{"b":"2"}}')
  await cluster.kubectl('patch', 'cm', 'patched', '--type=merge', '-p', '{"data":{"a":null}}')
  const path = 'jsonpath={.data} {.metadata.labels.x} {.metadata.annotations.note}'
  expect(await cluster.kubectl('get', 'cm', 'patched', '-o', path)).toBe('{"b":"2"} y it is')
})

test('selectors by label and field', async () => {
  await cluster.apply({ ...configMap('picked', {}), metadata: { name: 'picked', labels: { pick: 'me' } } })
  expect(await cluster.kubectl('get', 'cm', '-l', 'pick=me,!other', '-o', 'name')).toBe('configmap/picked\n')
  expect(await cluster.kubectl('get', 'cm', '--field-selector', 'metadata.name=picked', '-o', 'name')).toBe(
    'configmap/picked\n',
  )
  const result = await cluster.tryKubectl(['get', 'cm', '--field-selector', 'data.a=1'])
  expect(result.stderr).toContain('does not support the field selector data.a')
})

test('a stale replace is rejected', async () => {
  await cluster.apply(configMap('raced', { a: '1' }))
  const stale = await cluster.kubectl('get', 'cm', 'raced', '-o', 'json')
  await cluster.kubectl('patch', 'cm', 'raced', '-p', '{"data":{"a":"2"}}')
  const result = await cluster.tryKubectl(['replace', '-f', '-'], { input: stale })
  expect(result.stderr).toContain(
    'the object has been modified; please apply your changes to the latest version and try again',
  )
})

test('deleting a namespace deletes its objects', async () => {
  await cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'doomed' } })
  await cluster.apply({ ...configMap('inside', {}), metadata: { name: 'inside', namespace: 'doomed' } })
  await cluster.kubectl('delete', 'namespace', 'doomed', '--wait')
  expect((await cluster.tryKubectl(['get', 'cm', '-n', 'doomed', '-o', 'name'])).stdout).toBe('')
  expect((await cluster.tryKubectl(['get', 'ns', 'doomed'])).stderr).toContain(
    'namespaces "doomed" not found',
  )
})

test.each([
  [
    'no certificate of our CA',
    'stranger',
    ['get', 'nodes'],
    'error: You must be logged in to the server (Unauthorized)\n',
  ],
  [
    'a user without rights',
    'jane',
    ['get', 'nodes'],
    'Error from server (Forbidden): nodes is forbidden: User "jane" cannot list resource "nodes" in API group "" at the cluster scope (the light control plane does not serve roles and bindings: --control-plane upstream serves them)\n',
  ],
  [
    'a user without rights in a namespace',
    'jane',
    ['get', 'secrets', '-n', 'kube-system'],
    'Error from server (Forbidden): secrets is forbidden: User "jane" cannot list resource "secrets" in API group "" in the namespace "kube-system" (the light control plane does not serve roles and bindings: --control-plane upstream serves them)\n',
  ],
  [
    'a node that asks for more',
    'node-n1',
    ['get', 'crd'],
    'Error from server (Forbidden): customresourcedefinitions.apiextensions.k8s.io is forbidden: User "system:node:n1" cannot list resource "customresourcedefinitions" in API group "apiextensions.k8s.io" at the cluster scope (the light control plane does not serve roles and bindings: --control-plane upstream serves them)\n',
  ],
] as const)('refused: %s', async (_, as, args, output) => {
  const { code, stderr } = await cluster.tryKubectl([...args], { as })
  expect({ code, output: stderr.split('\n').at(-2) }).toEqual({ code: 1, output: output.trim() })
})

test('a node can register itself, but not set its role', async () => {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } }
  const create = (object: unknown) =>
    cluster.tryKubectl(['create', '-f', '-'], { as: 'node-n1', input: JSON.stringify(object) })
  const other = await create({ ...node, metadata: { name: 'n2' } })
  expect(other.stderr).toContain('node "n1" is not allowed to modify node "n2"')
  expect((await create(node)).stdout).toBe('node/n1 created\n')
  const role = await cluster.tryKubectl(['label', 'node', 'n1', 'node-role.kubernetes.io/etcd=true'], {
    as: 'node-n1',
  })
  expect(role.stderr).toContain('is not allowed to modify labels: node-role.kubernetes.io/etcd')
})

test('kubectl describe node works', async () => {
  await cluster.apply({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'described' } })
  const output = await cluster.kubectl('describe', 'node', 'described')
  expect(output).toMatch(/^Name: +described\n/)
  expect(output).toMatch(/\nNon-terminated Pods: +\(0 in total\)/)
  expect(output).toMatch(/\nEvents: +<none>/)
})

const escaped = (words: string) => words.replaceAll(/[.+]/g, '\\$&')
const manifest = (object: object) => JSON.stringify({ metadata: { name: 'unserved' }, ...object })
const patch = (type: string, body: string) => ['patch', 'cm', 'existing', `--type=${type}`, '-p', body]

test.each<[string, string[], string?]>([
  ['priorityclasses of scheduling.k8s.io/v1', ['get', '--raw', '/apis/scheduling.k8s.io/v1/priorityclasses']],
  ['endpoints of v1', ['get', '--raw', '/api/v1/endpoints']],
  ['/livez', ['get', '--raw', '/livez']],
  ['exec of pods', ['get', '--raw', '/api/v1/namespaces/default/pods/x/exec']],
  ['the parameter continue', ['get', '--raw', '/api/v1/pods?continue=x']],
  ['patches of type application/json-patch+json', patch('json', '[]')],
  ['strategic merge patches with lists', patch('strategic', '{"metadata":{"finalizers":["x/y"]}}')],
  ['helm install or kubectl create', ['create', 'namespace', 'unserved']],
  ['endpoints of v1', ['get', 'ep']],
  ['endpoints of v1', ['apply', '-f', '-'], manifest({ apiVersion: 'v1', kind: 'Endpoints' })],
  ['persistentvolumeclaims of v1', ['get', 'pvc,deploy']],
  ['nodes of metrics.k8s.io/v1beta1', ['top', 'nodes']],
  ['pods of metrics.k8s.io/v1beta1', ['top', 'pods']],
  [
    'bodies of type application/apply-patch+yaml',
    ['apply', '--server-side', '-f', '-'],
    manifest({ apiVersion: 'v1', kind: 'ConfigMap' }),
  ],
  [
    'the parameter dryRun',
    ['create', '--dry-run=server', '-f', '-'],
    manifest({ apiVersion: 'v1', kind: 'ConfigMap' }),
  ],
  ['dry runs', ['delete', 'cm', 'existing', '--dry-run=server']],
  ['the propagation policy Orphan', ['delete', 'cm', 'existing', '--cascade=orphan']],
  ['the label selector', ['get', 'cm', '-l', 'a in (b,c)']],
  [
    'spec.affinity.podAffinity of a Pod',
    ['create', '-f', '-'],
    manifest({ apiVersion: 'v1', kind: 'Pod', spec: { containers: [], affinity: { podAffinity: {} } } }),
  ],
])('unsupported: %s', async (what, args, input = '') => {
  const { code, stderr } = await cluster.tryKubectl(args, { input })
  expect({ code, stderr }).toEqual({
    code: 1,
    stderr: expect.stringMatching(
      new RegExp(
        `runs no workloads and does not support ${escaped(what)}.*To get a real cluster: start the local cloud with --rke2`,
      ),
    ),
  })
})

test('without etcd readyz and reads fail, and they recover', async () => {
  const [etcd] = cluster.etcds
  etcd?.kill('SIGSTOP')
  const ready = await cluster.tryKubectl(['get', '--raw', '/readyz?verbose'])
  expect(ready.stderr).toContain(
    '[-]etcd failed: reason withheld\\n[-]etcd-readiness failed: reason withheld',
  )
  expect((await cluster.tryKubectl(['get', 'nodes', '--request-timeout=2s'])).code).toBe(1)
  etcd?.kill('SIGCONT')
  await cluster.kubectl('get', 'nodes')
  expect(await cluster.kubectl('get', '--raw', '/readyz')).toBe('ok')
})
