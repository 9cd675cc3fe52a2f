import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { recordScript, stopRecorderScript } from '../../../../src/features/diagnosis/recorder-scripts.ts'
import {
  anEvent,
  anObject,
  aRevision,
  gather,
  type Lists,
  later,
  runs,
  type Step,
} from '../../../platform/nodes/scripts/api-machine.ts'

const start = (logsOf = ['shop'], seconds = 600) => runs(recordScript('job', logsOf, seconds))
const ASKED = { recording: { id: 'job' }, logsOf: ['shop'] }
const record = async (lists: Lists, steps: Step[], query = {}) =>
  (await gather(lists, { ...ASKED, steps: [start(), ...steps], ...query })).snapshot

const pod = (state: object, metadata = {}, name = 'web') =>
  anObject(
    name,
    {
      spec: { containers: [{ name: 'app' }] },
      status: {
        phase: 'Running',
        conditions: [{ type: 'Ready', status: 'running' in state ? 'True' : 'False' }],
        containerStatuses: [{ name: 'app', state }],
      },
    },
    metadata,
  )
const RUNNING = { running: {} }
const FAILED = { terminated: { exitCode: 3, reason: 'Error', message: 'last words', finishedAt: later() } }
const LEAVING = { deletionTimestamp: later(40), deletionGracePeriodSeconds: 30 }
const DELETION: Step[] = [
  ['change', 'DELETED', 'pods', pod(FAILED)],
  ['until', 'goneAt'],
]
const CRASH: Step[] = [
  ['logs', { current: 'password=hunter2\n' }],
  ['change', 'ADDED', 'pods', pod(FAILED)],
  ['until', 'password=***'],
]

test('keeps the end and the log of a container that failed, after its pod is deleted', async () => {
  expect(await record({}, [...CRASH, ...DELETION])).toMatchObject({
    pods: [],
    history: { pods: [{ name: 'web' }], ends: [{ pod: 'web', exitCode: 3, message: 'last words' }] },
    logs: [{ pod: 'web', text: 'password=***\n' }],
  })
})

test('a query without logs-of gets no recorded log or termination message', async () => {
  expect(JSON.stringify(await record({}, [...CRASH, ...DELETION], { logsOf: [] }))).not.toMatch(
    /password|last words/,
  )
})

test('without logs-of, the recorder reads no log', async () => {
  const { snapshot, machine } = await gather({}, { ...ASKED, steps: [start([]), CRASH[1], ...DELETION] })
  expect(JSON.stringify(snapshot) + machine.calls()).not.toMatch(/\/log|last words/)
})

test.each([
  [{ current: 'live\n' }, 'live\n'],
  [{}, 'password=***\n'],
])('the live log wins unless it has a fault: %j', async (logs, text) => {
  expect((await record({}, [...CRASH, ['logs', logs]])).logs).toMatchObject([{ text }])
})

test('a pod is kept as it was before it was told to stop', async () => {
  const { history } = await record({ pods: [pod(RUNNING)] }, [
    ['change', 'MODIFIED', 'pods', pod(RUNNING, LEAVING)],
    ['change', 'MODIFIED', 'pods', pod(FAILED, LEAVING)],
    ['change', 'DELETED', 'pods', pod(RUNNING, {}, 'marker')],
    ['until', 'marker'],
  ])
  const web = { name: 'web', ready: true, deletedAt: 0, goneAt: Date.parse(later(10)) / 1000 }
  expect(history).toMatchObject({ pods: [{ name: 'marker' }, web], ends: [] })
})

test('a deleted namespace is kept with its objects and its earlier warnings', async () => {
  const lists = {
    namespaces: [anObject('shop')],
    deployments: [anObject('web')],
    services: [anObject('front')],
  }
  const warning = anEvent('Deployment', 'web', 'Early')
  const aftermath = anEvent('Deployment', 'web', 'Late', { lastTimestamp: later(20) })
  const snapshot = await record(lists, [
    ['change', 'MODIFIED', 'namespaces', anObject('shop', {}, { deletionTimestamp: later(10) })],
    ['until', 'front'],
    ...[aftermath, warning].flatMap((event): Step[] => [
      ['change', 'ADDED', 'events', event],
      ['change', 'DELETED', 'events', event],
    ]),
    ['until', 'Early'],
  ])
  expect(snapshot).toMatchObject({
    history: { namespaces: [{ name: 'shop' }], owners: [{ name: 'web' }], services: [{ name: 'front' }] },
    events: [{ reason: 'Early' }],
  })
})

test('a failed test of Helm keeps the logs of ready pods, and the release before its removal', async () => {
  const snapshot = await record({ pods: [pod(RUNNING)], secrets: [aRevision('deployed')] }, [
    ['change', 'MODIFIED', 'secrets', aRevision('deployed', { hook: 'Failed' })],
    ['until', 'listening'],
    ...DELETION,
    ['change', 'MODIFIED', 'secrets', aRevision('uninstalling')],
    ['until', 'releases'],
  ])
  expect(snapshot).toMatchObject({
    history: { releases: [{ status: 'deployed', hooks: [{ phase: 'Failed' }] }] },
    logs: [{ text: 'listening\n' }],
  })
})

test('after a restart of the API, it notices what is gone and watches again', async () => {
  const { history } = await record({ services: [anObject('front')] }, [
    ['restart', { services: [] }],
    ...CRASH,
  ])
  expect(history).toMatchObject({ services: [{ name: 'front' }], ends: [{ exitCode: 3 }] })
})

test('many deleted pods push out the oldest healthy ones, and not a failed one', async () => {
  const churn = Array.from(
    { length: 500 },
    (_, at): Step => ['change', 'DELETED', 'pods', pod(RUNNING, {}, `p${at}`)],
  )
  const { history } = await record({}, [...DELETION, ...churn, ['until', 'p499']])
  expect(history.pods.map(({ name }) => name).filter((name) => /^(web|p0|p499)$/.test(name))).toEqual([
    'web',
    'p499',
  ])
})

test('the history outlasts a second start, and the end of another job', async () => {
  const { history } = await record({}, [...DELETION, start(), runs(stopRecorderScript('other'))])
  expect(history.pods).toHaveLength(1)
})

test('another job sees no history', async () => {
  expect((await record({}, DELETION, { recording: { id: 'other' } })).history).toBeUndefined()
})

test.each([
  ['it is stopped', [start(), runs(stopRecorderScript('job'))]],
  ['nobody renews it', [start([], 0)]],
])('ends and leaves no file when %s', async (_, steps) => {
  const { machine } = await gather({}, { steps: [...steps, ['ended']] })
  expect(readFileSync(`${machine.home}/sockets`, 'utf8')).toBe('')
})
