import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { runCommand } from '../kubelet/command.ts'
import { gatewayOf } from '../kubelet/sandbox.ts'
import { WIREGUARD_PORT } from './wireguard.ts'

export interface PeerNode {
  name: string
  ip: string
  podCidr: string
}

const LINK = 'cilium_vxlan'
const VXLAN_ID = 42
const VXLAN_PORT = 8472
/** Bytes that VXLAN adds to a packet. */
const OVERHEAD = 50

/** The MAC address of a node's tunnel, derived from its pod gateway, so that other nodes can compute it. */
function tunnelMac(podCidr: string): string {
  const bytes = gatewayOf(podCidr)
    .split('.')
    .map((byte) => Number(byte).toString(16).padStart(2, '0'))
  return ['0a', '58', ...bytes].join(':')
}

/**
 * Creates this node's VXLAN interface and the gateway of its pods. Idempotent.
 * @param encrypted nothing is encrypted, but VXLAN then uses the port of Cilium's WireGuard
 * @param mtu of the network between the nodes
 */
export async function createTunnel(self: PeerNode, encrypted: boolean, mtu: number): Promise<void> {
  await setSysctl('ipv4/ip_forward', '1')
  await setSysctl('ipv4/conf/all/rp_filter', '0')
  // Default for new interfaces. The kernel uses the larger of this and the value for all interfaces.
  await setSysctl('ipv4/conf/default/rp_filter', '0')
  const port = encrypted ? WIREGUARD_PORT : VXLAN_PORT
  const options = `type vxlan id ${VXLAN_ID} dstport ${port} local ${self.ip} nolearning`
  const before = await runCommand('ip', ['-details', 'link', 'show', LINK]).catch(() => '')
  if (before && !before.includes(`dstport ${port} `)) await runCommand('ip', ['link', 'delete', LINK])
  if (!before.includes(`dstport ${port} `))
    await runCommand('ip', ['link', 'add', LINK, ...options.split(' ')])
  await runCommand(
    'ip',
    ['-batch', '-'],
    [
      `link set ${LINK} address ${tunnelMac(self.podCidr)} mtu ${mtu - OVERHEAD} up`,
      `addr replace ${gatewayOf(self.podCidr)}/32 dev ${LINK}`,
      '',
    ].join('\n'),
  )
}

// In a container /proc/sys is read-only, and the chart mounts the node's own there.
const SYSCTLS = ['/host/proc/sys/net', '/proc/sys/net']

/** @param name its path below /proc/sys/net */
export async function setSysctl(name: string, value: string): Promise<void> {
  const directory = SYSCTLS.find((each) => existsSync(each))
  if (!directory) throw new Error(`neither ${SYSCTLS.join(' nor ')} exists`)
  await writeFile(`${directory}/${name}`, value)
}

/** Adds the route to another node's pods: route, neighbour entry and tunnel endpoint. */
export async function addPeer({ ip, podCidr }: PeerNode): Promise<void> {
  const gateway = gatewayOf(podCidr)
  const mac = tunnelMac(podCidr)
  await runCommand(
    'ip',
    ['-batch', '-'],
    [
      `route replace ${podCidr} via ${gateway} dev ${LINK} onlink`,
      `neigh replace ${gateway} lladdr ${mac} dev ${LINK} nud permanent`,
      '',
    ].join('\n'),
  )
  await runCommand('bridge', ['fdb', 'replace', mac, 'dev', LINK, 'dst', ip])
}

export async function removePeer({ podCidr }: PeerNode): Promise<void> {
  const gateway = gatewayOf(podCidr)
  await runCommand('ip', ['route', 'delete', podCidr, 'dev', LINK]).catch(() => undefined)
  await runCommand('ip', ['neigh', 'delete', gateway, 'dev', LINK]).catch(() => undefined)
  await runCommand('bridge', ['fdb', 'delete', tunnelMac(podCidr), 'dev', LINK]).catch(() => undefined)
}
