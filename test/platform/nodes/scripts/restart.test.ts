import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'
import { inVirtualTime } from './virtual-clock.ts'

/** Runs `steps` beside processes with the names of a server's static pods, and of a pod of the user. Answers with those that still run. */
function afterRestart(steps: string, api = 'exec -a "kube-apiserver $RKE2_DATA/" sleep 60') {
  const body = `source lib/unit.sh
start() { setsid "$@" </dev/null >/dev/null 2>&1 3>&- & }
api_ends_by() { wait "$api" || code=$?; [ "$(kill -l "$code")" = "$1" ] || fail "exit code $code"; }
start bash -c '${api}'; api=$!
start bash -c 'exec -a "/usr/local/bin/etcd $RKE2_DATA/" sleep 60'; etcd=$!
start unshare --net bash -c 'exec -a "kube-apiserver $RKE2_DATA/" sleep 60'; user=$!
until [ "$(rke2_pids kube-apiserver)$(rke2_pids etcd)" = "$api $etcd " ] &&
  grep -q ^kube-apiserver "/proc/$user/cmdline"; do command sleep 0.02; done
${steps}
running=''
for name in api etcd user; do
  if grep -qs . "/proc/\${!name}/cmdline"; then running+=" $name"; fi
done
echo active >"$FAKE/state"
kill -KILL "$api" "$etcd" "$user" || true
answer "\\"\${running# }\\""`
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL })
  const script = defineScript({ name: 'test', body, answer: z.string() })
  const { answer, stdout } = machine.run(inVirtualTime(script))
  return answer ?? stdout
}

test('a server that leaves ends its own API server, and no other', () => {
  expect(afterRestart('restart_rke2 rke2-server leave; api_ends_by TERM')).toBe('etcd user')
})

test('an API server that waits for its watches is killed', () => {
  const stubborn = 'trap "" TERM; exec -a "kube-apiserver $RKE2_DATA/" sleep 60'
  expect(afterRestart('restart_rke2 rke2-server leave; api_ends_by KILL', stubborn)).toBe('etcd user')
})

test('the API server of the only server runs on while it has its etcd', () => {
  // The watcher asks for the unit's state after each round in which etcd has not ended.
  const oneRound =
    'until grep -q is-active "$FAKE/calls" || [ -z "$(living "$api")" ]; do command sleep 0.05; done'
  expect(afterRestart(`restart_rke2 rke2-server; ${oneRound}`)).toBe('api etcd user')
})

test('the API server of the only server ends when RKE2 removes its etcd', () => {
  expect(afterRestart('restart_rke2 rke2-server; kill "$etcd"; api_ends_by KILL')).toBe('user')
})

test('the restart of an agent ends nothing', () => {
  expect(afterRestart('restart_rke2 rke2-agent leave')).toBe('api etcd user')
})
