import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { restoreSnapshot } from '../../../../src/features/backups/restore-scripts.ts'
import { copyOf } from '../../../../src/features/recover/recovery-plan.ts'
import {
  copyData,
  dropData,
  inspectData,
  resetMembers,
} from '../../../../src/features/recover/recovery-scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from '../../../platform/nodes/scripts/machine.ts'
import { createServingMachine } from '../../../platform/nodes/scripts/serving-machine.ts'

const SERVER = '/var/lib/rancher/rke2/server'
const DATABASE = `${SERVER}/db/etcd/member/snap/db`
// Written by etcd 3.4: 300 ConfigMaps of which one is deleted, and a Lease in protobuf.
const RECORDED = gunzipSync(readFileSync('test/fixtures/etcd-database.gz'))
const survivor = { data: { revision: 303, objects: 300, writtenAt: 1_800_000_000 } }
const COPY = `${copyOf(survivor)}/etcd/member/snap/db`

// As RKE2, it writes its flag first. The first time it is stopped then, and exits with 0.
const RKE2 = `
if grep -q ^server: /etc/rancher/rke2/config.yaml || [ -e ${SERVER}/db/reset-flag ]; then exit 1; fi
touch ${SERVER}/db/reset-flag
echo reset >>${DATABASE}
if [ -e "$FAKE/tried" ]; then echo 'Managed etcd cluster membership has been reset'; else touch "$FAKE/tried"; fi`

function createServer(fakes = {}, database: string | Buffer = 'data\n', port = 2381) {
  const machine = createServingMachine('serve' in fakes ? [port] : [], {
    systemctl: FAKE_SYSTEMCTL,
    rke2: RKE2,
    'rke2-killall.sh': '',
    sync: '',
    ...fakes,
  })
  const files = {
    [DATABASE]: database,
    [`${SERVER}/token`]: '',
    [`${SERVER}/tls/key`]: '',
    [`${SERVER}/cred/passwd`]: '',
    '/etc/rancher/rke2/config.yaml': 'server: https://10.0.0.1:9345\n',
  }
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), content)
  }
  return machine
}

test('the data of an etcd that does not run are read from its file', () => {
  expect(createServer({}, RECORDED).run(inspectData()).answer).toMatchObject({
    ...survivor,
    members: [{ name: 's1-0123abcd', address: '127.0.0.1', learner: false, listens: false }],
  })
})

test('a truncated file is a fault, and no empty server', () => {
  const { answer } = createServer({}, RECORDED.subarray(0, 20_000)).run(inspectData())
  expect(answer).toMatchObject({ empty: false, data: null, fault: expect.stringContaining(DATABASE) })
})

test.each([
  ['a quorum again', { serve: `echo 200 '{"health":"true"}'` }],
  ['no space left', { df: 'echo; echo disk 9 9 0' }],
])('RKE2 is not stopped with %s', (reason, fakes) => {
  const server = createServer(fakes)
  expect(server.run(copyData(survivor))).toMatchObject({ code: 1, stdout: expect.stringContaining(reason) })
  expect(server.calls()).toBe('')
})

test('RKE2 is not stopped if port 2381 refuses connections, but etcd reads through a quorum', () => {
  const server = createServer({ serve: 'echo 200 {}' }, 'data', 2379)
  expect(server.run(copyData(survivor))).toMatchObject({ code: 1, stdout: expect.stringContaining('quorum') })
  expect(server.calls()).toBe('')
})

test('nothing is reset or dropped without a copy', () => {
  const server = createServer()
  for (const script of [resetMembers(survivor, [], 60), dropData(survivor)])
    expect(server.run(script).code).toBe(1)
  expect(server.read(DATABASE)).toBe('data\n')
})

test('a reset that was stopped is repeated, one that succeeded is not, and the copy stays as it was', () => {
  const server = createServer()
  const [copy, reset] = [copyData(survivor), resetMembers(survivor, ['s2'], 60)]
  const answers = [copy, reset, copy, reset, reset].map((script) => server.run(script).answer)
  expect(answers).toEqual([{}, { fault: 'RKE2 ended before it had reset etcd', tail: [] }, {}, {}, {}])
  expect([server.read(DATABASE), server.read(COPY)]).toEqual(['data\nreset\nreset\n', 'data\n'])
})

test('RKE2 resets and restores with the umask of a unit, so that containers of other users than root can start', () => {
  const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'a-server-1', privateIp: '10.0.0.1' }
  const rke2 = 'umask >"$FAKE/calls"; exit 1'
  const survivorOfLoss = createServer({ rke2, systemctl: 'echo inactive' })
  survivorOfLoss.run(copyData(survivor))
  survivorOfLoss.run(resetMembers(survivor, [], 60))
  const empty = createMachine({ rke2, systemctl: 'echo inactive', python3: 'echo token' })
  mkdirSync(empty.disk('/var/lib/rke2-action/restore'), { recursive: true })
  empty.run(restoreSnapshot({ node, config: '', tokenParameter: '/token', sha256: 'c0ffee' }))
  expect([survivorOfLoss.calls(), empty.calls()]).toEqual(['0022\n', '0022\n'])
})

test('a restore stops what its reset has left, so that the next start has nothing to clean up', () => {
  const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'a-server-1', privateIp: '10.0.0.1' }
  const empty = createMachine({
    rke2: `echo reset >>"$FAKE/calls"; echo 'membership has been reset'`,
    'rke2-killall.sh': 'echo stopped >>"$FAKE/calls"',
    systemctl: 'echo inactive',
    python3: 'echo token',
  })
  mkdirSync(empty.disk('/var/lib/rke2-action/restore'), { recursive: true })
  empty.run(restoreSnapshot({ node, config: '', tokenParameter: '/token', sha256: 'c0ffee' }))
  expect(empty.calls()).toBe('reset\nstopped\n')
})

