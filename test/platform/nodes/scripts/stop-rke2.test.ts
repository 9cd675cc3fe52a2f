import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { findCause } from '../../../../src/decisions/failures/causes.ts'
import { adoptRestored, restoreSnapshot } from '../../../../src/features/backups/restore-scripts.ts'
import { importImages } from '../../../../src/features/machine-images/bake-scripts.ts'
import { restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { copyOf } from '../../../../src/features/recover/recovery-plan.ts'
import { copyData, dropData, resetMembers } from '../../../../src/features/recover/recovery-scripts.ts'
import { pauseNode } from '../../../../src/features/saves/save-scripts.ts'
import { registerAgain } from '../../../../src/platform/nodes/agent-nodes.ts'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import {
  addServerName,
  redirectAgent,
  setAsideMember,
} from '../../../../src/platform/nodes/repair-scripts.ts'
import fakeContainers from './fake-containers.sh'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

const DATA = '/var/lib/rancher/rke2'
const DATABASE = `${DATA}/server/db/etcd/member/snap/db`
const survivor = { data: { revision: 1 } }

/** Another containerd's pod and etcd on the node's network, with names as close to ours as they can be. */
const BYSTANDERS = `start_container /var/lib/containerd /kubepods/burstable/pod2/%s their-etcd 'etcd --data-dir=/var/lib/etcd'
start_process their-shim "containerd-shim-runc-v2 -namespace k8s.io -id $(sha256sum <<<their-etcd | cut -c 1-64)"`
const THEIRS = ['their-etcd', 'their-shim']

/** Runs a script on a server with these processes. As the real one, its rke2-killall.sh succeeds whatever it has found. */
function runBeside(processes: string, script, fakes = {}) {
  const machine = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    'rke2-killall.sh': 'echo killall >>"$FAKE/calls"',
    ...fakes,
  })
  const server = `mount -t tmpfs run /run; install -D <(echo data) ${DATABASE}; mkdir -p /etc/rancher/rke2`
  const result = machine.run({
    ...script,
    body: [fakeContainers, server, BYSTANDERS, processes, script.body].join('\n'),
  })
  const survivors = readFileSync(join(machine.home, 'survivors'), 'utf8').split('\n').filter(Boolean)
  return { ...machine, ...result, survivors }
}

const stop = defineScript({ name: 'test', body: 'source lib/stop-rke2.sh\nstop_rke2', answer: z.unknown() })

test('containers of either cgroup driver end without containerd or a shim, and nobody else’s', () => {
  const processes = `ours app app ''
start_container ${DATA}/agent/containerd /kubepods.slice/kubepods-pod3.slice/cri-containerd-%s.scope/child nested nested ''
start_process shim "/opt/elsewhere/containerd-shim-runc-v2 -id $(sha256sum <<<app | cut -c 1-64)" ''`
  const { code, survivors, calls } = runBeside(processes, stop)
  expect([code, survivors, calls()]).toEqual([0, THEIRS, expect.stringMatching(/killall\n$/)])
})

test('containers are found among more processes than fit on one command line', () => {
  const { code, survivors } = runBeside('ours app app', stop, { xargs: 'exec /usr/bin/xargs -n 2 "$@"' })
  expect([code, survivors]).toEqual([0, THEIRS])
})

test('etcd gets time to end by itself, after what would start it again', () => {
  const noted = (name: string) => `'command sleep 0.3; echo ${name} >>"$FAKE/calls"; exit'`
  const processes = `ours etcd 'etcd --config-file=${DATA}/server/db/etcd/config' ${noted('etcd')}
start_process kubelet 'kubelet --config-dir=${DATA}/agent/etc' ${noted('kubelet')}`
  const { survivors, calls } = runBeside(processes, stop)
  expect([survivors, calls()]).toEqual([THEIRS, expect.stringMatching(/kubelet\netcd\nkillall\n$/)])
})

test('a node on which RKE2 has never run, and that has no rke2-killall.sh, is stopped', () => {
  expect(createMachine({ systemctl: '[ "$1" = is-active ] && echo inactive; exit 5' }).run(stop).code).toBe(0)
})

