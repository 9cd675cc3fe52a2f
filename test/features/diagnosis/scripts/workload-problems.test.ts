import { expect, test } from '@jest/globals'
import { reportWorkloads, workloadSummary } from '../../../../src/features/diagnosis/workload-report.ts'
import { lifetimeSettings } from '../../../../src/settings/table/lifetime.ts'
import { aRevision, gather } from '../../../platform/nodes/scripts/api-machine.ts'

// Messages are those in the source of Kubernetes 1.35.

/** What is said about a cluster with these lists. null is one that can't be read. */
async function explain(lists: Record<string, object[] | null>, logsOf: string[] = []) {
  const { snapshot } = await gather(lists, { logsOf })
  snapshot.unread = snapshot.unread.filter(({ what }) => what !== 'drops')
  const report = reportWorkloads({ ...snapshot, loadedImages: [], exposed: [] }, logsOf)
  return { report, headline: report.first.split('\n')[0], text: [report.first, ...report.lines].join('\n') }
}

const object = (name: string, spec = {}, status = {}, namespace = 'shop') => ({
  metadata: { namespace, name, uid: name },
  spec,
  status,
})
const event = (
  kind: string,
  message: string,
  { reason = 'FailedCreate', name = 'web', second = 1 } = {},
) => ({
  involvedObject: { kind, namespace: 'shop', name, uid: name },
  type: reason.startsWith('Failed') ? 'Warning' : 'Normal',
  reason,
  message,
  lastTimestamp: `2026-01-01T00:00:0${second}Z`,
})
const forbidden = (why: string) => `Error creating: pods "web-x" is forbidden: ${why}`
const RULES = [
  'allowPrivilegeEscalation != false (containers "a", "b" must set securityContext.allowPrivilegeEscalation=false)',
  'unrestricted capabilities (containers "a", "b" must set securityContext.capabilities.drop=["ALL"])',
  'runAsNonRoot != true (pod or containers "a", "b" must set securityContext.runAsNonRoot=true)',
  'seccompProfile (pod or containers "a", "b" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
]
const RESTRICTED = forbidden(`violates PodSecurity "restricted:latest": ${RULES.join(', ')}`)
const NO_ACCOUNT = forbidden('error looking up service account shop/web: serviceaccount "web" not found')
const NO_CPU = '0/1 nodes are available: 1 Insufficient cpu.'

test.each([
  ['ReplicaSet', object('web', { replicas: 2 }, { replicas: 1 })],
  ['StatefulSet', object('web', { replicas: 1 })],
  ['DaemonSet', object('web', {}, { desiredNumberScheduled: 1 })],
  ['Job', object('web', { parallelism: 1 })],
])('a %s whose pods are refused is named with each rule and field', async (kind, owner) => {
  const { headline, text } = await explain({
    events: [event(kind, RESTRICTED)],
    [`${kind.toLowerCase()}s`]: [owner],
  })
  expect(headline).toBe(`${kind} shop/web can’t create pods (PodSecurity)`)
  for (const rule of RULES) expect(text).toContain(`\n    ${rule}\n`)
})

test.each([
  ['deleted', { events: [event('Job', RESTRICTED)] }],
  [
    'scaled to zero',
    { events: [event('ReplicaSet', RESTRICTED)], replicasets: [object('web', { replicas: 0 })] },
  ],
  [
    'rolled back',
    {
      events: [
        event('DaemonSet', RESTRICTED),
        event('DaemonSet', '', { reason: 'SuccessfulCreate', second: 2 }),
      ],
    },
  ],
])('a refusal is still named after Helm has %s the owner', async (_, lists) => {
  expect((await explain(lists)).headline).toContain('shop/web could not create pods (PodSecurity)')
})

test('a refusal is the cause of a failed release, also when its Job is gone', async () => {
  const { report, headline } = await explain({
    secrets: [aRevision('failed')],
    events: [event('Job', RESTRICTED)],
  })
  expect([report.hasCause, headline]).toEqual([true, 'Job shop/web can’t create pods (PodSecurity)'])
})

test('what has passed by itself is no cause', async () => {
  const events = [
    event('Job', NO_ACCOUNT),
    event('Job', '', { reason: 'SuccessfulCreate' }),
    event('Pod', NO_CPU, { name: 'p', reason: 'FailedScheduling' }),
    event('Pod', '', { name: 'p', reason: 'Scheduled', second: 2 }),
  ]
  expect((await explain({ events })).headline).toMatch(/^No cause was found/)
})

