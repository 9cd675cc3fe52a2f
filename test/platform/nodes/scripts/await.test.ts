import { mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { awaitAgent, awaitServer } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'
import { createServingMachine } from './serving-machine.ts'

// The directory `answers` has a file for each port and path, with _ instead of /.
const SERVE = `if [[ $1 == *events*config-hash* ]]; then echo 200 "$(cat "$FAKE/events")"; exit; fi
cat "$FAKE/answers/\${1//\\//_}" || echo 404 {}`

const FAKE_CRICTL = `
case "$*" in
'ps -a -o json') cat "$FAKE/containers";;
'logs --tail '*' etcd-2') printf '%s\\n' 'panic: freepages: failed' '' 'goroutine 1' bolt.Open db.go:9;;
'logs --tail '*' kube-apiserver-3')
  printf '%s\\n' 'E1222 16:00:00.123456       1 run.go:72] "command failed" err="bad flag"' exiting exiting;;
'inspect '*) cat "$FAKE/inspected";;
*) exit 1;;
esac`

const WRONG_TOKEN = 'echo "level=fatal msg=\\"Error: token CA hash does not match\\""'

const machine = (answers: Record<string, string>, journalctl = WRONG_TOKEN) => {
  const made = createServingMachine([2379, 2381, 6443], {
    systemctl: FAKE_SYSTEMCTL,
    serve: SERVE,
    crictl: FAKE_CRICTL,
    kubectl: 'false',
    journalctl,
  })
  mkdirSync(made.disk('/etc/rancher/rke2'))
  writeFileSync(made.disk('/etc/rancher/rke2/config.yaml'), 'node-name: s1\n')
  mkdirSync(`${made.home}/answers`)
  for (const [path, text] of Object.entries(answers))
    made.writeState(`answers/${path.replaceAll('/', '_')}`, /^\d{3} /.test(text) ? text : `200 ${text}`)
  return made
}

const living = {
  '2381/health': '{"health":"true","reason":""}',
  '6443/readyz': 'ok',
  // RKE2 has not written the condition EtcdIsVoter yet.
  '6443/api/v1/nodes/s1': JSON.stringify({ status: { conditions: [{ type: 'Ready', status: 'False' }] } }),
  '2379/v3/maintenance/status': '{"leader":"1"}',
  '2379/v3/cluster/member/list': JSON.stringify({
    members: [
      { ID: '17265005902704969454', name: 's1-993d8281', peerURLs: ['https://172.31.0.11:2380'] },
      { ID: '2', peerURLs: ['https://172.31.16.11:2380'], isLearner: true },
    ],
  }),
}

test('a healthy voter is reported with the etcd members', () => {
  const { run, writeState } = machine(living)
  writeState('state', 'active\n')
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toEqual({
    name: 's1',
    unit: 'active',
    restarts: 0,
    etcd: true,
    readyz: true,
    voter: true,
    data: false,
    otherData: '',
    crash: '',
    crashes: [],
    tail: '',
    members: [
      { id: '17265005902704969454', name: 's1-993d8281', address: '172.31.0.11', learner: false },
      { id: '2', name: '', address: '172.31.16.11', learner: true },
    ],
  })
})

test('a server whose etcd is down still has its data', () => {
  const { run, enter } = machine({})
  enter(['mkdir', '-p', '/var/lib/rancher/rke2/server/db/etcd/member'])
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toMatchObject({ etcd: false, data: true })
})

test.each([
  [
    'a dead etcd',
    { '2381/health': '503 {"health":"false","reason":"RAFT NO LEADER"}' },
    { etcd: false, readyz: false },
  ],
  ['an API that is not ready', { '6443/readyz': '500 [-]etcd failed' }, { etcd: true, readyz: false }],
  ['a learner', { '2379/v3/maintenance/status': '{"leader":"1","isLearner":true}' }, { readyz: true }],
  ['an etcd that does not give its status', { '2379/v3/maintenance/status': '503 {}' }, { readyz: true }],
  ['a server without a Node', { '6443/api/v1/nodes/s1': '404 {}' }, { readyz: true }],
])('%s is not a voter', (_, broken, seen) => {
  const { run, writeState } = machine({ ...living, ...broken })
  writeState('state', 'active\n')
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toMatchObject({ voter: false, ...seen })
})

const container = (name: string, attempt: number, secondsAgo: number, state = 'CONTAINER_EXITED') => ({
  id: `${name}-${attempt}`,
  metadata: { name, attempt },
  labels: { 'io.kubernetes.pod.uid': 'config-hash' },
  state,
  createdAt: `${Date.now() - secondsAgo * 1000}000000`,
})

test.each([
  [
    'that keeps crashing',
    [container('kube-apiserver', 4, 5, 'CONTAINER_RUNNING'), container('kube-apiserver', 3, 20)],
    'kube-apiserver has crashed 4 times: "command failed" err="bad flag" | exiting',
  ],
  ['that panics', [container('etcd', 2, 20)], 'etcd has crashed 3 times: panic: freepages: failed'],
  ['of etcd, which ends once by itself', [container('etcd', 0, 20)], ''],
  ['that crashed an hour ago', [container('etcd', 3, 3600)], ''],
  ['of another pod', [container('coredns', 3, 20)], ''],
])('a container %s', (_, containers, crash) => {
  const { run, writeState } = machine({ ...living, '6443/readyz': '500 failed' })
  writeState('containers', JSON.stringify({ containers }))
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toMatchObject({ readyz: false, crash })
})

function afterExit(status: object, events: object[] = []) {
  const { run, writeState } = machine({})
  writeState('containers', JSON.stringify({ containers: [container('kube-apiserver', 3, 20)] }))
  writeState('inspected', JSON.stringify({ status }))
  writeState('events', JSON.stringify({ items: events }))
  return run(awaitServer({ withinSeconds: 0 })).answer
}

const killedIn = (year: number) => ({
  reason: 'Killing',
  message: 'Container kube-apiserver failed liveness probe, will be restarted',
  lastTimestamp: `${year}-01-01T00:00:00Z`,
})

test.each([
  [0, []],
  [137, []],
  [2, [killedIn(2999)]],
])('a container that the kubelet ended with code %i has not crashed', (exitCode, events) => {
  expect(afterExit({ exitCode }, events)).toMatchObject({
    crash: expect.stringMatching(/^kube-apiserver was killed.* probe/),
    crashes: [],
  })
})

test.each([
  ['ran out of memory', { exitCode: 137, reason: 'OOMKilled' }],
  ['failed a probe only in an earlier run', { exitCode: 1 }],
])('a container that %s has crashed', (_, status) => {
  expect(afterExit(status, [killedIn(2020)]).crashes).toMatchObject([{ name: 'kube-apiserver' }])
})

test.each([
  [[], 'the sandbox of etcd could not be created: OCI runtime create failed: exit status 127'],
  [[container('etcd', 0, 5, 'CONTAINER_RUNNING')], ''],
])('a sandbox that fails is named until its container runs: %#', (containers, crash) => {
  const { run, writeState, enter, disk } = machine({})
  const logs = '/var/lib/rancher/rke2/agent/logs'
  enter(['mkdir', '-p', logs])
  writeFileSync(
    `${disk(logs)}/kubelet.log`,
    'E1222 15:47:55.1 7 kuberuntime_sandbox.go:71] "Failed to create sandbox for pod" err="OCI runtime create failed: exit status 127" pod="kube-system/etcd-s1"\nI1222 more\n',
  )
  writeState('containers', JSON.stringify({ containers }))
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toMatchObject({ etcd: false, crash })
})

test('a machine on which RKE2 has never run is an empty server', () => {
  const { run } = createMachine({ systemctl: FAKE_SYSTEMCTL, journalctl: '' })
  expect(run(awaitServer({ withinSeconds: 0 }))).toMatchObject({
    code: 0,
    answer: { name: '', unit: 'inactive', etcd: false, data: false, crash: '', members: [] },
  })
})

test('a voter with a stopped unit is reported with the unit’s log', () => {
  const { run, writeState } = machine(living)
  writeState('state', 'inactive\n')
  expect(run(awaitServer({ withinSeconds: 0 })).answer).toMatchObject({
    unit: 'inactive',
    voter: true,
    tail: expect.stringContaining('level=fatal'),
  })
})

test('a voter whose unit starts is waited for until it is active', () => {
  const { run, writeState } = machine(living)
  writeState(
    'bin/systemctl',
    `#!/bin/bash
echo x >>"$FAKE/count"
[ "$(wc -l <"$FAKE/count")" -gt 2 ] && echo ActiveState=active || echo ActiveState=activating
`,
  )
  expect(run(awaitServer({ withinSeconds: 60 })).answer).toMatchObject({ unit: 'active', tail: '' })
})

test('a unit that crashes twice more ends the wait, with its log', () => {
  const { run, writeState } = machine({})
  writeState('state', 'activating\n')
  // Each query returns one more restart.
  writeState(
    'bin/systemctl',
    `#!/bin/bash
echo x >>"$FAKE/count"
echo ActiveState=activating
echo "NRestarts=$(wc -l <"$FAKE/count")"
`,
  )
  const { answer } = run(awaitServer({ withinSeconds: 20 }))
  expect(answer).toMatchObject({
    restarts: 3,
    unit: 'activating',
    tail: expect.stringContaining('token CA hash does not match'),
  })
})

test('an agent is registered when its unit is active', () => {
  const { run, writeState } = machine({})
  expect(run(awaitAgent({ withinSeconds: 0 })).answer).toMatchObject({ unit: 'inactive' })
  writeState('state', 'active\n')
  expect(run(awaitAgent({ withinSeconds: 20 })).answer).toMatchObject({
    unit: 'active',
    restarts: 0,
    tail: '',
  })
})

test('an agent has joined once it has a certificate; a rejected one only has a password', () => {
  const { run, enter } = machine({})
  const joined = () => run(awaitAgent({ withinSeconds: 0 })).answer
  enter(['sh', '-c', 'mkdir -p /etc/rancher/node && touch /etc/rancher/node/password'])
  expect(joined()).toMatchObject({ joined: false })
  enter([
    'sh',
    '-c',
    'mkdir -p /var/lib/rancher/rke2/agent && cd /var/lib/rancher/rke2/agent && touch serving-kubelet.crt',
  ])
  expect(joined()).toMatchObject({ joined: true })
})

test('the end of a long log starts with a whole line', () => {
  const journalctl = 'for n in $(seq 12); do printf "level=warning msg=%0250d\\n" "$n"; done'
  const { answer } = createMachine({ systemctl: FAKE_SYSTEMCTL, journalctl }).run(
    awaitAgent({ withinSeconds: 0 }),
  )
  expect(answer).toMatchObject({ tail: expect.stringMatching(/^(level=warning msg=\d{250}\n?){5}$/) })
})

test('why the kubelet exited is in its own log', () => {
  const made = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    journalctl: 'echo "Kubelet exited: exit status 1"',
  })
  const logs = '/var/lib/rancher/rke2/agent/logs'
  const reason = `E1222 15:47:55.1 7 run.go:72] "command failed" err="unknown flag: --max-pod"`
  made.enter(['mkdir', '-p', logs])
  writeFileSync(`${made.disk(logs)}/kubelet.log`, `I1222 start\n${reason}\n`)
  expect(made.run(awaitAgent({ withinSeconds: 0 })).answer).toMatchObject({
    tail: expect.stringMatching(/unknown flag: --max-pod[\s\S]*Kubelet exited/),
  })
})
