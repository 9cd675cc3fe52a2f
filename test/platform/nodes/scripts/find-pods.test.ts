import { randomBytes } from 'node:crypto'
import { expect, test } from '@jest/globals'
import { collectPods, findPodsScript } from '../../../../src/platform/nodes/collect-pods.ts'
import type { NodeRunner } from '../../../../src/platform/nodes/node-runner.ts'
import { outcomeOf } from '../../../../src/platform/nodes/outcome.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { logText, podHeadline, podLines, podSummary } from '../../../../src/verify/report/pod-report.ts'
import { createMachine } from './machine.ts'

const KUBECTL = `
echo "$*" >>"$FAKE/calls"
case "$*" in
  */api/v1/pods*continue=next) cat "$FAKE/page-2" ;;
  */api/v1/pods?limit=500) cat "$FAKE/page-1" ;;
  *events*uid%3Dweb-1) cat "$FAKE/events" ;;
  *events* | *limit=500) echo '{"items":[]}' ;;
  */namespaces/shpo) echo 'Error from server (NotFound): namespaces "shpo" not found' >&2; exit 1 ;;
  */namespaces/*) echo '{}' ;;
  *' logs '*--previous) cat "$FAKE/previous" ;;
  *' logs '*) cat "$FAKE/current" ;;
esac`

const pod = (namespace: string, name: string, container: object, { owner = name, status = {} } = {}) => ({
  metadata: { namespace, name, uid: name, ownerReferences: [{ uid: owner }] },
  spec: { nodeName: 'c-agent-1' },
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

/** The report of a server with these pods, on two pages. The first server never answers. */
async function collect(
  logsOf: string[],
  { pods = PODS, current = 'listening\n', previous = 'no database\n' } = {},
) {
  const machine = createMachine({ kubectl: KUBECTL })
  const events = [
    { type: 'Normal', reason: 'Pulling', message: 'Pulling image' },
    { type: 'Warning', reason: 'Failed', message: 'pull access\ndenied' },
  ]
  machine.writeState('page-1', JSON.stringify({ metadata: { continue: 'next' }, items: pods.slice(0, 2) }))
  machine.writeState('page-2', JSON.stringify({ metadata: {}, items: pods.slice(2) }))
  machine.writeState('events', JSON.stringify({ items: events }))
  machine.writeState('current', current)
  machine.writeState('previous', previous)
  const runner: NodeRunner = {
    async run(script, [node], signal) {
      if (node.name === 'dead') return new Promise((_, reject) => signal.addEventListener('abort', reject))
      const { code, stdout } = machine.run(script)
      return [
        outcomeOf(script, node, { status: code ? 'Failed' : 'Success', exitCode: code, output: stdout }),
      ]
    },
  }
  const servers = ['dead', 'c-server-2'].map((name) => ({ name, instanceId: name }))
  const query = { logsOf, maxLines: 200, maxPacked: 30_000, withinSeconds: 300 }
  return { report: await collectPods(runner, servers, query, new AbortController().signal), machine }
}

test('names the pods that are not ready with reason and events, and reads no log unasked', async () => {
  const { report, machine } = await collect([])
  expect([podHeadline(report), ...podLines(report, [])]).toEqual([
    '3 pods are not ready: shop/web-1 (ImagePullBackOff), shop/db-0 (CrashLoopBackOff) and 1 more',
    'shop/web-1 on c-agent-1, and 1 more like it: ImagePullBackOff',
    '  container app: Back-off pulling image "shop:pr"',
    '  event Failed: pull access denied',
    'shop/db-0 on c-agent-1: CrashLoopBackOff',
    '  container app: last exit code 3 (Error), restarts: 3',
    'For the logs of your pods, name their namespaces: logs-of: shop',
  ])
  expect(machine.calls()).not.toContain(' logs ')
})

test('adds current and previous logs, as text and without known secrets, and names a missing namespace', async () => {
  const logsOf = ['shop', 'shpo', 'empty']
  const previous = 'password=hunter2\n\u001b[31m```\r</details>\n::error::x\n'
  const { report } = await collect(logsOf, { previous })
  expect(report.logs.map(logText)).toEqual([
    'log of shop/db-0, container app, before its last restart\n  | password=***\n  | ```\n  | </details>\n  | ::error::x',
    'log of shop/cache, container app\n  | listening',
  ])
  expect(podLines(report, logsOf).slice(-2)).toEqual([
    'logs-of: there is no namespace shpo.',
    'logs-of: no container has started in the namespace empty.',
  ])
  const markup = podSummary('c', report, logsOf)
    .split('\n')
    .filter((line) => line && !line.startsWith('    '))
  expect(markup).toEqual(['### Pods of c', '<details><summary>Logs</summary>', '</details>'])
})

test('many pods and long logs are cut, keep their ends, and say so', async () => {
  const pods = Array.from({ length: 62 }, (_, at) => pod('shop', `db-${at}`, crashing))
  const previous = Array.from({ length: 201 }, (_, at) => `${randomBytes(400).toString('hex')} ${at}\n`).join(
    '',
  )
  const { report } = await collect(['shop'], { pods, previous })
  expect(podLines(report, ['shop']).slice(-2)).toEqual([
    '42 more pods are not ready, and not listed.',
    'logs-of: only the first 60 of 62 logs were read, starting with pods that are not ready.',
  ])
  expect(logText(report.logs[0])).toMatch(/\(only the last \d+ lines\)\n[\s\S]* 200$/)
  expect(podSummary('c', report, ['shop']).length).toBeLessThan(300_000)
})

test('the script and its modules fit into one command', () => {
  const query = { logsOf: ['*'], maxLines: 200, maxPacked: 30_000, withinSeconds: 300 }
  expect(() => commandLine(findPodsScript(query, 'id', 0))).not.toThrow()
})

test('says why the API does not answer', () => {
  const machine = createMachine({ kubectl: 'echo "connection refused" >&2; exit 1' })
  const query = { logsOf: [], maxLines: 200, maxPacked: 30_000, withinSeconds: 300 }
  expect(machine.run(findPodsScript(query, 'id', 0))).toMatchObject({
    code: 1,
    stdout: 'connection refused\n',
  })
})
