import { expect, test } from '@jest/globals'
import { findApplication } from '../../../src/decisions/workloads/application.ts'
import { schedulingAdvice } from '../../../src/decisions/workloads/scheduling-advice.ts'
import { aScene, podOf, reportOn } from './a-scene.ts'

// Recorded cases, each with one thing changed.

test('a policy in front of an Ingress is found without Hubble, and one that lets the controller in is not blamed', () => {
  const scene = { ...aScene('policy-service-port'), drops: [] }
  expect(reportOn(scene).first).toMatch(/^NetworkPolicy shop\/web blocks/)
  const system = { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' }, matchExpressions: [] }
  scene.policies[0].ingress = [
    { peers: [{ namespaceSelector: system }], ports: [{ port: 'http', protocol: 'TCP' }] },
  ]
  expect(reportOn(scene).problems).toEqual([])
})

test('without Hubble, a pod that crashes is reported with the policies that restrict it', () => {
  const scene = { ...aScene('api-egress-cidr'), drops: [], unread: [{ what: 'drops', message: 'timed out' }] }
  expect(reportOn(scene).first).toMatch(/crashes.*restricted by NetworkPolicy shop\/operator/s)
})

test('drops that the policies now allow are over', () => {
  const scene = aScene('policy-without-dns')
  scene.policies[0].egress.push({ peers: [], ports: [{ port: 50, endPort: 60, protocol: 'UDP' }] })
  expect(reportOn(scene).problems).toEqual([])
})

test('a webhook on the only server is reached whatever the policies say', () => {
  const scene = { ...aScene('default-namespace-webhook'), drops: [] }
  podOf(scene, 'web').replicas[0].node = scene.nodes.find(({ isServer }) => isServer).name
  expect(reportOn(scene).problems).toEqual([])
})

test('drops of a pod that Helm has deleted with its policy are still named', () => {
  const scene = aScene('api-egress-cidr')
  const left = {
    policies: [],
    owners: [],
    releases: [],
    pods: scene.pods.filter(({ namespace }) => namespace !== 'shop'),
  }
  expect(reportOn({ ...scene, ...left }).first).toMatch(
    /^Earlier: A network policy that no longer exists.*API server/s,
  )
})

test('a hostPort on a server is not behind an exposed port, which leads to agents', () => {
  const scene = aScene('local-traffic-policy')
  podOf(scene, 'web').containers[0].ports[0].hostPort = 3000
  expect(reportOn({ ...scene, services: [] }).first).toMatch(
    /port 3000 leads nowhere.*hostPort on \S+server-1\. Run it on \S+agent-1/s,
  )
})

test('advice fits the cloud', () => {
  const adviceOn = (name: string) => [true, false].map((isLocal) => reportOn(aScene(name), { isLocal }).first)
  expect(adviceOn('exposed-balancer-port')).toEqual([
    expect.stringContaining('expose: 3000:30300'),
    expect.stringContaining('expose: 30300'),
  ])
  expect(adviceOn('anti-affinity')).toEqual([
    expect.stringContaining('agents: 3'),
    expect.stringContaining('scale'),
  ])
})

test('a webhook whose pods are not ready comes before what it refuses', () => {
  const scene = aScene('readiness-path')
  scene.webhooks.push({
    kind: 'MutatingWebhookConfiguration',
    name: 'inject',
    namespace: 'shop',
    service: 'web',
    port: 80,
  })
  const { events, owners } = aScene('pod-security')
  scene.events.push(...events.map((one) => ({ ...one, message: 'failed calling webhook "inject"' })))
  scene.owners.push(...owners.filter(({ kind }) => kind === 'ReplicaSet'))
  expect(reportOn(scene).problems.map(({ kind }) => kind)).toEqual(['webhook', 'symptom'])
  expect(reportOn(scene).first).toContain('Waiting for it: MutatingWebhookConfiguration inject')
})

test.each([
  ['ingress-service-name', 'services'],
  ['selector-mismatch', 'pods'],
])('%s: nothing is called missing if the list of %s is incomplete', (name, what) => {
  expect(reportOn({ ...aScene(name), unread: [{ what, message: 'timeout' }] }).problems).toEqual([])
})

test('each reason of the scheduler gets its advice, and preemption none', () => {
  const message =
    "0/4 nodes are available: 1 Insufficient nvidia.com/gpu, 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s). preemption: 0/4 nodes are available: 1 Insufficient cpu."
  expect(schedulingAdvice(message, { nodes: aScene('local-traffic-policy').nodes, replicas: 1 })).toEqual([
    expect.stringContaining('No node has nvidia.com/gpu'),
    expect.stringContaining('hostPort'),
    expect.stringContaining('nodeSelector'),
    'Servers take no pods, unless these tolerate CriticalAddonsOnly.',
  ])
})

const behind = (scene, url: string, isBalancer = false) =>
  findApplication(scene, { url: new URL(url), port: Number(new URL(url).port || 80), isBalancer })

test('a probe is followed by the name or address of its Service, or through an Ingress', () => {
  const scene = aScene('with-ingress')
  const { clusterIp } = scene.services.find(({ name }) => name === 'web')
  const found = [
    ...['web.shop', 'web.shop.svc.cluster.local', clusterIp].map((host) => behind(scene, `http://${host}/`)),
    behind(scene, 'http://localhost/health', true),
  ]
  for (const application of found) expect(application.parts).toMatchObject([{ owner: 'Deployment shop/web' }])
  expect(behind(scene, 'http://www.example.com/')).toBeUndefined()
})

test('a probe that RKE2’s policy keeps out is told to use another namespace', () => {
  expect(behind(aScene('default-namespace'), 'http://web/').blocked).toMatch(
    /default-network-policy.*--namespace/,
  )
})
