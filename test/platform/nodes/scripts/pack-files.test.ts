import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from '@jest/globals'
import {
  type CollectedFiles,
  collectClusterFiles,
  collectNodeFiles,
} from '../../../../src/features/diagnosis/collect-files.ts'
import type { NodeRunner } from '../../../../src/platform/nodes/node-runner.ts'
import { outcomeOf } from '../../../../src/platform/nodes/outcome.ts'
import { createMachine } from './machine.ts'

type Machine = ReturnType<typeof createMachine>

/** Run Command, as far as its answers are concerned. */
const runnerOf = (machines: Readonly<Record<string, Machine>>): NodeRunner => ({
  run: async (script, nodes) =>
    nodes.map((node) => {
      const { code, stdout = '' } = machines[node.name]?.run(script) ?? { code: 1 }
      expect(stdout.length).toBeLessThan(24_000)
      const status = code === 0 ? 'Success' : 'Failed'
      return outcomeOf(script, node, { status, exitCode: code ?? -1, output: stdout })
    }),
})

const optionsOf = (machines: Readonly<Record<string, Machine>>) => ({
  runner: runnerOf(machines),
  clock: { now: () => 0, sleep: () => Promise.resolve() },
  signal: new AbortController().signal,
})
const nodesOf = (machines: object) => Object.keys(machines).map((name) => ({ instanceId: `i-${name}`, name }))
const textsOf = (found: CollectedFiles | undefined) => Object.fromEntries(found?.files ?? [])

function write(machine: Machine, path: string, text: string) {
  const file = machine.disk(path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

const CRICTL = 'case "$*" in ps*) echo 5f3a ;; "exec 5f3a "*) shift 2; "$@" ;; esac'

// Writes to stdout what the real one does: an archive with the output of each command in its configuration, and a copied directory.
const BUGTOOL = `python3 -c '
import io, json, sys, tarfile
with tarfile.open(fileobj=sys.stdout.buffer, mode="w|") as archive:
    with open(sys.argv[sys.argv.index("--config") + 1]) as config:
        names = ["cmd/%s.md" % command.replace(" ", "-") for command in json.load(config)["commands"]]
    for name in names + ["cmd/state/cilium_wg0.key"]:
        entry = tarfile.TarInfo("cilium-bugtool-1/" + name)
        entry.size = 12
        archive.addfile(entry, io.BytesIO(b"password: x\\n"))
' "$@"`

test('a node packs its whole logs and the output of cilium-bugtool, without secrets', async () => {
  const machine = createMachine({
    crictl: CRICTL,
    'cilium-bugtool': BUGTOOL,
    journalctl: 'echo journal of "$2"',
    dmesg: 'echo kernel',
  })
  const data = '/var/lib/rancher/rke2'
  write(machine, `${data}/agent/logs/kubelet.log`, 'token: abc123\nstarted\n')
  const pod = '/var/log/pods/kube-system_etcd-n1_1/etcd'
  const long = ['P one password=half', 'P ofit', 'F  and more', 'F next'].map(
    (text) => `2026-12-22T09:00:00Z stderr ${text}`,
  )
  write(machine, `${pod}/0.log`, 'before its restart\n')
  write(machine, `${pod}/1.log`, `${long.join('\n')}\n`)
  const [found] = await collectNodeFiles(optionsOf({ n1: machine }), nodesOf({ n1: machine }))
  expect(found?.fault).toBeUndefined()
  expect(textsOf(found)).toMatchObject({
    'rke2.log': 'journal of rke2-agent\n',
    'kubelet.log': 'token: ***\nstarted\n',
    'pods/etcd-n1_1/etcd/0.log': 'before its restart\n',
    'pods/etcd-n1_1/etcd/1.log':
      '2026-12-22T09:00:00Z stderr P one password=*** and more\n2026-12-22T09:00:00Z stderr F next\n',
    'kernel.log': 'kernel\n',
    'cilium/cilium-dbg-status---verbose.txt': 'password: ***\n',
  })
  expect(Object.keys(textsOf(found)).filter((name) => name.includes('key'))).toEqual([])
})

test('a key in a log that is longer than a part, a file and the limit is not shown', async () => {
  const machine = createMachine({ crictl: 'exit 1', journalctl: 'exit 1' })
  // Enough lines are different that the packed log needs several parts. It is cut to a megabyte, in the middle of the first key.
  const filler = Array.from({ length: 60_000 }, (_, at) => `${at} ${Math.sin(at % 3000)}`).join('\n')
  const key = (letter: string, lines: number) =>
    `-----BEGIN RSA PRIVATE KEY-----\n${`${letter.repeat(64)}\n`.repeat(lines)}-----END RSA PRIVATE KEY-----\n`
  const rest = `${filler.slice(0, 800_000)}\n${key('B', 50)}the end\n`
  write(machine, '/var/lib/rancher/rke2/agent/logs/kubelet.log', `${key('A', 10_000)}${rest}`)
  const [found] = await collectNodeFiles(optionsOf({ n1: machine }), nodesOf({ n1: machine }))
  const log = textsOf(found)['kubelet.log']
  expect(found?.fault).toBeUndefined()
  expect(log).toMatch(/\n\*\*\*\nthe end\n$/)
  expect(log).not.toMatch(/A{9}|B{9}|PRIVATE KEY/)
  expect(log?.length).toBeGreaterThan(200_000)
  const [packed = ''] = readdirSync(machine.disk('/dev/shm'))
  expect(packed).toMatch(/^rke2-action-.*\.gz$/)
})

test('the state of the cluster comes from the first server whose API answers', async () => {
  const machines = {
    s1: createMachine({ kubectl: 'echo refused >&2; exit 1' }),
    s2: createMachine({
      kubectl: `case "$*" in *'get ciliumnodes '*) echo 'kind: List' ;; *secret*) echo "$*" >"$FAKE/calls" ;; *) echo ok ;; esac`,
    }),
  }
  const found = await collectClusterFiles(optionsOf(machines), nodesOf(machines))
  expect(found?.node.name).toBe('s2')
  expect(textsOf(found)).toMatchObject({ 'ciliumnodes.yaml': 'kind: List\n', 'events.txt': 'ok\n' })
  expect(machines.s2.calls()).toBe('')
  expect(await collectClusterFiles(optionsOf(machines), nodesOf({ s1: 1 }))).toBeUndefined()
})
