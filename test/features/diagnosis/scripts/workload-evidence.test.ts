import { expect, test } from '@jest/globals'
import { anEvent, anObject, aRevision, gather, later } from '../../../platform/nodes/scripts/api-machine.ts'

const group = (name: string, kinds: string[], subresources = [{ subresource: 'status' }]) => ({
  metadata: { name },
  versions: [
    {
      version: 'v1',
      resources: kinds.map((kind) => ({
        resource: `${kind.toLowerCase()}s`,
        responseKind: { kind },
        verbs: ['list'],
        subresources,
      })),
    },
  ],
})
const KINDS = {
  api: [group('', ['ConfigMap', 'Pod', 'Event'], [])],
  apis: [
    group('example.com', ['Widget', 'Gadget']),
    group('apiextensions.k8s.io', ['CustomResourceDefinition']),
  ],
  customresourcedefinitions: [anObject('widgets.example.com'), anObject('gadgets.example.com')],
}
const saying = (name: string, type: string, status: string) =>
  anObject(name, { status: { conditions: [{ type, status }] } })
const namesOf = (items: readonly { name: string }[]) => items.map(({ name }) => name)
const unreadOf = ({ unread }) => unread.filter(({ what }) => what !== 'drops')

test.each([
  ['Ready', 'True'],
  ['Progressing', 'False'],
])('5,000 objects with %s=%s crowd out neither a bad one nor a warned one', async (type, status) => {
  const widgets = [
    ...Array.from({ length: 5_000 }, (_, at) => saying(`w${at}`, type, status)),
    saying('bad', 'Ready', 'False'),
  ]
  const { snapshot } = await gather({ ...KINDS, widgets, events: [anEvent('Widget', 'w4999', 'Slow')] })
  expect(namesOf(snapshot.statuses)).toEqual(expect.arrayContaining(['bad', 'w4999']))
  expect(unreadOf(snapshot)).toEqual([])
})

test('reads statuses of any shape', async () => {
  const shapes = {
    nested: {
      parents: [
        {
          conditions: [{ type: 'Accepted', status: false, lastTransitionTime: '1970-01-01T02:00:05+02:00' }],
        },
      ],
    },
    health: { health: { status: 'Degraded' }, error: { message: 'password=hunter2' } },
    odd: {
      phase: '😀'.repeat(9_000),
      message: [],
      conditions: [null, 1, { type: {}, lastTransitionTime: '2026-13-01T00:00:00Z' }],
    },
    many: {
      conditions: Array.from({ length: 2_000 }, (_, at) => ({
        type: `T${at}`,
        status: at === 999 ? 'False' : 'True',
      })),
    },
    word: 'broken',
    list: [[1]],
    behind: { observedGeneration: 1 },
    missing: null,
  }
  const widgets = Object.entries(shapes).map(([name, status]) =>
    anObject(name, { status }, { generation: 2 }),
  )
  const { snapshot } = await gather({ ...KINDS, widgets })
  expect(Object.fromEntries(snapshot.statuses.map((status) => [status.name, status]))).toMatchObject({
    nested: {
      isCustom: true,
      isUnobserved: false,
      conditions: [{ type: 'Accepted', status: 'False', since: 5 }],
    },
    health: { phase: 'Degraded', message: 'password=***' },
    many: { conditions: expect.arrayContaining([expect.objectContaining({ type: 'T999' })]) },
    word: { phase: 'broken' },
    behind: { isUnobserved: true },
    missing: { isUnobserved: true },
  })
  expect(unreadOf(snapshot)).toEqual([])
})

test('a kind that can’t be listed is named, and the others are read', async () => {
  const { snapshot } = await gather({ ...KINDS, gadgets: null, widgets: [saying('bad', 'Ready', 'False')] })
  expect(namesOf(snapshot.statuses)).toEqual(['bad'])
  expect(unreadOf(snapshot)).toEqual([
    { what: 'statuses', message: expect.stringContaining('gadgets.example.com') },
  ])
})

test('of CRDs, only those whose kind is not served are read in full', async () => {
  const customresourcedefinitions = [
    saying('widgets.example.com', 'Established', 'True'),
    saying('twins.example.com', 'Established', 'False'),
  ]
  const { snapshot } = await gather({ ...KINDS, customresourcedefinitions })
  expect(namesOf(snapshot.statuses)).toEqual(['twins.example.com'])
})

test('ConfigMaps count by their metadata, if they are warned of or being deleted', async () => {
  const configmaps = [
    anObject('fine'),
    anObject('warned'),
    anObject('stuck', {}, { deletionTimestamp: later(), finalizers: ['a/b'] }),
  ]
  const { snapshot, machine } = await gather({
    ...KINDS,
    configmaps,
    events: [anEvent('ConfigMap', 'warned', 'Bad')],
  })
  expect(snapshot.statuses).toMatchObject([{ name: 'warned' }, { name: 'stuck', finalizers: ['a/b'] }])
  expect(machine.calls().match(/configmaps.*/g)).toEqual(['configmaps?limit=500 metadata'])
})

