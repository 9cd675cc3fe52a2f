import { randomBytes } from 'node:crypto'
import { expect, test } from '@jest/globals'
import { workloadsScript } from '../../../../src/features/diagnosis/read-workloads.ts'
import {
  logText,
  reportWorkloads,
  workloadSummary,
} from '../../../../src/features/diagnosis/workload-report.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { gather } from '../../../platform/nodes/scripts/api-machine.ts'
import { createServingMachine } from '../../../platform/nodes/scripts/serving-machine.ts'

const pod = (
  namespace: string,
  name: string,
  container: object,
  { owner = name, status = {}, spec = {} } = {},
) => ({
  metadata: { namespace, name, uid: name, ownerReferences: [{ kind: 'StatefulSet', name: owner }] },
  spec: { nodeName: 'c-agent-1', containers: [{ name: 'app', image: 'shop:pr', ...spec }] },
  status: { phase: 'Running', containerStatuses: [{ name: 'app', ...container }], ...status },
})
const pulling = {
  state: { waiting: { reason: 'ImagePullBackOff', message: 'Back-off pulling image "shop:pr"' } },
}
const crashing = {
  restartCount: 3,
  state: { waiting: { reason: 'CrashLoopBackOff', message: 'back-off 40s' } },
  lastState: { terminated: { exitCode: 3, reason: 'Error', message: 'the end of its log' } },
}
const ready = { status: { conditions: [{ type: 'Ready', status: 'True' }] } }
const PODS = [
  pod('shop', 'cache', { ready: true, state: { running: {} } }, ready),
  pod('shop', 'web-1', pulling, { owner: 'web' }),
  pod('shop', 'web-2', pulling, { owner: 'web' }),
  pod('shop', 'db-0', crashing),
  pod('other', 'done', { state: { terminated: { exitCode: 0 } } }, { status: { phase: 'Succeeded' } }),
]

/** The report of a server with these pods. */
async function collect(
  logsOf: string[],
  { pods = PODS, flows = [], current = 'listening\n', previous = 'no database\n' } = {},
) {
  const namespaces = ['shop', 'empty'].map((name) => ({ metadata: { name } }))
  const { snapshot, machine } = await gather(
    { pods, namespaces },
    { logsOf, flows, logs: { current, previous } },
  )
  return {
    snapshot,
    report: reportWorkloads({ ...snapshot, loadedImages: [], exposed: [] }, logsOf),
    machine,
  }
}

test('names each owner once, what can’t start first, and reads no log unasked', async () => {
  const { report, machine } = await collect([])
  expect(report.first).toMatch(
    /^StatefulSet shop\/web can’t pull the image shop:pr\n.*Pod: web-1 on c-agent-1, and 1 more$/s,
  )
  expect(report.lines[0]).toMatch(
    /^StatefulSet shop\/db-0 crashes: .* code 3, after 3 restarts\n.*logs-of: shop/,
  )
  expect(report.problems).toHaveLength(2)
  expect(machine.calls()).not.toContain('/log?')
})

test('of commands and variables, only host names leave the server', async () => {
  const env = Object.entries({
    DB_HOST: 'db',
    CACHE_URL: 'redis://me:hunter2@cache.shop.svc:6379/0',
    PASSWORD: 'hunter2:1234',
    GREETING: 'hunter2',
    OUTSIDE: 'https://www.example.com/hunter2',
  }).map(([name, value]) => ({ name, value }))
  const command = [
    'sh',
    '-c',
    'until nc -z -w 2 queue 5672; do sleep 1; done; pg_isready -h main; run --peer=other:80',
  ]
  const { snapshot } = await collect([], {
    pods: [pod('shop', 'db-0', crashing, { spec: { env, command } })],
  })
  expect(snapshot.pods[0].containers[0].hosts).toEqual(['cache.shop.svc', 'db', 'main', 'other', 'queue'])
  expect(JSON.stringify(snapshot)).not.toMatch(/hunter2|end of its log/)
})

test('of Hubble’s drops, those by a policy count once, and our own attempts not at all', async () => {
  const drop = (source_port: number, destination_port: number, drop_reason_desc = 'POLICY_DENIED') => ({
    ...{ time: '2026-01-01T00:00:00.5Z', drop_reason_desc, traffic_direction: 'INGRESS' },
    l4: { TCP: { source_port, destination_port } },
    source: { labels: ['reserved:remote-node'] },
    destination: { namespace: 'shop', pod_name: 'cache', labels: ['k8s:app=cache'] },
  })
  const { snapshot } = await collect([], {
    pods: [pod('kube-system', 'cilium', { ready: true }, ready)],
    flows: [drop(40_000, 80), drop(40_001, 80), drop(61_009, 81), drop(40_000, 82, 'STALE_OR_UNROUTABLE_IP')],
  })
  expect(snapshot.drops).toMatchObject([
    { port: 80, from: { entities: ['remote-node'] }, to: { labels: { app: 'cache' } } },
  ])
})

test('adds current and previous logs, as text and without known secrets, and names a missing namespace', async () => {
  const logsOf = ['shop', 'shpo', 'empty']
  const previous = 'password=hunter2\n\u001b[31m```\r</details>\n::error::x\n'
  const { report } = await collect(logsOf, { previous })
  expect(report.logs.map(logText)).toEqual([
    'log of shop/db-0, container app, before its last restart\n  | password=***\n  | ```\n  | </details>\n  | ::error::x',
    'log of shop/cache, container app\n  | listening',
  ])
  expect(report.lines.slice(-2)).toEqual([
    'logs-of: there is no namespace shpo.',
    'logs-of: there is no pod in empty now.',
  ])
  const markup = workloadSummary('c', report)
    .split('\n')
    .filter((line) => line && !line.startsWith('    '))
  expect(markup).toEqual(['### Pods of c', '<details><summary>Logs</summary>', '</details>'])
})

test('the kubelet’s excuse for a missing log is not the application’s log', async () => {
  const { report } = await collect(['shop'], {
    previous: 'unable to retrieve container logs for containerd://2b64',
  })
  expect(report.logs[0]).toMatchObject({ text: '', fault: 'the container has been deleted' })
})

test('many pods and long logs are cut, keep their ends, and say so', async () => {
  const pods = Array.from({ length: 62 }, (_, at) => pod('shop', `db-${at}`, crashing))
  const previous = Array.from({ length: 201 }, (_, at) => `${randomBytes(400).toString('hex')} ${at}\n`).join(
    '',
  )
  const { report } = await collect(['shop'], { pods, previous })
  expect(report.lines.slice(-3)).toEqual([
    '42 more problems are not listed.',
    'Not read, or only in part: Hubble’s dropped connections (no pod of Cilium is ready)',
    'logs-of: only the first 60 of 62 logs were read, starting with pods that are not ready.',
  ])
  expect(logText(report.logs[0])).toMatch(/\(only the last \d+ lines\)\n[\s\S]* 200$/)
  expect(workloadSummary('c', report).length).toBeLessThan(300_000)
})

test('the script and its modules fit into one command', () => {
  const query = { logsOf: ['*'], maxLines: 200, maxPacked: 30_000, withinSeconds: 300, withTraffic: true }
  expect(() => commandLine(workloadsScript(query, 'id', 0))).not.toThrow()
})

test('says why the API does not answer', () => {
  const machine = createServingMachine([], {})
  const query = { logsOf: [], maxLines: 200, maxPacked: 30_000, withinSeconds: 300, withTraffic: true }
  expect(machine.run(workloadsScript(query, 'id', 0))).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^the API server did not list the pods: .*Connection refused\n$/),
  })
})
