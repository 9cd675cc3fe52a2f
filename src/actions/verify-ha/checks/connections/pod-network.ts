import { advice } from '../../../../runtime/advice.ts'
import type { ClusterProbe } from '../probes/cluster-script.ts'

export type PodNetwork = Pick<ClusterProbe['cilium'], 'wireguard' | 'routing' | 'tunnelPort'> & {
  ipsec?: boolean
}

/** What carries pod traffic between nodes. With WireGuard the tunnel is inside it (Cilium 1.17 to 1.20, bpf/lib/wireguard.h). */
export function carrierOf({ wireguard, ipsec, routing, tunnelPort }: PodNetwork): string {
  if (wireguard) return 'UDP 51871 (WireGuard)'
  const tunnel =
    routing === 'geneve' ? `UDP ${tunnelPort || 6081} (Geneve)` : `UDP ${tunnelPort || 8472} (VXLAN)`
  const carrier = routing === 'native' ? 'the routes to the pod ranges (native routing)' : tunnel
  return ipsec ? `ESP (IPsec) and ${carrier}` : carrier
}

/** Where packets between nodes may be filtered, after "in". */
export const firewalls = (): string =>
  advice({
    aws: 'their security groups, network ACLs and own firewalls (nft list ruleset)',
    own: 'their own firewalls (nft list ruleset), and any firewall between them',
    edge: 'the access rules of their tailnet, and their own firewalls (nft list ruleset)',
    local: 'their own firewalls (nft list ruleset)',
  })
