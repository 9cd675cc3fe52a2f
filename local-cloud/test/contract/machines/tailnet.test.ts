import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { loseLinkScript } from '../../../../src/features/own-machines/lose-link.ts'
import { joinMesh, restoreMachine, routeMesh } from '../../../../src/features/own-machines/machine-scripts.ts'
import { meshScript } from '../../../../src/features/own-machines/mesh.ts'
import headscale from '../../../src/host/tools/tailnet/start-headscale.sh'
import { ensureTailnetPrograms } from '../../../src/host/tools/tailnet/tailnet-programs.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { eventually } from '../eventually.ts'
import { behindNat } from './sites/behind-nat.ts'
import { runOnSite } from './sites/run-on-site.ts'
import { startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

// The scripts of the edge with the real Tailscale and Headscale. They come from PATH or a long build, so this only runs when asked for:
//   npm run build:tailscale && TEST_TAILSCALE=yes npm run jest -- --selectProjects contract --testPathPatterns tailnet

const isBuilt = process.env['TEST_TAILSCALE'] !== undefined
const why = isBuilt ? '' : ' NOT RUN: npm run build:tailscale, then set TEST_TAILSCALE'

const CONTROL = siteMachine(3)
const NODES = [siteMachine(1), siteMachine(2)] as const
let site: TestHypervisor
/** In Parameter Store. */
let key = ''
let server = ''
const clusterCidr = '10.42.0.0/16'

beforeAll(async () => {
  if (!isBuilt) return
  site = await startTestHypervisor(
    (_, response) => response.end(JSON.stringify({ Parameter: { Value: key } })),
    { site: ensureTailnetPrograms(() => undefined) },
  )
  await Promise.all([CONTROL, ...NODES].map((machine) => site.call('create', machine)))
  ;[server, key] = (await site.run(CONTROL.instanceId, headscale)).stdout.trim().split(' ')
  if (!server) throw new Error('Headscale did not start. Run npm run build:tailscale')
})
afterAll(() => site?.close())

/** Packets of Tailscale between the two get lost, as behind a firewall. */
const blockUdp = `nft -f - <<'RULES'
table inet blocked {
  chain in { type filter hook input priority 0; ip saddr ${NODES[1].privateIp} meta l4proto udp drop; }
  chain out { type filter hook output priority 0; ip daddr ${NODES[1].privateIp} meta l4proto udp drop; }
}
RULES`

const run = ({ instanceId }, script) => runOnSite(site, instanceId, script)

const testBuilt = isBuilt ? test : test.skip

testBuilt(`machines join a tailnet, reach one another, and leave nothing${why}`, async () => {
  expect(server).toBe('http://192.168.10.13:8080')
  const own = key
  const join = joinMesh({ keyParameter: '/edge/key', server })
  key = 'hskey-auth-unknown'
  await expect(run(NODES[0], join)).rejects.toThrow('cannot log in')
  key = own
  await site.run('site-1', blockUdp)
  const members = await Promise.all(NODES.map((node) => run(node, join)))
  expect(members).toMatchObject([{ tagged: true, kept: false }, { tagged: true }])
  const paths = meshScript([{ name: 'site-2', privateIp: members[1]?.address ?? '' }])
  expect(await run(NODES[0], paths)).toMatchObject({ direct: 0, relayed: ['site-2'] })
  await site.run('site-1', 'nft delete table inet blocked')
  const ping = await site.run(
    'site-1',
    `tailscale ping --c=9 ${members[1]?.address}; ip -o link show tailscale0`,
  )
  expect(ping.stdout).toMatch(/via 192\.168\.10\.12:41641 in [\s\S]*mtu 1280/)
  // Without containers here. A program that stood still must end as any other.
  await site.run('site-1', "printf '#!/bin/sh\\n' >/usr/local/bin/crictl; chmod +x /usr/local/bin/crictl")
  expect(await run(NODES[0], loseLinkScript(1))).toEqual({ containers: 0, kept: 0, exited: [] })
  expect(await Promise.all(NODES.map((node) => run(node, restoreMachine())))).toEqual(
    Array(2).fill({ left: [], notes: [] }),
  )
  const after = await site.run(
    'site-1',
    'tailscale status; ls /var/lib/rke2-action/mesh; systemctl is-active tailscaled',
  )
  expect(after.stdout).toMatch(/inactive/)
})

/**
 * As Cilium has it: an address of the pod network on each node, VXLAN between the nodes' addresses, and the host's identity as the mark.
 * With Tailscale's own mark, the outer packet would have no route, and no loop could form.
 */
const podNetwork = (
  node,
  peer,
) => `ip link add cilium_host mtu 1230 type vxlan id 1 dstport 8472 remote ${peer}
ip address add 10.42.${node}.1/16 dev cilium_host && ip link set cilium_host up
nft 'table ip identity { chain out { type filter hook postrouting priority 0; oifname cilium_host meta mark set 0x10400; }; }'`

const connect = (address, mark) => `python3 -c '
import errno, socket
probe = socket.socket()
probe.settimeout(5)
probe.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, ${mark})
print(errno.errorcode[probe.connect_ex(("${address}", 9))], end="")'`

testBuilt.each([
  ['direct', 4, { direct: 1 }],
  ['relayed', 6, { relayed: ['peer'] }],
])(
  `between sites with %s paths, the rules keep Tailscale and a pod network apart${why}`,
  async (kind, first, path) => {
    const machines = [siteMachine(first), siteMachine(first + 1)]
    const [one] = machines
    const onBoth = (script) =>
      Promise.all(machines.map(({ instanceId }, at) => site.run(instanceId, script(at))))
    await Promise.all(machines.map((machine) => site.call('create', machine)))
    expect(await onBoth(() => behindNat({ isRelayed: kind === 'relayed', roundTripMs: 20 }))).toMatchObject([
      { code: 0 },
      { code: 0 },
    ])
    const join = joinMesh({ keyParameter: '/edge/key', server })
    const addresses = await Promise.all(machines.map(async (machine) => (await run(machine, join)).address))
    const [, peer] = addresses
    const asIdentity = async () => (await site.run(one.instanceId, connect(peer, 0x12080400))).stdout

    await onBoth((at) => podNetwork(at, addresses[1 - at]))
    expect(await asIdentity()).not.toBe('ECONNREFUSED')
    // The loop wins over a relay or a public address. The routers' addresses are private here, so a direct path stays.
    if (kind === 'relayed')
      await site.until(
        one.instanceId,
        `tailscale ping --c=1 --timeout=1s ${peer}; journalctl -u tailscaled | grep 'now using 10.42.'`,
      )

    await onBoth(
      (at) => `mkdir -p /etc/rancher/rke2; echo node-ip: ${addresses[at]} >/etc/rancher/rke2/config.yaml`,
    )
    await Promise.all(machines.map((machine) => run(machine, routeMesh(clusterCidr, addresses))))
    await onBoth(() => 'systemctl restart tailscaled')
    await site.until(one.instanceId, `${connect('10.42.1.1', 0)} | grep ECONNREFUSED`)
    expect(await asIdentity()).toBe('ECONNREFUSED')
    expect(await run(one, meshScript([{ name: 'peer', privateIp: peer }]))).toMatchObject({
      ...path,
      looped: [],
    })
  },
  180_000,
)

const onControl = async (command) => (await site.run(CONTROL.instanceId, command)).stdout.trim()

/** A new machine, with commands for it. */
async function startMachine(number) {
  const machine = siteMachine(number)
  await site.call('create', machine)
  const shell = async (command) => (await site.run(machine.instanceId, command)).stdout.trim()
  const prefs = async () => JSON.parse(await shell('tailscale debug prefs'))
  return {
    shell,
    prefs,
    join: () => run(machine, joinMesh({ keyParameter: '/edge/key', server })),
    restore: () => run(machine, restoreMachine()),
    // A node that is connecting can miss the news.
    expire: () =>
      eventually(async () => {
        await onControl(`headscale nodes expire --identifier ${(await prefs()).Config.NodeID}`)
        return (await shell('tailscale status --json')).includes('NeedsLogin')
      }),
  }
}

const CUT_OFF = `nft 'table inet cut { chain out { type filter hook output priority 0; ip daddr ${CONTROL.privateIp} reject; }; }'`

testBuilt(
  `the owner’s login stays as it is, in each state${why}`,
  async () => {
    const { shell, prefs, join, restore, expire } = await startMachine(8)
    const ownersKey = await onControl('headscale preauthkeys create --user 1 --reusable')
    const up = `tailscale up --login-server=${server} --accept-dns=false --advertise-routes=192.168.77.0/24 --timeout=30s`
    await shell(`systemctl enable --now tailscaled; ${up} --auth-key=${ownersKey}`)
    const before = await prefs()
    expect(await join()).toMatchObject({ kept: true, tagged: false })

    await shell('tailscale set --shields-up')
    await expect(join()).rejects.toThrow('--shields-up=false')
    await shell('tailscale set --shields-up=false; tailscale down')
    await expect(join()).rejects.toThrow('is stopped')
    await shell('tailscale up')
    await expire()
    await expect(join()).rejects.toThrow('has expired')
    await shell(`${up} --force-reauth --auth-key=${ownersKey}`)
    expect(await join()).toMatchObject({ kept: true })

    await shell(`${CUT_OFF}; systemctl restart tailscaled`)
    await expect(join()).rejects.toThrow('no answer from its control server')
    expect(await restore()).toEqual({ left: [], notes: [] })
    await shell('nft delete table inet cut; systemctl restart tailscaled')
    expect(await join()).toMatchObject({ kept: true })
    expect(await prefs()).toMatchObject({
      AdvertiseRoutes: before.AdvertiseRoutes,
      Config: { NodeID: before.Config.NodeID },
    })

    await shell(`${CUT_OFF}; systemctl restart tailscaled; sleep 2; timeout 10 tailscale logout`)
    await expect(join()).rejects.toThrow('has not confirmed it')
    await shell('nft delete table inet cut; systemctl restart tailscaled && sleep 5 && tailscale logout')
    expect(await join()).toMatchObject({ kept: false, tagged: true })
  },
  400_000,
)

testBuilt(
  `our own login is renewed, unless that would drop the owner’s settings${why}`,
  async () => {
    const { shell, prefs, join, restore, expire } = await startMachine(9)
    await shell(CUT_OFF)
    await expect(join()).rejects.toThrow(`control server ${server} does not answer`)
    await shell('nft delete table inet cut')
    const { address } = await join()
    await expire()
    expect(await join()).toMatchObject({ address, kept: false })

    await shell('tailscale set --advertise-routes=192.168.77.0/24')
    await expire()
    await expect(join()).rejects.toThrow('would drop settings')
    expect(await prefs()).toMatchObject({ AdvertiseRoutes: ['192.168.77.0/24'] })
    expect(await restore()).toMatchObject({ left: [] })
    await shell('systemctl start tailscaled')
    expect((await prefs()).Config?.NodeID).toBeFalsy()
  },
  400_000,
)

testBuilt(`a tailscaled without an interface is refused${why}`, async () => {
  const { shell, join } = await startMachine(10)
  await shell(
    "sed 's/--port=/--tun=userspace-networking &/' /usr/lib/systemd/system/tailscaled.service >/etc/systemd/system/tailscaled.service; systemctl daemon-reload",
  )
  await expect(join()).rejects.toThrow('userspace-networking')
})
