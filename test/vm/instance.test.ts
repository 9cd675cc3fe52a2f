import { writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect } from '@jest/globals'
import { forgetMachine } from '../../src/features/machine-images/bake-scripts.ts'
import { copyBootScript } from '../../src/features/saves/launch-copy.ts'
import { pauseNode, resumeNode } from '../../src/features/saves/save-scripts.ts'
import { userData } from '../../src/platform/nodes/boot.ts'
import { launchSettings } from '../../src/platform/nodes/launch-settings.ts'
import { moveExpiry } from '../../src/platform/nodes/move-expiry.ts'
import { releaseSettings } from '../../src/platform/nodes/scripts.ts'
import { nodeSetup } from '../../src/platform/nodes/user-scripts.ts'
import { story } from '../story.ts'
import { bootGuest, eventually, type Guest } from './guest.ts'
import {
  allRunning,
  RELEASE,
  runScript,
  scheduleBackups,
  serveRelease,
  statesOf,
  verifyUnits,
} from './node.ts'

let guest: Guest
let instanceId: string
const expiresAt = Date.now() + 3 * 3_600_000
/** The user data for RKE2's own releases, which this machine gets from the test's server. */
const bootScript = () => userData('source lib/install.sh', releaseSettings(RELEASE), expiresAt)
const send = (script) => runScript(guest, instanceId, script)

beforeAll(async () => {
  guest = await bootGuest()
  serveRelease(guest)
  const settings = {
    datasource_list: ['NoCloud'],
    network: { config: 'disabled' },
    apt: { preserve_sources_list: true },
    ssh_genkeytypes: ['ed25519'],
  }
  await guest.run(
    'root',
    `cat >/etc/cloud/cloud.cfg.d/99-tests.cfg && rm /etc/cloud/cloud-init.disabled
    systemctl -q disable docker.service docker.socket containerd`,
    JSON.stringify(settings),
  )
})
afterAll(() => guest.stop())

/** Boots the disk as a new instance. */
async function launch(id: string, userData: string) {
  instanceId = id
  writeFileSync(guest.served('latest/meta-data/instance-id'), id)
  const seed = '/var/lib/cloud/seed/nocloud'
  await guest.run(
    'root',
    `mkdir -p ${seed} && echo 'instance-id: ${id}' >${seed}/meta-data && cat >${seed}/user-data`,
    userData,
  )
  await guest.reboot()
  // Deprecations of the image's own configuration are exit code 2.
  expect((await guest.attempt('root', 'cloud-init status --wait')).output).toMatch(/status: done/)
}

/** The process that wakes the SSM agent ends after ten minutes, so this must end earlier. */
const AWAIT_INSTALLED = `timeout 480 sh -c 'until [ -e /var/lib/rke2-action/installed ]; do sleep 1; done' && exit
  echo 'RKE2 was not installed in 8 minutes. The log:'; cat /var/log/rke2-action-install.log; exit 1`

/** Prints where the user data's processes write. It allows the installation a moment to end after its mark. */
const LOGS_IN_USE = `for _ in $(seq 15); do
    logs=$(for pid in $(pgrep -f 'instance/scripts/[p]art-001'); do readlink /proc/$pid/fd/1 || true; done)
    if [ "$(echo "$logs" | wc -l)" = 1 ]; then break; fi
    sleep 1
  done
  echo "$logs"`

const step = story('one disk goes through the life of an EC2 instance', 2_400_000)

step(
  'user data starts the timer, delays apt, and goes on in the background after cloud-init has ended',
  async () => {
    await launch('i-1', bootScript())
    await guest.run('root', AWAIT_INSTALLED)
    expect(await statesOf(guest, 'rke2-action-expiry')).toEqual(allRunning('rke2-action-expiry'))
    expect(await guest.run('root', LOGS_IN_USE)).toBe('/var/log/rke2-action-agent.log')
    for (const unit of ['apt-daily', 'apt-daily-upgrade'])
      expect(await guest.run('root', `systemctl start ${unit}; journalctl -b -u ${unit}`)).toContain(
        'exec-condition',
      )
    expect(await send(launchSettings())).toEqual({ artifactsUrl: RELEASE.artifactsUrl })
    expect(await verifyUnits(guest)).toBe('')
  },
)

