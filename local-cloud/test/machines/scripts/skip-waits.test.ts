import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import { createMachine } from '../../../../test/platform/nodes/scripts/machine.ts'

const DATA = '/var/lib/rancher/rke2'

/** Runs Python in a machine that has these files, with the script's names as `script`, and its path as `FILE`. */
function runPython(program: string, files: Record<string, string> = {}) {
  const machine = createMachine()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(machine.disk(`${DATA}/${path}`)), { recursive: true })
    writeFileSync(machine.disk(`${DATA}/${path}`), text, { mode: 0o755 })
  }
  const file = machine.copy('local-cloud/src/machines/scripts/skip-waits.py')
  const prelude = `import json, os, runpy, socket, subprocess, types
FILE = ${JSON.stringify(file)}
script = types.SimpleNamespace(**runpy.run_path(FILE))`
  const inOwnRun = 'mount -t tmpfs run /run && exec python3 -c "$0"'
  const namespaces = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc']
  const { stdout, stderr } = machine.enter([...namespaces, 'sh', '-c', inOwnRun, `${prelude}\n${program}`])
  expect(stderr).toBe('')
  return { lines: stdout.trimEnd().split('\n'), calls: machine.calls() }
}

const OWN = { id: 300, name: 's2-abcd', clientURLs: ['https://10.0.0.2:2379'] }
const OTHER = { id: 1, name: 's1-abcd', clientURLs: ['https://10.0.0.1:2379'] }

test.each([
  ['the only member calls an election', [OWN], 204, ['POST /raft 080e10ac02', 'True']],
  ['a voter among others is left alone', [OTHER, OWN], 200, ['True']],
  [
    'a learner is promoted',
    [OTHER, { ...OWN, isLearner: true }],
    200,
    ['POST /members/promote/300 ', 'True'],
  ],
  [
    'a learner that lags is none',
    [OTHER, { ...OWN, isLearner: true }],
    412,
    ['POST /members/promote/300 ', 'False'],
  ],
  ['another learner is left to its own server', [{ ...OTHER, isLearner: true }, OWN], 200, ['True']],
  [
    'a member that has not published its address may be a learner',
    [OTHER, { ...OWN, clientURLs: [] }],
    200,
    ['False'],
  ],
])('%s', (_, members, status, expected) => {
  const program = `class Peer:
    def request(self, method, path, body=b'', headers=None):
        if method == 'POST': print(method, path, body.hex())
    def getresponse(self):
        return types.SimpleNamespace(status=${status}, headers={'X-Etcd-Cluster-ID': 'c'}, read=lambda: '${JSON.stringify(members)}')
print(script.seek_vote(Peer()))`
  expect(runPython(program, { 'server/db/etcd/name': OWN.name }).lines).toEqual(expected)
})

const sandbox = (id: string, component: string, uid: string, state = 'SANDBOX_READY') => ({
  id,
  state,
  labels: { component },
  metadata: { uid },
})
const crictlWith = (items: object[]) =>
  `#!/bin/sh\nif [ "$4" = rmp ]; then echo "$6" >>"$FAKE/calls"; else echo '${JSON.stringify({ items })}'; fi`
const CURRENT = [sandbox('etcd', 'etcd', 'e2'), sandbox('api', 'kube-apiserver', 'a2')]

test.each([
  ['current sandboxes stay', CURRENT, '', 'True'],
  [
    'one of an earlier boot is deleted',
    [...CURRENT, sandbox('old', 'etcd', 'e2', 'SANDBOX_NOTREADY')],
    'old\n',
    'True',
  ],
  ['one of an earlier manifest is deleted', [sandbox('old', 'etcd', 'e1'), CURRENT[1]], 'old\n', 'False'],
  ['those of other pods stay', [CURRENT[0], sandbox('other', 'kube-scheduler', 's1')], '', 'False'],
])('%s', (_, items, deleted, areCurrent) => {
  const { lines, calls } = runPython('print(script.sync_static_pods())', {
    'agent/pod-manifests/etcd.yaml': 'metadata:\n  uid: e2\n',
    'agent/pod-manifests/kube-apiserver.yaml': 'metadata:\n  uid: a2\n',
    'bin/crictl': crictlWith(items),
  })
  expect(calls).toBe(deleted)
  expect(lines).toEqual([areCurrent])
})

test('before RKE2 has written its manifests, a stopped sandbox is deleted and a running one stays', () => {
  const items = [CURRENT[0], sandbox('old', 'kube-apiserver', 'a2', 'SANDBOX_NOTREADY')]
  const { lines, calls } = runPython('print(script.sync_static_pods())', { 'bin/crictl': crictlWith(items) })
  expect(calls).toBe('old\n')
  expect(lines).toEqual(['False'])
})

test('RKE2’s first request to containerd waits for it, and that of another program does not', () => {
  const program = `subprocess.run(['python3', FILE, 'agent'], check=True)
def ask():
    client = socket.socket(socket.AF_UNIX)
    client.connect(str(script.CONTAINERD))
    return client
print(ask().recv(9))
with open('/proc/self/comm', 'w') as name: name.write('rke2')
early = ask()
script.CONTAINERD.unlink()
containerd = socket.socket(socket.AF_UNIX)
containerd.bind(str(script.CONTAINERD))
containerd.listen()
early.sendall(b'pods')
while not (request := (connection := containerd.accept()[0]).recv(9)): pass
connection.sendall(request.upper())
print(early.recv(9))`
  expect(runPython(program, { 'bin/crictl': '#!/bin/sh\necho v2' }).lines).toEqual(["b''", "b'PODS'"])
})

// Older kernels don't hold connections.
;(existsSync('/proc/sys/net/ipv4/tcp_syn_linear_timeouts') ? test : test.skip)(
  'connections to etcd are held until the start ends, and nothing of that stays',
  () => {
    const program = `import fcntl
def look():
    with socket.socket() as client:
        client.settimeout(0.5)
        print(os.strerror(client.connect_ex(('127.0.0.1', 2379))))
before = script.LINEAR_TIMEOUTS.read_text()
subprocess.run(['python3', FILE, 'server'], check=True)
look()
subprocess.run(['pkill', '-xf', f'python3 {FILE} server'], check=True)
fcntl.flock(open('/run/skip-waits.log'), fcntl.LOCK_EX)
look()
print(subprocess.check_output(['nft', 'list', 'tables']), script.LINEAR_TIMEOUTS.read_text() == before)`
    expect(runPython(program).lines).toEqual([
      'Resource temporarily unavailable',
      'Connection refused',
      "b'' True",
    ])
  },
)
