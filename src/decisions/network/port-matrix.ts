/** Where a connection comes from: any node of the cluster, or its NLB. */
type PortPeer = 'nodes' | 'balancer'

export interface IngressRule {
  readonly protocol: 'tcp' | 'udp' | 'icmp'
  /** First and last port; for ICMP the type and code. */
  readonly ports: readonly [number, number]
  readonly from: PortPeer
  readonly why: string
  /** On which nodes the port must be reachable, if something listens there. Absent for ports on which nothing of RKE2 and Cilium listens by TCP. */
  readonly needed?: Needed
}

/** Every node needs some ports on servers; others are only used between nodes of a kind. */
type Needed = 'on servers' | 'between servers' | 'between all'

const tcp = (port: number, from: PortPeer, why: string, needed?: Needed): IngressRule => ({
  protocol: 'tcp',
  ports: [port, port],
  from,
  why,
  ...(needed ? { needed } : {}),
})
const udp = (port: number, from: PortPeer, why: string): IngressRule => ({
  protocol: 'udp',
  ports: [port, port],
  from,
  why,
})

/** The ports of the NLB: the Kubernetes API, and RKE2's supervisor, where nodes register. */
export const BALANCED_PORTS = [6443, 9345] as const

/** Whether the NLB forwards this port to the servers. The others are exposed for applications. */
export const isBalanced = ({ port }: { readonly port: number }): boolean =>
  BALANCED_PORTS.some((one) => one === port)

/**
 * The ports that nodes need to reach on each other, according to the requirements of RKE2 and Cilium. Servers and agents share a
 * security group, since agents also listen on 9345 with the embedded registry. 4245 is the port of a pod and needs no rule; 2381 only
 * listens on loopback. The ports of Geneve, Hubble and WireGuard are always open: install-cilium can enable these later, and has no
 * permission to change a security group.
 */
export const INGRESS_RULES: readonly IngressRule[] = [
  tcp(6443, 'nodes', 'Kubernetes API', 'on servers'),
  tcp(6443, 'balancer', 'Kubernetes API and health checks'),
  tcp(9345, 'nodes', 'RKE2 supervisor', 'on servers'),
  tcp(9345, 'balancer', 'RKE2 supervisor'),
  {
    protocol: 'tcp',
    ports: [2379, 2380],
    from: 'nodes',
    why: 'etcd clients and peers',
    needed: 'between servers',
  },
  tcp(10250, 'nodes', 'kubelet', 'between all'),
  { protocol: 'tcp', ports: [30000, 32767], from: 'nodes', why: 'NodePort services' },
  tcp(4240, 'nodes', 'Cilium health'),
  { protocol: 'icmp', ports: [8, 0], from: 'nodes', why: 'Cilium health (echo request)' },
  udp(8472, 'nodes', 'pod network (VXLAN)'),
  udp(6081, 'nodes', 'pod network (Geneve)'),
  udp(51871, 'nodes', 'pod encryption (WireGuard)'),
  tcp(4244, 'nodes', 'Hubble', 'between all'),
  tcp(4250, 'nodes', 'Cilium mutual authentication', 'between all'),
  {
    protocol: 'tcp',
    ports: [9962, 9965],
    from: 'nodes',
    why: 'metrics of Cilium',
    needed: 'between all',
  },
]

const portsNeeded = (needed: Needed): number[] =>
  INGRESS_RULES.filter((rule) => rule.needed === needed).flatMap(({ ports: [first, last] }) =>
    Array.from({ length: last - first + 1 }, (_, at) => first + at),
  )

/** The TCP ports that nodes need on each other, except Cilium's 4240. */
export const NEEDED_PORTS: Readonly<Record<Needed, readonly number[]>> = {
  'on servers': portsNeeded('on servers'),
  'between servers': portsNeeded('between servers'),
  'between all': portsNeeded('between all'),
}

/** What one of these ports is for. */
export const purposeOf = (port: number): string =>
  INGRESS_RULES.find(({ needed, ports: [first, last] }) => needed && port >= first && port <= last)?.why ?? ''