step('a baked image forgets its machine at shutdown, and takes the next one for new', async () => {
  const identity = () => guest.run('root', 'cat /etc/machine-id')
  const earlier = await identity()
  await send(forgetMachine())
  expect(await verifyUnits(guest)).toBe('')
  await launch('i-2', bootScript())
  expect(await identity()).toMatch(/^[0-9a-f]{32}$/)
  expect(await identity()).not.toBe(earlier)
  expect(await guest.run('root', 'ls /var/lib/cloud/instances')).toBe('i-2')
  expect(await statesOf(guest, 'rke2-action-expiry')).toEqual(allRunning('rke2-action-expiry'))
})

step('node-setup continues after its reboot, and so does the timer', async () => {
  const script = `#!/bin/sh
    echo "$NODE_REBOOTS $(cat /proc/sys/kernel/random/boot_id)" >>/root/runs
    [ "$NODE_REBOOTS" = 1 ] || exit 194`
  const node = { instanceId, name: 'server-1', role: 'server', group: '' }
  const command = nodeSetup({ id: 'run', script, timeoutSeconds: 600 }, [node])
  const states = new Set()
  await eventually('node-setup', async () => {
    const { state } = await send(command)
    states.add(state)
    return state !== 'running' && state !== 'rebooting'
  })
  expect([...states].filter((state) => state !== 'running')).toEqual(['rebooting', 'done'])
  const [first, second] = (await guest.run('root', 'cat /root/runs')).split('\n').map((run) => run.split(' '))
  expect([first?.[0], second?.[0]]).toEqual(['0', '1'])
  expect(first?.[1]).not.toBe(second?.[1])
  expect(await statesOf(guest, 'rke2-action-expiry')).toEqual(allRunning('rke2-action-expiry'))
})

const SERVICES = ['rke2-server', 'rke2-action-expiry', 'rke2-action-backup']

step('a saved server stops RKE2 and its backups, and resumes both at its next boot', async () => {
  await guest.run(
    'root',
    `cd /var/lib/rancher/rke2 && mkdir -p bin server/db /etc/rancher/rke2
    printf '%s\\n' 'node-name: old' 'kubelet-arg+: [provider-id=aws:///a/${instanceId}]' >/etc/rancher/rke2/config.yaml
    printf '#!/bin/sh\\nexec sleep infinity\\n' >bin/containerd && chmod +x bin/containerd && ln -s /bin/true bin/crictl
    systemctl -q enable --now rke2-server`,
  )
  await send(scheduleBackups(instanceId))
  expect(await statesOf(guest, ...SERVICES)).toEqual(allRunning(...SERVICES))
  await send(pauseNode('first', expiresAt))
  expect(await statesOf(guest, ...SERVICES)).toEqual({
    'rke2-server': 'inactive 0',
    'rke2-action-expiry': 'active 0',
    'rke2-action-backup': 'inactive 0',
  })
  expect(await verifyUnits(guest)).toBe('')

  await guest.reboot()
  await guest.run('root', 'timeout 300 sh -c "while [ -e /var/lib/rke2-action/paused ]; do sleep 1; done"')
  expect(await statesOf(guest, ...SERVICES)).toEqual(allRunning(...SERVICES))
  expect((await send(resumeNode('first'))).pausedAt).toBeGreaterThan(0)
})

step('a copy starts RKE2 with its own configuration, and takes no backups', async () => {
  // The original's time has passed.
  await send(moveExpiry(Date.now() - 3_600_000))
  await send(pauseNode('second', expiresAt))
  await launch('i-3', copyBootScript({ keys: ['node-name'], config: 'node-name: new\n', expiresAt }))
  await send(resumeNode('second'))
  expect(await statesOf(guest, ...SERVICES)).toEqual({
    ...allRunning(...SERVICES),
    'rke2-action-backup': 'inactive 0',
  })
  expect(await guest.run('root', 'cat /etc/rancher/rke2/config.yaml')).toBe(
    'node-name: new\nkubelet-arg+: [provider-id=aws:///a/i-3]',
  )
  expect(await verifyUnits(guest)).toBe('')
})

step('the timer powers the machine off when its time has come', async () => {
  await send(moveExpiry(Date.now() - 3_600_000))
  // It looks once a minute.
  await guest.attempt('root', 'pkill -P "$(systemctl show --value -p MainPID rke2-action-expiry)" sleep')
  await guest.poweredOff
  expect(guest.console()).toContain('reboot: Power down')
})
