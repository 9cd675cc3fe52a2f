import { at } from '../../decisions/cilium/cilium-rules.ts'
import { ciliumValues } from '../../decisions/cilium/cilium-values.ts'
import { chartValues } from '../../decisions/node-config/chart-values.ts'
import type { MachineRole } from '../../decisions/state/nodes.ts'
import { blocksPods } from '../../decisions/values/labels.ts'
import { compact } from '../../runtime/compact.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { agentGroups } from '../../settings/values/agent-groups.ts'
import { INGRESS_PORTS } from '../../settings/values/exposed-ports.ts'
import { chartConfigsIn } from '../../settings/values/manifests.ts'
import type { Site } from './machine-facts.ts'

type Cluster = Pick<Site, 'spec' | 'rke2Version'>

export interface NeededPort {
  readonly protocol: 'TCP' | 'UDP'
  /** The address that its user binds. `::` is every address of both families. */
  readonly host: string
  readonly port: number
  readonly user: string
  /** How a setting avoids this port. */
  readonly alternative?: string
}

const LOOPBACK = '127.0.0.1'

const tcp = (user: string, host: string, ports: readonly number[], alternative = ''): NeededPort[] =>
  ports.map((port) => ({ protocol: 'TCP', host, port, user, alternative }))

const RKE2_PORTS = {
  server: [
    ...tcp('RKE2', '::', [6443, 9345, 10250]),
    ...tcp('RKE2', '0.0.0.0', [2379, 2380]),
    ...tcp('RKE2', LOOPBACK, [2381, 2382, 6444, 10010, 10248, 10257, 10258, 10259]),
  ],
  agent: [...tcp('RKE2', '::', [10250]), ...tcp('RKE2', LOOPBACK, [6443, 6444, 10010, 10248])],
}

/** The ports that the cluster will use on a machine. */
export function neededPorts(role: MachineRole, cluster: Cluster): NeededPort[] {
  if (role === 'balancer') return tcp('the load balancer', '0.0.0.0', [6443, 9345])
  return [...RKE2_PORTS[role], ...ciliumPorts(cluster.spec), ...ingressPorts(role, cluster)]
}

/** The ports that new settings add on a machine with RKE2. @param formers the settings that it may have so far */
export function addedPorts(
  role: MachineRole,
  cluster: Cluster,
  formers: readonly ClusterSpec[],
): NeededPort[] {
  const used = formers.flatMap((spec) => neededPorts(role, { ...cluster, spec }))
  return neededPorts(role, cluster).filter(
    ({ protocol, port }) => !used.some((one) => one.protocol === protocol && one.port === port),
  )
}

/** The defaults are those of Cilium's chart. Any node may run the operator. */
function ciliumPorts(spec: ClusterSpec): NeededPort[] {
  const values = ciliumValues(spec)
  const movable = (host: string, key: string, port: number) =>
    tcp('Cilium', host, [Number(at(values, key) ?? port)], `set ${key} in cilium-values`)
  const udp = (port: number, alternative: string): NeededPort => ({
    protocol: 'UDP',
    host: '::',
    port,
    user: 'Cilium',
    alternative,
  })
  const tunnelPort = Number(values['tunnelPort']) || (values['tunnelProtocol'] === 'geneve' ? 6081 : 8472)
  return compact([
    values['routingMode'] !== 'native' &&
      udp(tunnelPort, `set tunnelPort: ${tunnelPort === 8472 ? 6081 : 8472} in cilium-values`),
    at(values, 'encryption.enabled') === true &&
      at(values, 'encryption.type') === 'wireguard' &&
      udp(51871, 'turn wireguard off'),
    ...(values['healthChecking'] === false ? [] : tcp('Cilium', '0.0.0.0', [4240])),
    // The agent's and the operator's probes, and their debuggers.
    ...tcp('Cilium', LOOPBACK, [9234, 9879, 9890, 9891]),
    ...(at(values, 'hubble.enabled') === true ? tcp('Hubble', '::', [4244], 'turn hubble off') : []),
    ...(at(values, 'prometheus.enabled') === true ? movable('::', 'prometheus.port', 9962) : []),
    ...(at(values, 'operator.prometheus.enabled') === false
      ? []
      : movable('::', 'operator.prometheus.port', 9963)),
  ])
}

/** Nothing binds a hostPort: Cilium redirects its packets, so the owner's web server would lose its clients without an error. */
function ingressPorts(role: 'server' | 'agent', { spec, rke2Version }: Cluster) {
  const charts = Object.keys(chartValues({ ...spec.rke2Config, ...spec.rke2ServerConfig }, rke2Version))
  // The user's own values may move the ports.
  const configured = chartConfigsIn(spec.manifests)
  const hasDefaultIngress = charts.some(
    (chart) => /ingress|traefik/.test(chart) && !configured.includes(chart),
  )
  const taints = role === 'server' ? [spec.serverTaints] : agentGroups(spec).map((group) => group.taints)
  if (!hasDefaultIngress || taints.every(blocksPods)) return []
  return tcp('the ingress controller', '::', INGRESS_PORTS, 'set ingress-controller: none in rke2-config')
}
