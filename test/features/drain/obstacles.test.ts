import { expect, test } from '@jest/globals'
import { volumeName, volumesOn } from '../../../src/features/drain/local-volumes.ts'
import { findObstacles } from '../../../src/features/drain/obstacles.ts'
import { placementSchema } from '../../../src/features/drain/placement.ts'
import { missingWorkloads, readyWorkloads } from '../../../src/features/drain/ready-workloads.ts'
import { removalRisks } from '../../../src/features/scale/removal-risks.ts'
import { agentSteps } from '../../../src/features/upgrade/agent-steps.ts'

const HOSTNAME = 'kubernetes.io/hostname'
const ZONE = 'topology.kubernetes.io/zone'

const node = (name: string, { labels = {}, ...more } = {}) => ({
  ...{ name, ready: true, allocatable: { cpu: 2 }, labels: { [HOSTNAME]: name, ...labels }, ...more },
})
const pod = (app: string, on: string, more = {}) => ({
  ...{
    workload: `Deployment shop/${app}`,
    namespace: 'shop',
    labels: { app },
    node: on,
    ready: true,
    ...more,
  },
})
const cluster = (more: object) => placementSchema.parse({ nodes: [node('a'), node('b')], ...more })
const withOther = (more: object) => [node('a'), node('b', more)]

const requiring = (key: string, operator: string, ...values: string[]) => [
  { matchExpressions: [{ key, operator, values }] },
]
const near = (app: string, topologyKey = HOSTNAME) => [
  { labelSelector: { matchLabels: { app } }, topologyKey },
]
const budget = (limit: object, name = 'web') => ({
  ...{ name, namespace: 'shop', selector: { matchLabels: { app: 'web' } }, ...limit },
})
const volume = (nodeTerms: object[], more = {}) => ({ name: 'pvc-1', claim: 'shop/data', nodeTerms, ...more })

const TAINT = { key: 'gpu', value: 'yes', effect: 'NoSchedule' }
const web = (more = {}) => [pod('web', 'a', more)]
const both = (more = {}) => [pod('web', 'a', more), pod('web', 'b', more)]
const inZone = (name: string, zone: string) => node(name, { labels: { [ZONE]: zone } })

