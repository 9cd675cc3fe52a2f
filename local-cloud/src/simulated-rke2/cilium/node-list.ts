import { gatewayOf, healthAddressOf } from '../kubelet/sandbox.ts'
import type { PeerNode } from './datapath.ts'

/** `cilium-dbg node list -o json`: the known nodes (api/v1/models/node_element.go, pkg/node/types). */
export const nodeElements = (self: string, nodes: readonly PeerNode[]): object[] =>
  nodes.map(({ name, ip, podCidr }) => ({
    'health-endpoint-address': { ipv4: { enabled: true, ip: healthAddressOf(podCidr) }, ipv6: {} },
    name,
    'primary-address': { ipv4: { 'alloc-range': podCidr, enabled: true, ip }, ipv6: {} },
    'secondary-addresses': [{ ip: gatewayOf(podCidr) }],
    source: name === self ? 'local' : 'custom-resource',
  }))

/** The same as a table. Like Cilium, prints nothing for a cluster of one node. */
export function nodeTable(nodes: readonly PeerNode[]): string {
  if (nodes.length < 2) return ''
  const rows = nodes.map(({ name, ip, podCidr }) => [name, ip, podCidr]).toSorted()
  const table = [['Name', 'IPv4 Address', 'Endpoint CIDR'], ...rows]
  const widths = [0, 1].map((column) => Math.max(...table.map((row) => row[column]?.length ?? 0)) + 3)
  return table.map((row) => `${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join('')}\n`).join('')
}
