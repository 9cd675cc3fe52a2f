import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { restoreMachine, routeMesh } from '../../../../src/features/own-machines/machine-scripts.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { runOnSite } from './sites/run-on-site.ts'
import { startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

// The kernel's choice of routes, without Tailscale's programs. tailnet.test.ts has those.

const NETWORK = `ip -batch - <<END
link add tailscale0 type veth peer name cilium_host
link set tailscale0 up
link set cilium_host up
address add 10.42.0.1/16 dev cilium_host
address add 100.64.0.1/32 dev tailscale0
route add 100.64.0.2 dev tailscale0 table 52
rule add pref 5210 fwmark 0x80000/0xff0000 lookup main
rule add pref 5250 fwmark 0x80000/0xff0000 unreachable
rule add pref 5270 lookup 52
END`

// Tailscale has no route to the last one.
const NODES = ['100.64.0.1', '100.64.0.2', '100.64.0.3']

let site: TestHypervisor
beforeAll(async () => {
  site = await startTestHypervisor()
  await site.call('create', siteMachine(1))
})
afterAll(() => site.close())

const output = async (script) => (await site.run('site-1', script)).stdout

async function expectRoutes() {
  const routes = {
    '100.64.0.2': 'tailscale0',
    '100.64.0.3': undefined,
    // A provider's DNS server.
    '100.100.2.136': 'eth0',
    // Identities that end in 8, through the tunnel, straight to a node, and from the proxy.
    '100.64.0.2 mark 0x12080400': 'tailscale0',
    '100.64.0.2 mark 0x12080f00': 'tailscale0',
    '100.64.0.2 mark 0x12080b00': 'tailscale0',
    '10.42.1.1 mark 0x12080f00': 'cilium_host',
    // Tailscale's own packets.
    '10.42.1.1 mark 0x80000': undefined,
    '100.64.0.2 mark 0x80000': undefined,
    '192.168.10.12 mark 0x80000': 'eth0',
  }
  for (const [packet, device] of Object.entries(routes))
    expect([packet, / dev (\S+)/.exec(await output(`ip route get ${packet}`))?.[1]]).toEqual([packet, device])
}

test('the rules are added once, come back after a reboot, and go at the teardown', async () => {
  await output(`${NETWORK}
    mkdir -p /etc/rancher/rke2 /var/lib/rke2-action/mesh
    echo node-ip: 100.64.0.1 >/etc/rancher/rke2/config.yaml`)
  const before = await output('ip rule; ip route')
  // As earlier releases have left it.
  await output('ip route add unreachable 100.64.0.0/10 metric 4278198272')
  for (const _ of [1, 2]) await runOnSite(site, 'site-1', routeMesh('10.42.0.0/16', NODES))
  expect(await output('ip rule | grep -c ^519')).toBe('3\n')
  await expectRoutes()

  await site.call('stop', 'site-1', { force: true })
  await site.call('start', 'site-1')
  await output(NETWORK)
  await site.until('site-1', 'systemctl is-active --quiet rke2-action-mesh')
  await expectRoutes()

  await runOnSite(site, 'site-1', restoreMachine())
  expect(await output('ip rule; ip route')).toBe(before)
})
