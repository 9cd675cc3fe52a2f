import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { evaluateLeases } from '../../../../../src/actions/verify-ha/checks/leases.ts'
import { clusterScript } from '../../../../../src/actions/verify-ha/checks/probes/cluster-script.ts'
import { commandLine } from '../../../../../src/platform/nodes/script.ts'
import type { ExpectedNodes } from '../../../../../src/settings/values/labels-and-taints.ts'
import { createServer } from '../../../../platform/nodes/scripts/serving-machine.ts'
import { withPythonSetUp } from '../../../../platform/nodes/scripts/virtual-clock.ts'
import { noHubble } from '../../../../simulator/nodes/check-scripts.ts'

interface Lease {
  metadata: { name: string; namespace: string }
  spec: { renewTime: string; holderIdentity?: string; leaseDurationSeconds?: number }
}
const fixture = (name: string) =>
  JSON.parse(readFileSync(`test/fixtures/checks/${name}`, 'utf8')) as { items: Lease[] }

const RECORDED_AT = Date.parse('2026-11-21T11:44:26Z')

/** The recorded leases, as if recorded `ago` ms before the script starts, with Kubernetes' microtimes. */
const leases = (ago: number) => {
  const list = fixture('leases.json')
  for (const name of ['n1', 'n2', 'n3'])
    list.items.push({
      metadata: { name, namespace: 'kube-node-lease' },
      spec: { holderIdentity: name, leaseDurationSeconds: 40, renewTime: '2026-11-21T11:44:26.123456Z' },
    })
  for (const { spec } of list.items)
    spec.renewTime = new Date(Date.parse(spec.renewTime) - ago).toISOString().replace('Z', '157Z')
  return list
}

const rollout = (kind: string, status: object) => ({
  kind,
  metadata: { generation: 2 },
  spec: { replicas: 2 },
  status: { observedGeneration: 2, ...status },
})
const DAEMONSET = rollout('DaemonSet', {
  desiredNumberScheduled: 3,
  updatedNumberScheduled: 3,
  numberAvailable: 3,
})
const OPERATOR = rollout('Deployment', { replicas: 2, updatedReplicas: 2, availableReplicas: 2 })
const UNSCHEDULABLE = '0/3 nodes are available: 3 node(s) had untolerated taint {CriticalAddonsOnly: true}.'
const PENDING = {
  items: [
    {
      metadata: { name: 'cilium-operator-x' },
      spec: {},
      status: {
        phase: 'Pending',
        conditions: [{ type: 'PodScheduled', status: 'False', message: UNSCHEDULABLE }],
      },
    },
  ],
}

/** A fake API. The first key that is part of the URL selects the answer. */
function apiOf(answers: Readonly<Record<string, unknown>>): string {
  const cases = Object.entries(answers).map(
    ([path, body]) => `*${path}*) cat <<'BODY'\n${body ? 200 : 404} ${JSON.stringify(body ?? {})}\nBODY\n;;`,
  )
  return `case "$1" in\n${cases.join('\n')}\nesac`
}

/** Path of the second reading. */
const AGAIN = 'namespaces/kube-system/leases'

type Answers = Readonly<Record<string, unknown>>

const api = (answers: Answers = {}) =>
  apiOf({
    [AGAIN]: leases(0),
    '/v1/leases': leases(2_000),
    '/api/v1/nodes': fixture('nodes.json'),
    'daemonsets/cilium': DAEMONSET,
    'deployments/cilium-operator': OPERATOR,
    'configmaps/cilium-config': { data: { 'enable-wireguard': 'true' } },
    'hubble-relay': { items: [] },
    'k8s-app': { items: [] },
    'io.cilium': { items: [] },
    ingressclasses: { items: [] },
    ...answers,
  })

const CLOCK = `import time\ntime.time = lambda: ${RECORDED_AT / 1000} + time.monotonic()`

async function run(serve: string, script = clusterScript([]), crictl = 'exit 1') {
  // The server sets up virtual time before this clock.
  const timed = withPythonSetUp(
    { ...script, settings: { ...script.settings, LEASES: 'kube-scheduler' } },
    CLOCK,
  )
  const { code, stdout, answer } = createServer({ serve, crictl }).run(timed)
  if (code) throw new Error(stdout)
  return { answer: script.answer.parse(answer), bytes: Buffer.byteLength(stdout) }
}

const ask = (answers: Answers = {}, expected: readonly ExpectedNodes[] = []) =>
  run(api(answers), clusterScript(expected))