test('a drill reads neither statuses nor releases', async () => {
  const { machine } = await gather(KINDS, { withTraffic: false })
  expect(machine.calls()).not.toMatch(/widgets|secrets/)
})

test('decodes the last two revisions of each release, without its values', async () => {
  const secrets = [
    aRevision('superseded', { version: 8 }),
    aRevision('deployed', { version: 9 }),
    aRevision('failed', { version: 10, description: 'timed out', hook: 'Failed' }),
    aRevision('deployed', { name: 'rke2-cilium', namespace: 'kube-system' }),
    { ...aRevision('deployed', { name: 'garbled' }), data: { release: 'AAAA' } },
  ]
  const { snapshot, machine } = await gather({ secrets })
  expect(snapshot.releases).toMatchObject([
    {
      name: 'web',
      revision: 10,
      message: 'timed out',
      hooks: [{ name: 'test', events: ['test'], phase: 'Failed' }],
    },
    { revision: 9, hooks: [] },
    { name: 'garbled' },
  ])
  expect(JSON.stringify(snapshot) + machine.calls()).not.toMatch(/hunter2|\.v8|rke2-cilium/)
})

test('Helm’s description loses the objects that it quotes, and keeps the cause', async () => {
  const secrets = [
    'patch: Invalid value: "{\\"data\\":{\\"a\\":\\"hunter2\\"}}": cause',
    'patch: Invalid value: "map[data:map[a:hunter2]]": cause',
    'cause, error found in #10 byte of ...|hunter2|..., bigger context ...|"a":"hunter2|...',
    'Secret "a" is invalid: data: Invalid value: "hunter2": cause',
    'cause\n@@ -1,2 +1,2 @@\n- "Value": "hunter2"',
  ].map((description, at) => aRevision('failed', { name: `r${at}`, description }))
  const { snapshot } = await gather({ secrets })
  expect(snapshot.releases.map(({ message }) => message.match(/cause|hunter2/g))).toEqual(
    secrets.map(() => ['cause']),
  )
})

test('keeps the warnings of calm and static pods, and what pending objects wait for', async () => {
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
  const normal = { type: 'Normal' }
  const { snapshot } = await gather({
    pods: [
      anObject('etcd', { status }, { annotations: { 'kubernetes.io/config.mirror': 'hash' } }),
      anObject('slow'),
    ],
    persistentvolumeclaims: [anObject('data')],
    events: [
      anEvent('Pod', 'hash', 'Unhealthy'),
      anEvent('Pod', 'hash', 'Pulling', normal),
      anEvent('Pod', 'slow', 'Pulling', normal),
      anEvent('Pod', 'low', 'Preempted', normal),
      anEvent('PersistentVolumeClaim', 'data', 'FailedBinding', normal),
    ],
  })
  expect(snapshot.events.map(({ uid, reason }) => `${uid} ${reason}`).sort()).toEqual([
    'data FailedBinding',
    'etcd Unhealthy',
    'low Preempted',
    'slow Pulling',
  ])
})

test('reads gates, rollouts and free volumes', async () => {
  const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 2 } }
  const { snapshot } = await gather({
    pods: [
      anObject('web', {
        spec: { schedulingGates: [{ name: 'a' }], readinessGates: [{ conditionType: 'b' }] },
      }),
    ],
    statefulsets: [
      anObject('db', { spec: { updateStrategy }, status: { availableReplicas: 3, updatedReplicas: 1 } }),
    ],
    jobs: [
      anObject(
        'job',
        { spec: { suspend: true } },
        { ownerReferences: [{ kind: 'CronJob', name: 'nightly' }] },
      ),
    ],
    persistentvolumes: ['Bound', 'Released'].map((phase) =>
      anObject(phase, { spec: { claimRef: { namespace: 'shop', name: 'data' } }, status: { phase } }),
    ),
  })
  expect(snapshot).toMatchObject({
    pods: [{ gates: ['a', 'b'] }],
    owners: [
      { partition: 2, rollout: { available: 3, updated: 1 } },
      { isPaused: true, parent: 'nightly' },
    ],
    freeVolumes: [{ phase: 'Released', claim: 'shop/data' }],
  })
})

test('the log of each group’s first pod comes before those of further replicas', async () => {
  const status = { containerStatuses: [{ name: 'app', state: { running: {} } }] }
  const replicas = ['web-1', 'web-2'].map((name) =>
    anObject(name, { status }, { ownerReferences: [{ kind: 'Job', name: 'web' }] }),
  )
  const { snapshot } = await gather({ pods: [...replicas, anObject('db', { status })] }, { logsOf: ['shop'] })
  expect(snapshot.logs.map(({ pod }) => pod)).toEqual(['web-1', 'db', 'web-2'])
})
