import { expect, test } from '@jest/globals'
import { findApplication } from '../../../src/features/diagnosis/application.ts'
import { schedulingAdvice } from '../../../src/features/diagnosis/scheduling-advice.ts'
import { aDiagnosisInput, podOf, reportOn } from './a-diagnosis-input.ts'

// Recorded cases, each with one thing changed.

test('a policy in front of an Ingress is found without Hubble, and one that lets the controller in is not blamed', () => {
  const input = { ...aDiagnosisInput('policy-service-port'), drops: [] }
  expect(reportOn(input).first).toMatch(/^NetworkPolicy shop\/web blocks/)
  const system = { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' }, matchExpressions: [] }
  input.policies[0].ingress = [
    { peers: [{ namespaceSelector: system }], ports: [{ port: 'http', protocol: 'TCP' }] },
  ]
  expect(reportOn(input).problems).toEqual([])
})

test('without Hubble, a pod that crashes is reported with the policies that restrict it', () => {
  const input = {
    ...aDiagnosisInput('api-egress-cidr'),
    drops: [],
    unread: [{ what: 'drops', message: 'timed out' }],
  }
  expect(reportOn(input).first).toMatch(/crashes.*restricted by NetworkPolicy shop\/operator/s)
})

test('drops that the policies now allow are over', () => {
  const input = aDiagnosisInput('policy-without-dns')
  input.policies[0].egress.push({ peers: [], ports: [{ port: 50, endPort: 60, protocol: 'UDP' }] })
  expect(reportOn(input).problems).toEqual([])
})

test('a webhook on the only server is reached whatever the policies say', () => {
  const input = { ...aDiagnosisInput('default-namespace-webhook'), drops: [] }
  podOf(input, 'web').replicas[0].node = input.nodes.find(({ isServer }) => isServer).name
  expect(reportOn(input).problems).toEqual([])
})

test('drops of a pod that Helm has deleted with its policy are still named', () => {
  const input = aDiagnosisInput('api-egress-cidr')
  const left = {
    policies: [],
    owners: [],
    releases: [],
    pods: input.pods.filter(({ namespace }) => namespace !== 'shop'),
  }
  expect(reportOn({ ...input, ...left }).first).toMatch(
    /^Earlier: A network policy that no longer exists.*API server/s,
  )
})

test('a hostPort on a server is not behind an exposed port, which leads to agents', () => {
  const input = aDiagnosisInput('local-traffic-policy')
  podOf(input, 'web').containers[0].ports[0].hostPort = 3000
  expect(reportOn({ ...input, services: [] }).first).toMatch(
    /port 3000 leads nowhere.*hostPort on \S+server-1\. Run it on \S+agent-1/s,
  )
})

test('advice fits the cloud', () => {
  const adviceOn = (name: string) =>
    [true, false].map((isLocal) => reportOn(aDiagnosisInput(name), { isLocal }).first)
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
  const input = aDiagnosisInput('readiness-path')
  input.webhooks.push({
    kind: 'MutatingWebhookConfiguration',
    name: 'inject',
    namespace: 'shop',
    service: 'web',
    port: 80,
  })
  const { events, owners } = aDiagnosisInput('pod-security')
  input.events.push(...events.map((one) => ({ ...one, message: 'failed calling webhook "inject"' })))
  input.owners.push(...owners.filter(({ kind }) => kind === 'ReplicaSet'))
  expect(reportOn(input).problems.map(({ kind }) => kind)).toEqual(['webhook', 'symptom'])
  expect(reportOn(input).first).toContain('Waiting for it: MutatingWebhookConfiguration inject')
})

test.each([
  ['ingress-service-name', 'services'],
  ['selector-mismatch', 'pods'],
])('%s: nothing is called missing if the list of %s is incomplete', (name, what) => {
  expect(reportOn({ ...aDiagnosisInput(name), unread: [{ what, message: 'timeout' }] }).problems).toEqual([])
})

test('each reason of the scheduler gets its advice, and preemption none', () => {
  const message =
    "0/4 nodes are available: 1 Insufficient nvidia.com/gpu, 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s). preemption: 0/4 nodes are available: 1 Insufficient cpu."
  expect(
    schedulingAdvice(message, { nodes: aDiagnosisInput('local-traffic-policy').nodes, replicas: 1 }),
  ).toEqual([
    expect.stringContaining('No node has nvidia.com/gpu'),
    expect.stringContaining('hostPort'),
    expect.stringContaining('nodeSelector'),
    'Servers take no pods, unless these tolerate CriticalAddonsOnly.',
  ])
})

const behind = (input, url: string, isBalancer = false) =>
  findApplication(input, { url: new URL(url), port: Number(new URL(url).port || 80), isBalancer })

test('a probe is followed by the name or address of its Service, or through an Ingress', () => {
  const input = aDiagnosisInput('with-ingress')
  const { clusterIp } = input.services.find(({ name }) => name === 'web')
  const found = [
    ...['web.shop', 'web.shop.svc.cluster.local', clusterIp].map((host) => behind(input, `http://${host}/`)),
    behind(input, 'http://localhost/health', true),
  ]
  for (const application of found) expect(application.parts).toMatchObject([{ owner: 'Deployment shop/web' }])
  expect(behind(input, 'http://www.example.com/')).toBeUndefined()
})

test('a probe that RKE2’s policy keeps out is told to use another namespace', () => {
  expect(behind(aDiagnosisInput('default-namespace'), 'http://web/').blocked).toMatch(
    /default-network-policy.*--namespace/,
  )
})

test('a probe that the user’s policy keeps out is told the URL of an Ingress', () => {
  const input = aDiagnosisInput('default-namespace')
  for (const policy of input.policies) policy.name = 'only-ingress'
  expect(behind(input, 'http://web/').blocked).toMatch(/only-ingress.*Ingress: set probe to http:\/\//)
})