test.each<[string, object, string[]]>([
  ['a free node', { pods: web() }, []],
  ['a node that is not Ready', { nodes: withOther({ ready: false }), pods: web() }, ['no-node']],
  ['a cordoned node', { nodes: withOther({ cordoned: true }), pods: web() }, ['no-node']],
  ['its own node not Ready', { nodes: [node('a', { ready: false })], pods: web() }, []],
  ['a taint', { nodes: withOther({ taints: [TAINT] }), pods: web() }, ['taint']],
  [
    'a mere preference',
    { nodes: withOther({ taints: [{ ...TAINT, effect: 'PreferNoSchedule' }] }), pods: web() },
    [],
  ],
  ['a toleration', { nodes: withOther({ taints: [TAINT] }), pods: web({ tolerations: [TAINT] }) }, []],
  [
    'a toleration of another value',
    { nodes: withOther({ taints: [TAINT] }), pods: web({ tolerations: [{ ...TAINT, value: 'no' }] }) },
    ['taint'],
  ],
  ['a selector', { pods: web({ nodeSelector: { disk: 'fast' } }) }, ['selector']],
  [
    'node affinity that excludes',
    { pods: web({ nodeTerms: requiring(HOSTNAME, 'NotIn', 'b') }) },
    ['selector'],
  ],
  [
    'one of two terms met',
    { pods: web({ nodeTerms: [...requiring('gpu', 'Exists'), ...requiring('gpu', 'DoesNotExist')] }) },
    [],
  ],
  ['one replica a node', { pods: both({ antiAffinity: near('web') }) }, ['replicas']],
  ['a host port of a replica', { pods: both({ hostPorts: ['80/TCP'] }) }, ['replicas']],
  [
    'the anti-affinity of another',
    { pods: [...web(), pod('db', 'b', { antiAffinity: near('web') })] },
    ['affinity'],
  ],
  ['a partner that moves along', { pods: [...web({ affinity: near('db') }), pod('db', 'a')] }, []],
  [
    'a partner that can not',
    { pods: [...web({ affinity: near('db') }), pod('db', 'a', { nodeSelector: { disk: 'fast' } })] },
    ['affinity', 'selector'],
  ],
  [
    'requests that just fit',
    { pods: [...both({ requests: { cpu: 0.7 } }), pod('db', 'a', { requests: { cpu: 0.6 } })] },
    [],
  ],
  [
    'requests that fit only alone',
    { pods: [...both({ requests: { cpu: 0.7 } }), pod('db', 'a', { requests: { cpu: 1 } })] },
    ['room'],
  ],
  ['a resource that only its node has', { pods: web({ requests: { 'nvidia.com/gpu': 1 } }) }, ['room']],
  [
    'a local volume',
    { pods: web({ claims: ['shop/data'] }), volumes: [volume(requiring(HOSTNAME, 'In', 'a'))] },
    ['volume'],
  ],
  [
    'a volume of the same zone',
    {
      nodes: [inZone('a', 'x'), inZone('b', 'x')],
      pods: web({ claims: ['shop/data'] }),
      volumes: [volume(requiring(ZONE, 'In', 'x'))],
    },
    [],
  ],
  [
    'a volume of another zone',
    {
      nodes: [inZone('a', 'x'), inZone('b', 'y')],
      pods: web({ claims: ['shop/data'] }),
      volumes: [volume(requiring(ZONE, 'In', 'x'))],
    },
    ['volume'],
  ],
  ['no controller', { pods: web({ workload: 'Pod shop/debug' }) }, ['unmanaged']],
  ['a DaemonSet', { nodes: [node('a')], pods: web({ workload: 'DaemonSet shop/logs' }) }, []],
  [
    'a failing twin',
    { pods: [...web(), pod('web', 'b', { ready: false, failure: 'ErrImagePull' })] },
    ['failing'],
  ],
  [
    'a twin that is starting',
    { pods: [...web(), pod('web', 'b', { ready: false })], budgets: [budget({ minAvailable: 1 })] },
    [],
  ],
  ['a budget with one to spare', { pods: [...web(), ...web()], budgets: [budget({ minAvailable: 1 })] }, []],
  ['a budget for its only pod', { pods: web(), budgets: [budget({ minAvailable: 1 })] }, ['budget']],
  [
    'a percentage that is rounded up',
    { pods: both(), budgets: [budget({ minAvailable: '51%' })] },
    ['budget'],
  ],
  ['a budget that allows none', { pods: both(), budgets: [budget({ maxUnavailable: 0 })] }, ['budget']],
  [
    'a budget of another namespace',
    { pods: web(), budgets: [budget({ maxUnavailable: 0, namespace: 'other' })] },
    [],
  ],
  [
    'two budgets',
    { pods: both(), budgets: [budget({ minAvailable: 1 }), budget({ minAvailable: 1 }, 'more')] },
    ['budget', 'budget'],
  ],
  [
    'a budget, and no place',
    { nodes: [node('a')], pods: [...web(), ...web()], budgets: [budget({ maxUnavailable: 1 })] },
    ['no-node', 'budget'],
  ],
])('a drain with %s', (_, objects, causes) => {
  expect(findObstacles(cluster(objects), ['a']).map(({ cause }) => cause)).toEqual(causes)
})

test('a workload with a replica on every node, such as CoreDNS, stops no removal', () => {
  expect(removalRisks(cluster({ pods: both({ antiAffinity: near('web') }) }), ['a'])).toEqual([])
})

