import { afterAll, beforeAll, expect } from '@jest/globals'
import { keepalivedConfig } from '../../src/features/own-machines/keepalived-config.ts'
import { joinMesh, restoreMachine, routeMesh } from '../../src/features/own-machines/machine-scripts.ts'
import { nginxConfig } from '../../src/features/own-machines/nginx-config.ts'
import { configureBalancer, installBalancer } from '../../src/features/own-machines/pair-scripts.ts'
import { PARAMETER_STORE } from '../../src/platform/nodes/lib/parameter-store.ts'
import { withoutComments } from '../../src/platform/nodes/lib/without-comments.ts'
import { installRke2 } from '../../src/platform/nodes/scripts.ts'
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
const ID = 'mi-1'
const [OWN, FLOATING, IN_TAILNET] = ['10.1.0.4', '10.1.0.9', '100.64.0.1']
const OWNERS_FILE = '/etc/cni/net.d/90-owner.conflist'
const UNITS = [
  'rke2-action-nginx',
  'rke2-action-keepalived',
  'rke2-action-mesh',
  'rke2-action-backup',
  'rke2-server',
]

/** There is no Parameter Store here. */
const send = (script) =>
  runScript(guest, ID, {
    ...script,
    body: script.body.replace(withoutComments(PARAMETER_STORE), 'parameter_store() { :; }\n'),
  })

const configure = (servers: string[]) =>
  configureBalancer({
    nginx: nginxConfig({ servers, idleTimeout: 60 }),
    keepalived: keepalivedConfig({ address: FLOATING, routerId: 5, own: OWN, peer: undefined }),
    floating: FLOATING,
    ownAddress: OWN,
    identity: 'none',
  })

// A Tailscale that is logged in and gets its address late, and an SSM agent that notes how it was called.
const STAND_INS = `cd /usr/local/bin
cat >tailscale <<'END'
#!/bin/sh
echo '{"BackendState":"Running","TailscaleIPs":["${IN_TAILNET}"],"Self":{"Tags":["tag:node"]}}'
END
printf '#!/bin/sh\\nsleep 10; ip address replace ${IN_TAILNET} dev lo; exec sleep infinity\\n' >tailscaled
printf '#!/bin/sh\\n[ $# = 0 ] && exec sleep infinity; echo "$@" >/root/agent-call\\n' >amazon-ssm-agent
chmod +x *
for unit in tailscaled amazon-ssm-agent; do
  printf '[Service]\\nExecStart=/usr/local/bin/%s\\n[Install]\\nWantedBy=multi-user.target\\n' $unit >/etc/systemd/system/$unit.service
  systemctl -q enable --now $unit
done
systemctl -q disable --now docker.service docker.socket containerd`

beforeAll(async () => {
  guest = await bootGuest()
  serveRelease(guest)
  await guest.run('root', STAND_INS)
  await guest.run('root', `mkdir -p /etc/cni/net.d && echo '{}' >${OWNERS_FILE}`)
})
afterAll(() => guest.stop())

const step = story('an own machine gets every unit that such machines can get, and loses them', 2_400_000)

step('the units of the load balancer, the tailnet and backups start', async () => {
  await send(installRke2(RELEASE))
  await send(installBalancer())
  expect(await statesOf(guest, 'nginx', 'keepalived')).toEqual({
    nginx: 'inactive 0',
    keepalived: 'inactive 0',
  })
  await send(configure(['10.1.0.11']))
  await send(joinMesh({ keyParameter: '', server: '' }))
  await send(routeMesh('10.42.0.0/16', [IN_TAILNET]))
  await send(scheduleBackups(ID))
  await guest.run('root', 'systemctl -q enable --now rke2-server')
  expect(await statesOf(guest, ...UNITS)).toEqual(allRunning(...UNITS))
  expect(await verifyUnits(guest)).toBe('')
})

step('nginx reloads in the same process', async () => {
  const mainPid = () => guest.run('root', 'systemctl show --value -p MainPID rke2-action-nginx')
  const earlier = await mainPid()
  expect(await send(configure(['10.1.0.11', '10.1.0.12']))).toEqual({ changed: true })
  expect(await mainPid()).toBe(earlier)
})

step('systemd-networkd keeps the routes of other programs', async () => {
  const routes = await guest.run(
    'root',
    'ip route add 10.42.0.0/24 dev eth0 && networkctl reconfigure eth0 && /usr/lib/systemd/systemd-networkd-wait-online && ip route',
  )
  expect(routes).toContain('10.42.0.0/24')
})

step('after a reboot all of them run, and RKE2 has waited for the tailnet', async () => {
  await guest.reboot()
  expect(await statesOf(guest, ...UNITS)).toEqual(allRunning(...UNITS))
  const time = async (unit: string, property: string) =>
    Number(await guest.run('root', `systemctl show --value -p ${property}TimestampMonotonic ${unit}`))
  expect(await time('rke2-server', 'InactiveExit')).toBeGreaterThan(
    await time('rke2-action-mesh', 'ActiveEnter'),
  )
  expect(await verifyUnits(guest)).toBe('')
})

step('a teardown leaves no unit, and its timer ends the registration', async () => {
  const notes = ['/etc/cni stays, because it was in use before the cluster']
  expect(await send(restoreMachine())).toEqual({ left: [], notes })
  expect(await guest.run('root', `cat ${OWNERS_FILE}`)).toBe('{}')
  await eventually(
    'the timer',
    async () => (await guest.attempt('root', 'test -e /var/lib/rke2-action')).code === 1,
  )
  expect(await guest.run('root', 'cat /root/agent-call')).toBe('-register -clear')
  expect(await statesOf(guest, 'amazon-ssm-agent')).toEqual({ 'amazon-ssm-agent': 'inactive 0' })
  expect(
    await guest.run(
      'root',
      "systemctl list-units --all --no-legend 'rke2*'; find /etc/systemd -name '*rke2*'",
    ),
  ).toBe('')
})
