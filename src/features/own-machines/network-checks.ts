import { contains, prefixLength } from '../../decisions/values/cidr.ts'
import { compact } from '../../runtime/compact.ts'
import { duplicates, eachMachine, eachNode, machineName, type Site, type SiteCheck } from './machine-facts.ts'
import { neededPorts } from './needed-ports.ts'

export const noAddress = eachMachine(
  ({ facts }) =>
    !facts.address &&
    'it has no IPv4 address in the network of the nodes: give it a default route, or set machine-network',
)

/** In a tailnet, machines may be in different places, where others have the same private address. */
export const sameAddress: SiteCheck = ({ machines, spec }) =>
  spec.mesh === 'none'
    ? duplicates(
        machines,
        'address',
        'Set machine-network to a network in which they differ, or give one of them another address',
      )
    : []

export const portsInUse = eachMachine(({ role, facts }, site) =>
  facts.taken.map(({ protocol, port, holder }) => {
    const needed = neededPorts(role, site).find((entry) => entry.protocol === protocol && entry.port === port)
    const remedy = compact(['Free the port', needed?.alternative]).join(', or ')
    return `${holder || 'another program'} uses ${protocol} port ${port}, which ${needed?.user ?? 'the cluster'} needs. ${remedy}`
  }),
)

/** The bridges of Docker and Podman, behind which there are only containers. */
const CONTAINER_BRIDGE = /^(docker|podman|cni-podman|br-[0-9a-f]{12}$)/

/** Docker chooses its networks without asking the site, and the machine then looks for their addresses among its containers. */
export const hiddenMachines = eachMachine(({ facts: { networks } }, { machines, spec }) => {
  if (spec.mesh !== 'none') return []
  const closest = (address: string) =>
    networks
      .filter(({ cidr }) => contains(cidr, `${address}/32`))
      .toSorted((a, b) => prefixLength(b.cidr) - prefixLength(a.cidr))[0]
  return networks
    .filter(({ kind, device }) => kind === 'interface' && CONTAINER_BRIDGE.test(device))
    .map((bridge) => {
      const hidden = machines.filter(
        ({ facts }) => facts.address && facts.address !== bridge.address && closest(facts.address) === bridge,
      )
      return (
        hidden.length &&
        `it can’t reach ${hidden.map(machineName).join(', ')}, because its container network ${bridge.device} has the range ${bridge.cidr}. Give that network another range`
      )
    })
})

export const ciliumNamesInUse = eachNode(({ facts: { ciliumDevices, ciliumTables } }) => [
  ciliumDevices.length &&
    `it has the interfaces ${ciliumDevices.join(', ')} of another Cilium. If that cluster is gone, restart the machine`,
  ciliumTables.length &&
    `Cilium would overwrite the routes in table ${ciliumTables.join(' and ')}. Move them to another table`,
])

/** A rule for one source leaves the kubelet's probes alone, as they come from an address of Cilium's. */
const divertedPods = (isForAll: boolean) =>
  eachNode(
    ({ facts: { diversion } }, { spec }) =>
      diversion &&
      diversion.includes('from all') === isForAll &&
      `the routing rule "${diversion}" takes packets for pods away from Cilium’s routes. Add a lasting rule before it: ip rule add pref ${Math.max(1, Number.parseInt(diversion, 10) - 1)} to ${spec.clusterCidr} lookup main`,
  )

export const ruleDivertsPods = divertedPods(true)
export const ruleMayDivertPods = divertedPods(false)

const OPEN_BALANCER =
  'firewall-cmd --permanent --add-port=6443/tcp --add-port=9345/tcp --add-protocol=vrrp && firewall-cmd --reload'

/** What firewalld seems to block. Rules outside of its default zone may allow it, so this is no fault. */
export function closedFirewalls({ machines }: Site): string[] {
  const namesOf = (ofPair: boolean) =>
    machines
      .filter(({ role, facts }) => facts.firewalled && (role === 'balancer') === ofPair)
      .map(machineName)
      .join(', ')
  const [nodes, pair] = [namesOf(false), namesOf(true)]
  return compact([
    nodes &&
      `firewalld is on, and blocks other nodes and pods: ${nodes}. RKE2 recommends turning it off: systemctl disable --now firewalld`,
    pair && `firewalld blocks the load balancer: ${pair}. Run this on those machines: ${OPEN_BALANCER}`,
  ])
}

/**
 * Cilium leaves bridges out when it detects a node's interfaces (cilium/cilium, pkg/datapath/linux/devices_controller.go). It may find
 * another interface, and a later step may bring `cilium-values`, so this is no fault.
 */
export function addressOnBridge({ machines, spec: { mesh, ciliumValues } }: Site): string[] {
  const bridged = machines.filter(({ role, facts }) => role !== 'balancer' && facts.bridge)
  if (!bridged.length || mesh !== 'none' || ciliumValues['devices']) return []
  const names = bridged.map(machineName).join(', ')
  const devices = [...new Set(bridged.map(({ facts }) => facts.bridge))].join(', ')
  return [
    `${names}: the node’s address is on a bridge, which Cilium doesn’t detect, so its agent will probably exit with "unable to determine direct routing device". List the interfaces of all nodes in cilium-values, such as devices: [${devices}]`,
  ]
}