test.each<[string, object, string[]]>([
  ['a directory', volume(requiring(HOSTNAME, 'In', 'a'), { path: '/data' }), ['shop/data']],
  ['a driver for disks of the node', volume(requiring('topology.topolvm.io/node', 'In', 'a')), ['shop/data']],
  [
    'a retained directory',
    volume(requiring(HOSTNAME, 'In', 'a'), { path: '/data', claim: '' }),
    ['pv/pvc-1'],
  ],
  ['EBS in a zone with one node', volume(requiring(ZONE, 'In', 'x')), []],
  ['a shared file system', volume(requiring(HOSTNAME, 'Exists'), { path: '/shared' }), []],
])('what a machine takes along: %s', (_, one, names) => {
  const nodes = [node('a', { labels: { [ZONE]: 'x', 'topology.topolvm.io/node': 'a' } }), node('b')]
  expect(volumesOn(cluster({ nodes, volumes: [one] }), 'a').map(volumeName)).toEqual(names)
})

test('the volumes of a machine whose Node was deleted are still found', () => {
  const volumes = [volume(requiring(HOSTNAME, 'In', 'c'), { path: '/data' })]
  expect(removalRisks(cluster({ volumes }), ['c'])).toMatchObject([{ subject: 'pvc-1' }])
})

test.each<[string, object, string[]]>([
  [
    'has lost a pod that is not created again',
    { pods: web(), replicas: { 'Deployment shop/web': 2 } },
    ['Deployment shop/web has 1 of 2 pods ready'],
  ],
  ['was scaled down', { pods: web(), replicas: { 'Deployment shop/web': 1 } }, []],
  ['was scaled up', { pods: both(), replicas: { 'Deployment shop/web': 3 } }, []],
  ['was deleted', {}, []],
])('a workload that %s meanwhile', (_, now, missing) => {
  const before = readyWorkloads(cluster({ pods: [...both(), pod('job', 'a', { ends: true })] }))
  expect(missingWorkloads(before, cluster(now))).toEqual(missing)
})

const order = (nodes: { name: string }[], pods: object[] = []) =>
  agentSteps(nodes, nodes.length, cluster({ nodes, pods })).map(
    ({ agents, undrained }) => `${agents.map(({ name }) => name).join('+')}${undrained ? ' undrained' : ''}`,
  )

test('broken agents are upgraded first, then cordoned ones, then those that keep their pods', () => {
  const nodes = [node('a'), node('b'), node('c', { cordoned: true }), node('d', { ready: false })]
  const pods = [pod('db', 'b', { nodeSelector: { [HOSTNAME]: 'b' } })]
  expect(order(nodes, pods)).toEqual(['d undrained', 'c', 'b undrained', 'a'])
})

test('a pod that tolerates the cordon, as Cilium’s operator does, prevents no drain', () => {
  const pods = both({ antiAffinity: near('web'), tolerations: [{ operator: 'Exists' }] })
  expect(order([node('a'), node('b')], pods)).toEqual(['a', 'b'])
})

test('agents whose pods have a place only on each other are not drained together', () => {
  const nodes = Array.from({ length: 20 }, (_, at) =>
    node(`n${at}`, { labels: [1, 2].includes(at) ? { gpu: 'yes' } : {} }),
  )
  const pods = [pod('web', 'n1', { nodeSelector: { gpu: 'yes' } })]
  expect(order(nodes, pods).slice(0, 4)).toEqual(['n0', 'n1', 'n2', 'n3+n4'])
})

test('50 agents with 5,000 pods are upgraded five at a time', () => {
  const nodes = Array.from({ length: 50 }, (_, at) => node(`n${at}`))
  const pods = Array.from({ length: 5000 }, (_, at) => {
    const app = `app-${Math.floor(at / 5)}`
    return pod(app, `n${at % 50}`, { antiAffinity: near(app), requests: { cpu: 0.01 } })
  })
  expect(order(nodes, pods).slice(0, 2)).toEqual(['n0', 'n1+n2+n3+n4+n5'])
})
