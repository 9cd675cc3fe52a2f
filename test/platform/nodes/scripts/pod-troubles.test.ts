import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { defineScript, pythonFunction } from '../../../../src/platform/nodes/define-script.ts'
import listTroubles from '../../../../src/platform/nodes/scripts/shared/list-troubles.py'
import { createServer } from './serving-machine.ts'

const script = defineScript({
  name: 'troubles',
  body: `${pythonFunction('troubles', listTroubles)}troubles >&3`,
  answer: z.unknown(),
})

function troublesOf(status: object, { log = '', events = [] as object[], metadata = {} }) {
  const { run, writeState } = createServer({
    kubectl: `case "$*" in
*/pods) cat "$FAKE/pods" ;;
*/events*u-1*) cat "$FAKE/events" ;;
*--previous*) tail -n "$(grep -oP -- '--tail=\\K\\d+' <<<"$*")" "$FAKE/log" ;;
esac`,
  })
  const pod = { metadata: { name: 'web', uid: 'u-1', ...metadata }, spec: { nodeName: 'n1' }, status }
  writeState('pods', JSON.stringify({ items: [pod] }))
  writeState('events', JSON.stringify({ items: events }))
  writeState('log', log)
  return run(script).stdout.trim()
}

const crashed = { containerStatuses: [{ name: 'main', lastState: { terminated: { exitCode: 2 } } }] }
const STACK = `\ngoroutine 1 [running]:\n${'main.main()\n\t/src/metrics-server.go:37 +0x88\n'.repeat(9)}`

test.each([
  ['a Go panic', `starting\npanic: no such file\n${STACK}`, 'panic: no such file'],
  ['an error of Go’s runtime', `fatal error: out of memory\n${STACK}`, 'fatal error: out of memory'],
  ['a script with set -x', '+ helm install\nError: no chart\n++ date\n+ exit\n', 'Error: no chart'],
  ['an empty log', '', 'no log output'],
])('the line that says why a container crashed, in %s', (_, log, line) => {
  expect(troublesOf(crashed, { log })).toBe(`web on n1: main crashed (Error, exit code 2): ${line}`)
})

test('a pod whose probe does not pass is said to be not ready, and not just Running', () => {
  const status = { phase: 'Running', containerStatuses: [{ name: 'main', state: { running: {} } }] }
  expect(troublesOf(status, {})).toBe('web on n1: running, but not ready')
})

test('a pod without a sandbox is named with its last warning', () => {
  const status = {
    conditions: [{ type: 'PodReadyToStartContainers', status: 'False' }],
    containerStatuses: [{ name: 'main', state: { waiting: { reason: 'ContainerCreating' } } }],
  }
  const events = [
    { type: 'Normal', lastTimestamp: '2026-01-01T00:00:10Z', message: 'Pulling image' },
    {
      type: 'Warning',
      lastTimestamp: '2026-01-01T00:00:09Z',
      message: 'Failed to create pod sandbox: exit status 127',
    },
    { type: 'Warning', lastTimestamp: '2026-01-01T00:00:01Z', message: 'network is not ready' },
  ]
  expect(troublesOf(status, { events })).toBe(
    'web on n1: ContainerCreating: Failed to create pod sandbox: exit status 127',
  )
  expect(troublesOf(status, {})).toBe('web on n1: ContainerCreating')
})

test.each([0, 2, 137])('a static pod that ended with %i after a failed probe has not crashed', (exitCode) => {
  const terminated = { exitCode, startedAt: '2026-01-01T00:00:00Z' }
  const status = { containerStatuses: [{ name: 'main', lastState: { terminated } }] }
  const message = 'Container main failed liveness probe, will be restarted'
  const events = [{ reason: 'Killing', lastTimestamp: '2026-01-01T00:01:30Z', message }]
  const metadata = { uid: 'mirror', annotations: { 'kubernetes.io/config.hash': 'u-1' } }
  expect(troublesOf(status, { events, metadata })).toBe(
    'web on n1: main was killed after a failed liveness probe',
  )
})
