import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from '@jest/globals'
import { createMachine } from '../../../test/platform/nodes/scripts/machine.ts'
import { installSkipWaits } from '../../src/machines/skip-waits.ts'

const DATA = '/var/lib/rancher/rke2'

/** Runs Python in a machine that has these files, with the script's modules, and its path as `FILE`. */
async function runPython(program: string, files: Record<string, string> = {}) {
  const machine = createMachine()
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(machine.disk(`${DATA}/${path}`)), { recursive: true })
    writeFileSync(machine.disk(`${DATA}/${path}`), text, { mode: 0o755 })
  }
  const file = join(machine.home, 'skip-waits')
  await installSkipWaits(file)
  const prelude = `import json, os, socket, subprocess, sys, types
FILE = ${JSON.stringify(file)}
sys.path.insert(0, FILE)
import connections, sandboxes, vote`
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
])('%s', async (_, members, status, expected) => {
  const program = `class Peer:
    def request(self, method, path, body=b'', headers=None):
        if method == 'POST': print(method, path, body.hex())
    def getresponse(self):
        return types.SimpleNamespace(status=${status}, headers={'X-Etcd-Cluster-ID': 'c'}, read=lambda: '${JSON.stringify(members)}')
print(vote.seek_vote(Peer()))`
  const { lines } = await runPython(program, { 'server/db/etcd/name': OWN.name })
  expect(lines).toEqual(expected)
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
])('%s', async (_, items, deleted, areCurrent) => {
  const { lines, calls } = await runPython('print(sandboxes.sync_static_pods())', {
    'agent/pod-manifests/etcd.yaml': 'metadata:\n  uid: e2\n',
    'agent/pod-manifests/kube-apiserver.yaml': 'metadata:\n  uid: a2\n',
    'bin/crictl': crictlWith(items),
  })
  expect(calls).toBe(deleted)
  expect(lines).toEqual([areCurrent])
})

test('before RKE2 has written its manifests, a stopped sandbox is deleted and a running one stays', async () => {
  const items = [CURRENT[0], sandbox('old', 'kube-apiserver', 'a2', 'SANDBOX_NOTREADY')]
  const { lines, calls } = await runPython('print(sandboxes.sync_static_pods())', {
    'bin/crictl': crictlWith(items),
  })
  expect(calls).toBe('old\n')
  expect(lines).toEqual(['False'])
})

test('RKE2’s first request to containerd waits for it, and that of another program does not', async () => {
  const program = `subprocess.run(['python3', FILE, 'agent'], check=True)
def ask():
    client = socket.socket(socket.AF_UNIX)
    client.connect(str(sandboxes.CONTAINERD))
    return client
print(ask().recv(9))
with open('/proc/self/comm', 'w') as name: name.write('rke2')
early = ask()
sandboxes.CONTAINERD.unlink()
containerd = socket.socket(socket.AF_UNIX)
containerd.bind(str(sandboxes.CONTAINERD))
containerd.listen()
early.sendall(b'pods')
while not (request := (connection := containerd.accept()[0]).recv(9)): pass
connection.sendall(request.upper())
print(early.recv(9))`
  const { lines } = await runPython(program, { 'bin/crictl': '#!/bin/sh\necho v2' })
  expect(lines).toEqual(["b''", "b'PODS'"])
})

test('a node that waits long for its servers logs no error', async () => {
  const { lines } = await runPython(`import first_request, runpy
first_request.LONGEST_SECONDS = 0.01
runpy.run_path(FILE)['main']('agent', lambda: None)
print('ended')`)
  expect(lines).toEqual(['ended'])
})

// Older kernels don't hold connections.
;(existsSync('/proc/sys/net/ipv4/tcp_syn_linear_timeouts') ? test : test.skip)(
  'connections to etcd are held until the start ends, and nothing of that stays',
  async () => {
    const program = `import fcntl
def look():
    with socket.socket() as client:
        client.settimeout(0.5)
        print(os.strerror(client.connect_ex(('127.0.0.1', 2379))))
before = connections.LINEAR_TIMEOUTS.read_text()
subprocess.run(['python3', FILE, 'server'], check=True)
look()
subprocess.run(['pkill', '-xf', f'python3 {FILE} server'], check=True)
fcntl.flock(open('/run/skip-waits.log'), fcntl.LOCK_EX)
look()
print(subprocess.check_output(['nft', 'list', 'tables']), connections.LINEAR_TIMEOUTS.read_text() == before)`
    const { lines } = await runPython(program)
    expect(lines).toEqual(['Resource temporarily unavailable', 'Connection refused', "b'' True"])
  },
)

test.each([
  ['v1', 'cpu', 'cpu', 'cpu.shares', '40'],
  ['v2', '', 'system.slice', 'cpu.weight', '4'],
])('with cgroup %s, RKE2 has a low weight until the API is ready', async (_, root, usual, file, weight) => {
  // Plain files stand in for the cgroups, which the test's user namespace may not change.
  const { lines } = await runPython(`import busy_loop, pathlib
with open('/proc/self/comm', 'w') as name: name.write('rke2')
groups = busy_loop.CGROUPS = pathlib.Path('/run/groups')
(groups / '${usual}').mkdir(parents=True)
light = groups / '${root}' / 'rke2-waits'
busy_loop.is_spinning = lambda: True
busy_loop.is_api_ready = lambda: print((light / 'cgroup.procs').read_text(), (light / '${file}').read_text()) or True
busy_loop.let_api_go_first()
print((groups / '${usual}/cgroup.procs').read_text())`)
  expect(lines).toEqual([`1 ${weight}`, '1'])
})

test('that also happens in a restart, where etcd still runs', async () => {
  const { lines } = await runPython(`import busy_loop, runpy
etcd = socket.create_server(('127.0.0.1', 2379))
busy_loop.let_api_go_first = lambda: print('called')
main = runpy.run_path(FILE)['main']
main.__globals__.update(is_containerd_up=lambda: True, serve_api=lambda _: None)
main('server', lambda: None)`)
  expect(lines).toEqual(['called'])
})
