import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { restoreMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { defineScript } from '../../../../src/platform/nodes/define-script.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

// The host's own locks are hidden, and the wait ends after three pauses.
const SET_UP = `mount -t tmpfs cache /var/cache; mount -t tmpfs run /run
hold() {
  mkdir -p "$(dirname "$2")"
  exec 5< <(python3 -c 'import fcntl, os, sys, time
file = open(sys.argv[2], "w")
if sys.argv[1] == "pid": print(os.getpid(), file=file, flush=True)
else: getattr(fcntl, sys.argv[1])(file, fcntl.LOCK_EX)
print(os.getpid(), flush=True)
time.sleep(200)' "$@" 3>&-)
  read -r holder <&5
  trap 'on_exit; kill $holder 2>/dev/null || true' EXIT
}
release() { kill "$holder"; while grep -qs '^State:.[^ZX]' "/proc/$holder/status"; do command sleep 0.05; done; }
sleep() { echo pause >>"$FAKE/calls"; package_seconds_waited=$((package_seconds_waited + 100)); }`

const APT = 'case "$*" in *install*) echo install >>"$FAKE/calls" ;; esac'

function install(before: string, apt = APT) {
  const machine = createMachine({ 'apt-get': apt })
  const body = `${SET_UP}\n${before}\nsource lib/own-packages.sh\nadd_packages "$OWN_DATA" nginx`
  return {
    ...machine.run(defineScript({ name: 'install', body, answer: z.unknown() })),
    calls: machine.calls(),
  }
}

test.each([
  ['lockf', '/var/lib/dpkg/lock-frontend'],
  ['lockf', '/var/lib/apt/lists/lock'],
  ['lockf', '/var/cache/apt/archives/lock'],
  ['flock', '/var/cache/debconf/config.dat'],
  ['lockf', '/var/lib/rpm/.rpm.lock'],
  ['pid', '/var/cache/dnf/metadata_lock.pid'],
  ['pid', '/run/zypp.pid'],
])('the holder of a lock (%s) on %s is named when the time is up', (kind, file) => {
  const { code, stdout, calls } = install(`hold ${kind} ${file}`)
  expect(code).toBe(1)
  expect(stdout).toMatch(new RegExp(`still running after 300 s: python3 \\(pid \\d+\\) holds ${file}`))
  expect(calls).not.toContain('install')
})

test.each([
  ['lockf', '/var/lib/apt/lists/lock'],
  ['pid', '/run/yum.pid'],
])('a lock (%s) on %s is waited out, though its file stays', (kind, file) => {
  const pause = 'sleep() { echo pause >>"$FAKE/calls"; release; }'
  expect(install(`hold ${kind} ${file}\n${pause}`)).toMatchObject({ code: 0, calls: 'pause\ninstall\n' })
})

test('a lock that is taken just before the installation is waited out', () => {
  const apt = `${APT}\n[ "$(cat "$FAKE/calls")" != install ] || { echo 'E: Could not get lock /var/lib/dpkg/lock' >&2; exit 100; }`
  expect(install('', apt)).toMatchObject({ code: 0, calls: 'install\npause\ninstall\n' })
})

test('any other failure is final', () => {
  const failed = install('', `${APT}\necho 'E: Unable to locate package' >&2; exit 100`)
  expect(failed).toMatchObject({ code: 1, calls: 'install\n', stdout: expect.stringContaining('Unable to') })
})

test('a teardown that can’t get the lock names its holder, and keeps the registration', () => {
  const machine = createMachine({ systemctl: FAKE_SYSTEMCTL, dpkg: 'exit 2', 'systemd-run': 'exit 1' })
  const before =
    'hold lockf /var/lib/dpkg/lock; mkdir $OWN_DATA/balancer; echo libnl >$OWN_DATA/balancer/packages'
  const restore = restoreMachine()
  expect(machine.run({ ...restore, body: `${SET_UP}\n${before}\n${restore.body}` }).answer.left).toEqual([
    expect.stringMatching(/^the packages libnl \(python3 \(pid \d+\) holds \/var\/lib\/dpkg\/lock\)$/),
  ])
})
