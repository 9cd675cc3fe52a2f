import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { step } from '../step.ts'
import { machineSpec, startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

// Each command starts several processes in the machine, which is slow on a busy host.

let hypervisor: TestHypervisor

beforeAll(async () => {
  hypervisor = await startTestHypervisor()
  await hypervisor.call('create', machineSpec(1))
})
afterAll(() => hypervisor.close())

/** Like RKE2's own unit, with a program that the test controls by files. */
const unit = `[Unit]
Description=Test of %n
[Service]
Type=notify
EnvironmentFile=-/etc/default/%N
KillMode=process
ExecCondition=/bin/sh -c '[ ! -e /forbidden ]'
ExecStartPre=-/bin/false
ExecStartPre=/bin/echo before \${COLOUR}
ExecStart=/bin/bash -c '[ ! -e /broken ] || exit 7; touch /started; while [ -e /held ]; do sleep 0.1; done; (setsid sleep 300 &); systemd-notify --ready; exec sleep 200'
ExecStopPost=-/bin/sh -c "touch /stopped"
Restart=always
RestartSec=5s
[Install]
WantedBy=multi-user.target
`

const runScript = async (script: string) => (await hypervisor.run('i-1', script)).stdout.trim()
const until = (command: string) => hypervisor.until('i-1', command)
const untilMainIs = (name: string, command: string) =>
  until(`ps -o args= -p $(systemctl show -p MainPID --value ${name}) | grep -qx '${command}'`)
const properties = (names: string) => `systemctl show -p ${names} node`
const killMain = 'kill -9 $(systemctl show -p MainPID --value node)'

const setRestartSec = (time: string) =>
  `sed -i 's/^RestartSec=.*/RestartSec=${time}/' /usr/local/lib/systemd/system/node.service; systemctl daemon-reload`

/** Kills the running unit, and stops it before its restart. That pause is made long, because a busy host misses a short one. */
async function stopBetweenAttempts() {
  await runScript(`${setRestartSec('1h')}; ${killMain}`)
  await until('systemctl show node | grep -qx SubState=auto-restart')
  await runScript(`systemctl stop node; ${setRestartSec('5s')}`)
}

const counter = 'systemctl show -p NRestarts --value node'

test('a unit like RKE2’s starts, fails, restarts and stops as under systemd', async () => {
  await step('enable --now starts a notify unit, with the same properties as in systemd', async () => {
    await runScript(
      `mkdir -p /usr/local/lib/systemd/system; cat >/usr/local/lib/systemd/system/node.service <<'UNIT'\n${unit}UNIT`,
    )
    await runScript('echo COLOUR=blue >/etc/default/node; systemctl daemon-reload')
    expect(await runScript('systemctl is-enabled node; systemctl is-active node')).toBe('disabled\ninactive')
    const enabled = await hypervisor.run(
      'i-1',
      'systemctl enable --now node && systemctl is-active node && systemctl is-enabled node',
    )
    expect(enabled.stdout).toMatch(
      /^Created symlink .*multi-user\.target\.wants\/node\.service.*\nactive\nenabled\n$/,
    )
    expect(await runScript(properties('ActiveState,SubState,NRestarts,Result'))).toBe(
      'Result=success\nNRestarts=0\nActiveState=active\nSubState=running',
    )
    await untilMainIs('node', 'sleep 200')
    expect(await runScript('journalctl -u node -o cat --no-pager | head -3')).toBe(
      'Starting node.service - Test of node.service...\nbefore blue\nStarted node.service - Test of node.service.',
    )
  })

  await step('a killed main process is restarted and counted', async () => {
    await runScript(killMain)
    await until('[ $(systemctl show -p NRestarts --value node) = 1 ] && systemctl -q is-active node')
    expect(await runScript(properties('NRestarts,ExecMainStatus,ActiveState'))).toBe(
      'NRestarts=1\nExecMainStatus=9\nActiveState=active',
    )
    expect(await runScript('journalctl -u node -o cat --no-pager')).toContain(
      'node.service: Main process exited, code=killed, status=9/KILL',
    )
  })

  await step('KillMode=process keeps the children of a stopped unit, and ExecStopPost runs', async () => {
    await runScript('rm -f /stopped; systemctl stop node')
    expect(await runScript('systemctl is-active node; pgrep -c -x -f "sleep 300"; ls /stopped')).toBe(
      'inactive\n2\n/stopped',
    )
  })

  await step(
    'an enabled unit starts with the machine; /run is empty, the disk and the journal are kept',
    async () => {
      await runScript('touch /run/gone /root/kept; rm -f /started')
      await hypervisor.call('stop', 'i-1', { force: false })
      await hypervisor.call('start', 'i-1')
      await until('systemctl -q is-active node')
      expect(await runScript('systemctl is-active node; ls /run/gone /root/kept 2>/dev/null')).toBe(
        'active\n/root/kept',
      )
      expect(await runScript('journalctl -u node -o cat --no-pager')).toContain('before blue')
    },
  )

  await step('for a failing unit start exits with 1, and restarts continue until stop', async () => {
    await runScript('systemctl stop node; touch /broken')
    const started = await hypervisor.run('i-1', 'systemctl start node')
    expect(started.code).toBe(1)
    expect(started.stderr).toContain(
      'Job for node.service failed because the control process exited with error code',
    )
    await until('[ $(systemctl show -p NRestarts --value node) -gt 0 ]')
    await until(
      `[ "$(${properties('ExecMainStatus,Result')} | xargs)" = 'Result=exit-code ExecMainStatus=7' ]`,
    )
    expect(Number(await runScript('systemctl show -p NRestarts --value node'))).toBeGreaterThan(0)
    await runScript('rm /broken')
    await until('systemctl -q is-active node')
    await stopBetweenAttempts()
    expect(await runScript('systemctl is-active node')).toBe('inactive')
  })

  await step(
    'the counter of restarts is kept over a restart between two attempts, and ends with reset-failed or a clean stop',
    async () => {
      await runScript('systemctl reset-failed node; touch /broken; systemctl start --no-block node')
      await until(`[ $(${counter}) -ge 2 ]`)
      await runScript('rm /broken')
      await until('systemctl -q is-active node')
      await stopBetweenAttempts()
      await runScript('systemctl start node')
      expect(Number(await runScript(counter))).toBeGreaterThanOrEqual(2)
      expect(await runScript(`systemctl reset-failed node; ${counter}; systemctl is-active node`)).toBe(
        '0\nactive',
      )
      await runScript(killMain)
      await until(`[ $(${counter}) = 1 ] && systemctl -q is-active node`)
      expect(await runScript(`systemctl stop node; ${counter}; systemctl start node; ${counter}`)).toBe(
        '1\n0',
      )
      await runScript('systemctl stop node')
    },
  )

  await step('an unmet condition skips the unit without a failure', async () => {
    await runScript('touch /forbidden')
    expect(
      (await hypervisor.run('i-1', 'systemctl start node; systemctl is-active node; rm /forbidden')).stdout,
    ).toBe('inactive\n')
  })

  await step('start --no-block returns immediately', async () => {
    expect(
      await runScript(`touch /held; systemctl start --no-block node; ${properties('ActiveState')}`),
    ).toBe('ActiveState=activating')
    await runScript('rm /held')
  })

  await step('systemd-cgls shows command lines, so that a shim is not taken for containerd', async () => {
    await runScript('systemctl start --no-block node')
    await untilMainIs('node', 'sleep 200')
    expect(await runScript('systemd-cgls /system.slice/node.service')).toMatch(/├─\d+ sleep 200/)
  })
})

const datagram = (message: string) =>
  `import os, socket; s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM); s.sendto(${message}, os.environ["NOTIFY_SOCKET"])`

/** A notify unit whose main process is a Python program. Without a notification it would stay `activating`. */
const writeSpeaker = (access: string, program: string) =>
  runScript(`systemctl stop speaker
cat >/root/speaker.py <<'PROGRAM'
${program}
PROGRAM
cat >/etc/systemd/system/speaker.service <<'UNIT'
[Service]
Type=notify
${access}
ExecStart=/usr/bin/python3 -I -S /root/speaker.py
UNIT
systemctl daemon-reload
systemctl reset-failed speaker`)
const SLEEP = 'import time; time.sleep(300)'
/** The parent goes on when the child has run this code. */
const inChild = (code: string) => `import os
done, tell = os.pipe()
if os.fork() == 0:
  ${code}; os.write(tell, b"."); ${SLEEP}
os.read(done, 1)`
const handOver = (more = '') => `import os
heir = os.spawnv(os.P_NOWAIT, "/bin/sleep", ["sleep", "400"])
${datagram(`b"${more}MAINPID=%d" % heir`)}
${SLEEP}`

test.each([
  ['READY from the main process', 'active', '', datagram('b"STATUS=up\\nREADY=1"')],
  ['READY within a status', 'activating', '', datagram('b"STATUS=READY=1"')],
  ['READY from a child', 'activating', '', inChild(datagram('b"READY=1"'))],
  ['READY from a child that may notify', 'active', 'NotifyAccess=all', inChild(datagram('b"READY=1"'))],
])('after %s a unit is %s', async (_, state, access, program) => {
  // Notifications are read in their order, so the effect of a second one shows that the first was read.
  await writeSpeaker(access, `${program}\n${handOver()}`)
  await runScript('systemctl start --no-block speaker')
  await untilMainIs('speaker', 'sleep 400')
  expect(await runScript('systemctl is-active speaker')).toBe(state)
})

test('MAINPID changes the main process: the old one may exit, the new one is stopped with the unit', async () => {
  await writeSpeaker('', handOver('READY=1\\n'))
  await runScript('systemctl start speaker')
  await untilMainIs('speaker', 'sleep 400')
  const old = await runScript('ps -o ppid= -p $(systemctl show -p MainPID --value speaker)')
  await until(`! kill ${old}`)
  // Longer than the manager waits for a last notification, before it would end the unit.
  expect(await runScript('sleep 0.2; systemctl is-active speaker')).toBe('active')
  expect(await runScript('ps -o args= -p $(systemctl show -p MainPID --value speaker)')).toBe('sleep 400')
  expect(await runScript('systemctl stop speaker; systemctl is-active speaker; pgrep -f "sleep 400"')).toBe(
    'inactive',
  )
})

const failures: [string, number, string][] = [
  ['systemctl start nothing', 5, 'Failed to start nothing.service: Unit nothing.service not found.'],
  ['systemctl isolate node', 1, "the local cloud's systemctl does not support the verb isolate"],
  ['systemctl --fancy start node', 1, "systemctl: Unknown option '--fancy'"],
  ['journalctl --fancy', 1, "journalctl: Unknown option '--fancy'"],
  ['journalctl --since yesterweek', 1, 'journalctl: Failed to parse timestamp: yesterweek'],
]
test.each(failures)('%s is rejected with code %d', async (command, code, message) => {
  expect(await hypervisor.run('i-1', command)).toMatchObject({
    code,
    stderr: expect.stringContaining(message),
  })
})

test('systemd-run starts a transient unit, and its output is in the journal', async () => {
  expect(
    await runScript('systemd-run --unit=once --collect sh -c "echo \\$0 100% \\"two words\\"; exit 0"'),
  ).toBe('Running as unit: once.service')
  await until('journalctl -u once -t sh -o cat | grep -q .')
  expect(await runScript('journalctl -u once -t sh -o cat')).toBe('sh 100% two words')
})

test('systemd-run --on-active starts a unit when its time has come', async () => {
  await runScript('systemd-run --unit=late --on-active=600 touch /root/late')
  await runScript('systemd-run --unit=soon --on-active=1 touch /root/soon')
  await until('[ -e /root/soon ]')
  expect((await hypervisor.run('i-1', 'ls /root/late')).code).toBe(2)
})
