import type { ClusterSpec } from '../../settings/table/spec.ts'
import { eachNode, type MachineFacts } from './machine-facts.ts'

// Machines that are nodes already, and have changed since.

/** A node keeps its name and its address when the machine gets another hostname or default route. */
export function keepNodeIdentity(facts: MachineFacts, mesh: ClusterSpec['mesh']): MachineFacts {
  const { node } = facts
  if (!node?.hasAddress) return facts
  return { ...facts, hostname: node.name, address: mesh === 'none' ? node.address : facts.address }
}

/** In a tailnet, a node gets its address back when it logs in. */
export const changedAddress = eachNode(({ role, facts: { node, address } }, { spec }) => {
  if (!node || node.hasAddress || spec.mesh !== 'none') return false
  const move =
    role === 'agent'
      ? ', or set node-ip in /etc/rancher/rke2/config.yaml to the new address'
      : ', because etcd knows a server by its address'
  return `it has the data of the node ${node.name} at ${node.address}, but its address is now ${address || 'missing'}. Keep that data, which may be the only copy. Give the machine ${node.address} again, statically or by a DHCP reservation${move}. Then restart rke2-${role}. If its disk is a copy of another machine’s, use a disk that never ran RKE2`
})