/** The recorded node with other names, labels and taints. */
const nodesWith = (names: readonly string[], labels: object = {}, taints: readonly object[] = []) =>
  names.map((name) => {
    const [node] = fixture('nodes.json').items as unknown as { metadata: { labels: object }; spec: object }[]
    const metadata = { ...node?.metadata, name, labels: { ...node?.metadata.labels, ...labels } }
    return { ...node, metadata, spec: { ...node?.spec, taints } }
  })

test('nodes and leases as recorded from RKE2', async () => {
  const { answer, bytes } = await ask()
  expect(answer.nodes).toEqual([
    {
      names: ['n1', 'n2', 'n3'],
      ready: 'True',
      version: 'v1.35.4+rke2r1',
      roles: ['control-plane', 'etcd'],
      lacks: [],
      voter: 'True',
      problems: [],
      cordoned: false,
      stale: false,
    },
  ])
  expect(answer).toMatchObject({ hardened: false, ingress: true })
  expect(answer.leases.apiServers).toEqual(['n1', 'n2', 'n3'])
  expect(evaluateLeases(answer, ['n1', 'n2', 'n3'])).toMatchObject({ status: 'pass' })
  expect(answer.cilium).toEqual({
    daemonset: { desired: 3, updated: 3, available: 3 },
    operator: { desired: 2, updated: 2, available: 2 },
    unready: [],
    wireguard: true,
    ipsec: false,
    enforces: true,
    routing: 'vxlan',
    tunnelPort: 0,
    hubble: noHubble,
  })
  expect(bytes).toBeLessThan(2_400)
})

/** The recorded node, as RKE2 marks it when it has these arguments. */
function startedWith(...given: string[]) {
  const [node] = nodesWith(['n1'])
  const args = JSON.stringify(['server', ...given, '--tls-san', 'rke2.example.com'])
  const metadata = { ...node?.metadata, annotations: { 'rke2.io/node-args': args } }
  return { '/api/v1/nodes': { items: [{ ...node, metadata }] } }
}

test('a cluster with profile: cis is known by the arguments of RKE2', async () => {
  expect((await ask(startedWith('--profile', 'cis'))).answer.hardened).toBe(true)
})

test('a cluster that was started without an ingress controller has none until one is installed', async () => {
  const without = startedWith('--ingress-controller', 'none')
  expect((await ask(without)).answer.ingress).toBe(false)
  expect((await ask(startedWith('--disable', 'rke2-ingress-nginx'))).answer.ingress).toBe(false)
  const own = { ingressclasses: { items: [{ metadata: { name: 'haproxy' } }] } }
  expect((await ask({ ...without, ...own })).answer.ingress).toBe(true)
})

test('after the loss of the leader’s node, that node is not ready', async () => {
  const { answer } = await ask({ '/api/v1/nodes': fixture('after-leader-loss-nodes.json') })
  const ready = answer.nodes.flatMap(({ names, ready: state }) => names.map((name) => [name, state]))
  expect(Object.fromEntries(ready)).toEqual({ n1: 'Unknown', n2: 'True', n3: 'True' })
})

test('a kubelet that stopped reporting is stale while Ready is still True', async () => {
  const { answer } = await ask({ '/v1/leases': leases(100_000) })
  expect(answer.nodes.map(({ ready, stale }) => [ready, stale])).toEqual([['True', true]])
})

test('an API server that has not renewed its identity for a minute does not count, although its lease lasts an hour', async () => {
  expect((await ask({ '/v1/leases': leases(50_000) })).answer.leases.apiServers).toHaveLength(3)
  expect((await ask({ '/v1/leases': leases(100_000) })).answer.leases.apiServers).toEqual([])
})

/** The result for a holder that renews its lease after so many seconds. */
async function evaluateAfterRenewal(seconds: number, leaseDurationSeconds: number) {
  const then = leases(0)
  for (const { spec } of then.items) spec.leaseDurationSeconds = leaseDurationSeconds
  // The script reads the leases every 0.4 s.
  const isLate = `[[ $1 = *${AGAIN} ]] && echo >>/var/log/readings && (($(wc -l </var/log/readings) * 4 < ${seconds * 10}))`
  const before = api({ '/v1/leases': then, [AGAIN]: then })
  const after = api({ '/v1/leases': then, [AGAIN]: leases(-500) })
  const { answer } = await run(`if ${isLate}; then\n${before}\nelse\n${after}\nfi`)
  return evaluateLeases(answer, ['n1', 'n2', 'n3']).detail
}

test('a holder that renews its lease late is waited for', async () => {
  expect(await evaluateAfterRenewal(5, 15)).toContain('kube-scheduler on n1')
})

test('a holder is given up after two thirds of its lease', async () => {
  expect(await evaluateAfterRenewal(60, 6)).toMatch(/kube-scheduler was not renewed for 4\.\d s/)
})