test('a unit that systemd did not stop would start the containers again', () => {
  const { code, stdout, survivors } = runBeside('ours app app', stop, {
    systemctl: '[ "$1" = is-active ] && echo activating',
  })
  expect([code, stdout, survivors]).toEqual([1, 'systemd did not stop rke2-server\n', ['app', ...THEIRS]])
})

const OWN = '/var/lib/rke2-action'
const COPIED = `mkdir -p ${copyOf(survivor)}`
const node = { instanceId: 'i-0aaaaaaaaaaaaaaaa', name: 's1', privateIp: '10.0.0.1' }
const snapshot = { place: '', takenAt: 0, content: { revision: 1, kinds: {} } }

/** Each script that stops containers, with the state in which it does, and the programs that it needs. */
const PLACES = {
  'the copy of a recovery': [copyData(survivor), ''],
  'a second attempt at a reset': [resetMembers(survivor, [], 60), `${COPIED}; touch ${OWN}/resetting`],
  'the removal of outdated data': [dropData(survivor), COPIED],
  'a restart that ends the API server': [
    addServerName('new.example'),
    'echo active >"$FAKE/state"',
    { openssl: '' },
  ],
  'the teardown of an own machine': [restoreMachine(), `touch ${DATA}/installed-by-rke2-action`],
  'a second attempt at a restore': [
    restoreSnapshot({ node, config: '', tokenParameter: '/token', sha256: 'c0ffee' }),
    `mkdir ${OWN}/restore; touch ${OWN}/restore/begun`,
  ],
  'the end of a restore': [adoptRestored('s1', snapshot, 0), `mkdir ${OWN}/restore`, { python3: 'echo s1' }],
  'a member that was removed': [
    setAsideMember(),
    'install -D <(echo member has been permanently removed) /var/log/pods/kube-system_etcd-s1/etcd/0.log',
  ],
  'an agent that registers again': [registerAgain(), ''],
  'an agent after a restore': [
    redirectAgent(['10.0.0.1'], { repair: true, isRestored: true }),
    'touch "$CONFIG_FILE"',
  ],
  'a save': [
    pauseNode('shop/1', 0),
    `install -D <(echo 'exec sleep 60') ${DATA}/bin/containerd`,
    { crictl: '', ctr: '' },
  ],
  'a baked image': [importImages(), ''],
}

test.each(Object.entries(PLACES))(
  '%s names a container that can’t be killed, and keeps the data',
  (_, place) => {
    const [script, state, fakes] = place
    const processes = `${state}
sleep() { ((SECONDS += 10)); }
ours kube-apiserver 'kube-apiserver --tls-cert-file=${DATA}/server/tls/a.crt'; UNKILLABLE=kube-apiserver`
    const { code, stdout, survivors, read, calls } = runBeside(processes, script, fakes)
    expect(stdout).toMatch(
      /kube-apiserver \(pid \d+, container kube-apiserver of kube-system\/kube-apiserver-1\)\n$/,
    )
    expect(findCause(stdout)?.cause).toContain('can’t be killed')
    expect([code, survivors, read(DATABASE)]).toEqual([1, ['kube-apiserver', ...THEIRS], 'data\n'])
    expect(calls()).not.toMatch(/killall|systemctl start/)
  },
)

test('a teardown stops the empty slices of pods, and none in which another container runs', () => {
  const slices = ['kubepods-besteffort-pod1_a.slice', 'kubepods-burstable.slice', 'kubepods.slice']
  const systemctl = `${FAKE_SYSTEMCTL}\n[ "$1" != list-units ] || printf '  %s loaded active active\\n' ${slices.join(' ')}`
  const processes = `touch ${DATA}/installed-by-rke2-action
start_container /var/lib/containerd /kubepods.slice/kubepods-burstable.slice/%s.scope theirs theirs`
  const { calls } = runBeside(processes, restoreMachine(), { systemctl, 'systemd-run': '' })
  expect(calls().match(/(?<=stop )kubepods.*/g)).toEqual([slices[0]])
})