test.each([
  ['exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2', 'ResourceQuota', 'spec.hard'],
  ['failed quota: q: must specify limits.cpu for: app', 'ResourceQuota', 'resources.limits'],
  ['maximum cpu usage per Container is 1, but limit is 2', 'LimitRange', 'spec.limits'],
  [
    'cpu max limit to request ratio per Pod is 2, but provided ratio is 4.000000',
    'LimitRange',
    'spec.limits',
  ],
  ['admission webhook "a.example.com" denied the request: exceeded quota: x', 'admission webhook', 'policy'],
  ['failed calling webhook "a.example.com": no endpoints available', 'webhook failed', 'NetworkPolicy'],
  ["ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no", 'admission policy', 'policy'],
  ['error looking up service account shop/web: not found', 'no ServiceAccount', 'serviceAccountName'],
  ['something new', 'FailedCreate', 'something new'],
])('%s', async (why, rule, field) => {
  const { headline, text } = await explain({ events: [event('Job', forbidden(why))] })
  expect(headline).toContain(`(${rule})`)
  for (const part of [why, field]) expect(text).toContain(part)
})

test('a pod that does not fit is named once with its requests, and also after its deletion', async () => {
  const events = [event('Pod', NO_CPU, { reason: 'FailedScheduling' })]
  const containers = [{ name: 'app', resources: { requests: { cpu: '8' } } }]
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: NO_CPU }]
  const { headline, text } = await explain({ events, pods: [object('web', { containers }, { conditions })] })
  expect(headline).toBe('Pod shop/web fits no node')
  expect(text).toMatch(/app requests cpu=8.*Lower resources.requests.cpu/s)
  expect((await explain({ events })).text).toMatch(
    /Pod shop\/web got the warning FailedScheduling.*Insufficient cpu/s,
  )
})

test('names pending Services, claims and Ingresses, and the classes that exist', async () => {
  const served = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } }
  const { text } = await explain({
    services: [object('lb', { type: 'LoadBalancer' }), object('fine', { type: 'LoadBalancer' }, served)],
    persistentvolumeclaims: [
      object('data', { storageClassName: 'standard' }, { phase: 'Pending' }),
      object('unused', { storageClassName: 'local-path' }, { phase: 'Pending' }),
      object('fine', {}, { phase: 'Bound' }),
    ],
    events: [
      event('PersistentVolumeClaim', 'waiting for first consumer to be created before binding', {
        name: 'unused',
        reason: 'WaitForFirstConsumer',
      }),
    ],
    storageclasses: [object('local-path')],
    ingresses: [object('web', { ingressClassName: 'nginx' }), object('fine')],
    ingressclasses: [object('traefik')],
  })
  expect(text).toMatch(/Service shop\/lb has no external address\n.*cloud-provider: aws/)
  expect(text).toMatch(/no StorageClass standard\)\n.*storageClassName.*local-path/)
  expect(text).toMatch(/shop\/unused is Pending \(no pod mounts it\)/)
  expect(text).toMatch(/no IngressClass nginx\)\n.*ingressClassName.*traefik/)
  expect(text).not.toContain('fine')
})

test('what could not be read is neither fine nor missing', async () => {
  const ingresses = [object('web', { ingressClassName: 'nginx' })]
  const { headline, text } = await explain({ events: null, ingresses, ingressclasses: null })
  expect(headline).toBe(
    'No cause was found in the cluster. Looked at: 1 Ingress, the status of other objects, Helm releases, Hubble’s dropped connections.',
  )
  expect(text).toMatch(/Not read.*: events \(.*connection refused\)\nNot read.*: ingress classes/)
  expect(text).not.toContain('no IngressClass')
})

test('names a node that is short of disk', async () => {
  const conditions = ['Ready', 'DiskPressure'].map((type) => ({ type, status: 'True' }))
  expect((await explain({ nodes: [object('n', {}, { conditions }, '')] })).headline).toBe(
    'Node n is unhealthy (DiskPressure)',
  )
})

test('many long refusals are cut, stay text, and lose known secrets', async () => {
  const message = `password=hunter2\n</details>\n${'x '.repeat(3000)}`
  const { report, text } = await explain({
    events: Array.from({ length: 25 }, (_, at) => event('Job', message, { name: `j${at}` })),
  })
  expect(text).toContain('5 more problems')
  expect(workloadSummary('c', report)).not.toMatch(/hunter2|^<\/details>/m)
})

test.each([
  ['*', ['all', 'shop', 'kube-system']],
  ['all', ['all']],
])('logs-of: %s reads %j', async (input, expected) => {
  const status = { containerStatuses: [{ name: 'app', state: { running: {} } }] }
  const pods = ['all', 'kube-system', 'shop'].map((namespace) => object(namespace, {}, status, namespace))
  const { report, text } = await explain({ pods }, lifetimeSettings['logs-of'].schema.parse(input))
  expect(report.logs.map(({ namespace }) => namespace)).toEqual(expected)
  expect(text).not.toContain('logs-of')
})