test('pods of Cilium that are not ready are reported with the scheduler’s reason', async () => {
  const { answer } = await ask({ 'daemonsets/cilium': undefined, 'io.cilium': PENDING })
  expect(answer.cilium).toMatchObject({
    daemonset: null,
    unready: [{ kind: 'waiting', line: expect.stringMatching(/on no node: .*CriticalAddonsOnly/) }],
  })
})

// A pod as the API writes it, and Hubble's answers as its client prints them (api/v1/observer/observer.pb.json.go).
const RELAY = {
  items: [
    {
      metadata: { name: 'hubble-relay-x' },
      spec: { nodeName: 'n4' },
      status: { phase: 'Running', podIP: '10.42.3.7', conditions: [{ type: 'Ready', status: 'True' }] },
    },
  ],
}
const STATUS =
  '{"num_flows":"8190","max_flows":"8190","uptime_ns":"9","num_connected_nodes":2,"num_unavailable_nodes":1,"unavailable_nodes":["n3"]}'
const FLOW =
  '{"flow":{"verdict":"FORWARDED","node_name":"n1"},"node_name":"n1","time":"2026-11-21T11:44:26Z"}'
const HUBBLE = { 'hubble-relay': RELAY, 'configmaps/cilium-config': { data: { 'enable-hubble': 'true' } } }
const withHubble = (crictl: string) => run(api(HUBBLE), clusterScript([]), crictl)

test('a client that hangs, and outlives SIGTERM, is not waited for', async () => {
  const { answer } = await withHubble(`case "$*" in
    *observe*) trap '' TERM; /bin/sleep 20 3>&-; echo '${FLOW}';;
    *) echo '${STATUS}';;
  esac`)
  expect(answer.cilium.hubble).toMatchObject({ answers: true, flows: 0 })
})

test('Hubble’s relay is queried with Cilium’s own client', async () => {
  const { answer } = await withHubble(`case "$*" in
    ps*) echo 5f3a;;
    'exec 5f3a hubble status --server 10.42.3.7:4245 -o json') echo '${STATUS}';;
    'exec 5f3a hubble observe --server 10.42.3.7:4245 --last 1 -o json') echo '${FLOW}';;
    *) exit 9;;
  esac`)
  expect(answer.cilium.hubble).toEqual({
    enabled: true,
    relay: true,
    nodes: ['n4'],
    unready: [],
    answers: true,
    flows: 8190,
    connected: 2,
    unavailable: ['n3'],
    error: '',
  })
})

test('a relay that has just started is asked again until it has flows', async () => {
  const starting = { items: [{ ...RELAY.items[0], status: { phase: 'Running', podIP: '10.42.3.7' } }] }
  const crictl = `case "$*" in
    ps*) echo 5f3a;;
    *observe*) mkdir "$FAKE/observed" || echo '${FLOW}';;
    *) echo '{"num_flows":"7","num_connected_nodes":1}';;
  esac`
  const { answer } = await run(api({ ...HUBBLE, 'hubble-relay': starting }), clusterScript([]), crictl)
  expect(answer.cilium.hubble).toMatchObject({ answers: true, flows: 7 })
})

test('a relay with TLS is queried too', async () => {
  const secure = `case "$*" in ps*) echo 5f3a;; *'--tls --tls-allow-insecure -o json') echo '${STATUS}';; *) exit 1;; esac`
  expect((await withHubble(secure)).answer.cilium.hubble).toMatchObject({ answers: true, flows: 0 })
})

test('a relay that does not answer is reported with its error', async () => {
  const refused =
    'case "$*" in ps*) echo 5f3a;; *) echo "code = Unavailable: connection refused" >&2; exit 1;; esac'
  expect((await withHubble(refused)).answer.cilium.hubble).toMatchObject({
    answers: false,
    error: 'code = Unavailable: connection refused',
  })
})

test('the status of an older spec is ignored', async () => {
  const { answer } = await ask({ 'daemonsets/cilium': { ...DAEMONSET, metadata: { generation: 3 } } })
  expect(answer.cilium.daemonset).toMatchObject({ updated: 0 })
})

test('a thousand agents fit into one answer', async () => {
  const [node] = fixture('nodes.json').items
  const items = Array.from({ length: 1000 }, (_, at) => ({
    ...node,
    metadata: { ...node?.metadata, name: `pr-42-agent-${at + 1}` },
  }))
  const { answer, bytes } = await ask({ '/api/v1/nodes': { items } })
  const names = answer.nodes.flatMap((group) => group.names)
  expect(names).toHaveLength(1000)
  expect(new Set(names).has('pr-42-agent-1000')).toBe(true)
  expect(bytes).toBeLessThan(2_400)
})