/** A reset that runs this and then retries for ever, as RKE2 does. */
function hangingReset(rke2: string, withinSeconds = 200) {
  const server = createServer({ rke2: `${rke2}\necho $$ >"$FAKE/pid"; exec -a 'rke2 server' sleep 250` })
  server.run(copyData(survivor))
  const { answer } = server.run(resetMembers(survivor, [], withinSeconds))
  const isOver = server.enter(['sh', '-c', '! grep -qs . "/proc/$(cat "$FAKE/pid")/cmdline"']).status === 0
  return { ...answer, isOver, isStarted: server.calls().includes('systemctl start') }
}

const ETCD_LOGS = '/var/log/pods/kube-system_etcd-s1_1/etcd'
const logged = (level: string, message: string) => `echo 'time="now" level=${level} msg="${message}"'`
const crash = (run: number) =>
  `mkdir -p ${ETCD_LOGS}; echo '${run} stderr F {"level":"fatal","msg":"failed to read WAL","stacktrace":"x"}' >${ETCD_LOGS}/${run}.log`

test.each([
  [
    'a port that is in use',
    `python3 -c 'import socket, time; s = socket.create_server(("", 6443)); time.sleep(10)' & until ss -ltn | grep -q 6443; do :; done
    ${logged('error', 'listen tcp 127.0.0.1:6443: bind: address already in use')}`,
    /^port 6443 is in use by python3 \(pid \d+\): listen tcp/,
  ],
  [
    'an etcd that keeps crashing',
    `${crash(1)}; ${crash(2)}`,
    /^etcd keeps crashing: "msg":"failed to read WAL"$/,
  ],
  [
    'a kubelet that keeps exiting',
    `mkdir -p /var/lib/rancher/rke2/agent/logs; echo 'Error: unknown flag' >/var/lib/rancher/rke2/agent/logs/kubelet.log
    for _ in 1 2 3; do ${logged('error', 'Kubelet exited: exit status 1')}; done`,
    /^the kubelet keeps exiting: Error: unknown flag$/,
  ],
  ['a fatal error', logged('fatal', 'Error: bad config'), /^Error: bad config$/],
])('a reset ends with its cause, for %s', (_, rke2, fault) => {
  expect(hangingReset(rke2)).toMatchObject({
    fault: expect.stringMatching(fault),
    isOver: true,
    isStarted: false,
  })
})

test('a reset that may still succeed goes on until its timeout', () => {
  const retrying = `${crash(1)}; ${logged('error', 'Kubelet exited')}; ${logged('info', 'Failed to test etcd connection')}`
  expect(hangingReset(retrying, 3)).toEqual({
    fault: 'it did not end within the timeout',
    tail: ['Kubelet exited', 'Failed to test etcd connection'],
    isOver: true,
    isStarted: false,
  })
})

test('crashes of etcd before the reset, and a fatal line that announces success, are no fault', () => {
  const server = createServer({
    rke2: `sleep 2; ${logged('fatal', 'Managed etcd cluster membership has been reset')}; exit 1`,
  })
  server.enter(['sh', '-c', `${crash(1)}; ${crash(2)}`])
  server.run(copyData(survivor))
  expect(server.run(resetMembers(survivor, [], 200)).answer).toEqual({})
})

test('a restore whose RKE2 was stopped, and has exited with 0, has failed', () => {
  const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 'a-server-1', privateIp: '10.0.0.1' }
  const empty = createMachine({ rke2: '', systemctl: 'echo inactive', python3: 'echo token' })
  mkdirSync(empty.disk('/var/lib/rke2-action/restore'), { recursive: true })
  expect(
    empty.run(restoreSnapshot({ node, config: '', tokenParameter: '/token', sha256: 'c0ffee' })),
  ).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('the snapshot was not restored'),
  })
})

test('a reset deletes the stopped sandboxes of the control plane once, as soon as containerd answers', () => {
  const server = createServer({
    rke2: `until [ -e "$FAKE/deleted" ]; do sleep 0.1; done; echo 'membership has been reset'`,
    crictl: `case "$*" in
  'pods --quiet --state notready --label tier=control-plane') mkdir "$FAKE/asked-once" && exit 1; echo old-etcd ;;
  'rmp --force old-etcd') echo deleted >>"$FAKE/deleted" ;;
esac`,
  })
  server.run(copyData(survivor))
  expect(server.run(resetMembers(survivor, [], 20)).answer).toEqual({})
  expect(readFileSync(`${server.home}/deleted`, 'utf8')).toBe('deleted\n')
})

test('the kubelet of a reset gets a directory of its own, which is deleted without the volumes of the pods', () => {
  const volume = '/var/lib/kubelet/pods/1/volumes/data'
  const server = createServer({
    rke2: `directory=$(grep -oP 'root-dir=\\K\\S+' <<<"$*") && mkdir -p "$directory/pods" && echo 'membership has been reset'`,
  })
  mkdirSync(server.disk(volume), { recursive: true })
  server.run(copyData(survivor))
  expect(server.run(resetMembers(survivor, [], 60)).answer).toEqual({})
  expect(readdirSync(server.disk('/var/lib/kubelet'))).toEqual(['pods'])
  expect(server.has(volume)).toBe(true)
})