const DB = {
  names: ['x-db-1', 'x-db-2'],
  labels: ['example.com/of=db', 'empty='],
  taints: ['db=a:NoSchedule'],
}

test('nodes are counted by the taints that keep pods away', async () => {
  const gpu = { key: 'gpu', effect: 'NoSchedule' }
  const items = [
    ...nodesWith(['a-1', 'a-2'], {}, [{ key: 'slow', effect: 'PreferNoSchedule' }]),
    ...nodesWith(['b-1'], {}, [gpu]),
  ]
  const { answer } = await ask({ '/api/v1/nodes': { items } })
  expect(answer).toMatchObject({ taints: [[], ['gpu']], taintCounts: [2, 1] })
})

test('a node with more than the expected labels and taints lacks nothing', async () => {
  const there = nodesWith(DB.names, { 'example.com/of': 'db', empty: '', more: 'x' }, [
    { key: 'db', value: 'a', effect: 'NoSchedule' },
    { key: 'other', effect: 'NoExecute' },
  ])
  const { answer } = await ask({ '/api/v1/nodes': { items: there } }, [DB])
  expect(answer.nodes).toMatchObject([{ names: DB.names, lacks: [] }])
})

test('missing labels and taints are reported by their index, labels first', async () => {
  const items = [
    ...nodesWith(['x-db-1'], { 'example.com/of': 'web', empty: '' }, [
      { key: 'db', value: 'a', effect: 'NoExecute' },
    ]),
    ...nodesWith(['x-db-2'], { 'example.com/of': 'db' }, [{ key: 'db', value: 'a', effect: 'NoSchedule' }]),
    ...nodesWith(['x-web-1']),
  ]
  const { answer } = await ask({ '/api/v1/nodes': { items } }, [DB])
  expect(answer.nodes.map(({ names, lacks }) => [names, lacks])).toEqual([
    [['x-db-1'], [0, 2]],
    [['x-db-2'], [1]],
    [['x-web-1'], []],
  ])
})

test('a taint without a value is expected in either form', async () => {
  const items = nodesWith(['x-1'], {}, [{ key: 'gpu', effect: 'NoSchedule' }])
  const expected = { names: ['x-1'], labels: [], taints: ['gpu:NoSchedule', 'gpu=:NoSchedule'] }
  const { answer } = await ask({ '/api/v1/nodes': { items } }, [expected])
  expect(answer.nodes).toMatchObject([{ lacks: [] }])
})

test('a thousand agents in twenty groups with different labels fit into a command and its answer', async () => {
  const named = (at: number) => `a-cluster-name-of-27-letters-agent-${at + 1}`
  const groups = Array.from({ length: 20 }, (_, group) => {
    const names = Array.from({ length: 50 }, (_, at) => named(group * 50 + at))
    return { names, labels: [`example.com/group=g${group}`], taints: [`group=g${group}:NoSchedule`] }
  })
  const items = groups.flatMap(({ names }, group) =>
    nodesWith(names, { 'example.com/group': `g${group}` }, [
      { key: 'group', value: `g${group}`, effect: 'NoSchedule' },
    ]),
  )
  const { answer, bytes } = await ask({ '/api/v1/nodes': { items } }, groups)
  expect(answer.nodes).toMatchObject([{ names: { length: 1000 }, lacks: [] }])
  expect(bytes).toBeLessThan(2_400)
  const alternating = [0, 1].map((odd) => ({
    names: Array.from({ length: 500 }, (_, at) => named(2 * at + odd)),
    labels: [],
    taints: [],
  }))
  expect(commandLine(clusterScript(alternating)).length).toBeLessThan(60_000)
})

test('long tests learn at once where pods can run, without a second reading of the leases', async () => {
  const { answer } = await run(`[[ $1 != *${AGAIN} ]] || exit\n${api()}`, clusterScript([], { atOnce: true }))
  expect(answer.taints).toEqual([[]])
  expect(answer.cilium.enforces).toBe(true)
})

test('an API that does not answer is an error with its message', async () => {
  await expect(run(`echo 503 '{"message":"etcdserver: no leader"}'`)).rejects.toThrow(/nodes: .*no leader/)
})

test.each([
  ['--disable-cloud-controller', 'true', 1],
  ['--disable-cloud-controller', 'false', 0],
  ['--cloud-provider-name', 'external', 1],
])('%s %s turns RKE2’s cloud controller off on %i servers', async (name, value, count) => {
  const { leases } = (await ask(startedWith(name, value))).answer
  expect(leases.disabled['rke2-cloud-controller-manager']).toHaveLength(count)
})
