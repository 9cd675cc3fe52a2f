import type { ClusterSpec } from '../../settings/table/spec.ts'
import { objectsIn } from '../../settings/values/manifests.ts'
import { at } from '../cilium/cilium-rules.ts'
import { isOpenBetweenNodes } from '../network/ports-between-nodes.ts'
import { mergeSettings } from '../rke2/rke2-settings.ts'
import { isObject } from '../values/yaml-object.ts'

interface PortListener {
  readonly port: number
  readonly why: string
}

// Charts that run node-exporter in the host’s network.
const EXPORTERS = /(^|\/)(kube-prometheus-stack|prometheus|prometheus-node-exporter)$/

/** What the settings make listen in the host’s network, where other nodes can’t reach it: one line each, with the remedy. */
export function closedPorts(
  spec: Pick<ClusterSpec, 'rke2Config' | 'rke2ServerConfig' | 'manifests' | 'portsBetweenNodes'>,
): string[] {
  return [
    ...settingListeners(mergeSettings(spec.rke2Config, spec.rke2ServerConfig)),
    ...manifestListeners(spec),
  ]
    .filter(({ port }) => !isOpenBetweenNodes(port, spec.portsBetweenNodes))
    .map(
      ({ port, why }) =>
        `${why} listens on port ${port} of the nodes, which other nodes can’t reach: add ${port} to ports-between-nodes`,
    )
}

// The metrics ports of these components, which listen only on loopback by default.
const CONTROL_PLANE = { 'kube-controller-manager-arg': 10_257, 'kube-scheduler-arg': 10_259 }

function settingListeners(servers: ReturnType<typeof mergeSettings>): PortListener[] {
  return [
    ...(String(servers['etcd-expose-metrics']) === 'true'
      ? [{ port: 2381, why: '"etcd-expose-metrics"' }]
      : []),
    ...Object.entries(CONTROL_PLANE).flatMap(([key, port]) =>
      [servers[key] ?? []].flat().some((one) => String(one).replace(/^--/, '') === 'bind-address=0.0.0.0')
        ? [{ port, why: `"${key}" with bind-address=0.0.0.0` }]
        : [],
    ),
  ]
}

function manifestListeners({ manifests }: Pick<ClusterSpec, 'manifests'>): PortListener[] {
  return objectsIn(manifests).flatMap((object) => {
    const name = String(at(object, 'metadata.name'))
    if (object['kind'] === 'HelmChart' && EXPORTERS.test(String(at(object, 'spec.chart'))))
      return [{ port: 9100, why: `node-exporter of ${name} in manifests` }]
    if (at(object, 'spec.template.spec.hostNetwork') !== true) return []
    const containers = at(object, 'spec.template.spec.containers')
    return (Array.isArray(containers) ? containers : [])
      .filter(isObject)
      .flatMap(({ ports }) => (Array.isArray(ports) ? ports : []))
      .filter(isObject)
      .filter(({ protocol = 'TCP', containerPort }) => protocol === 'TCP' && Number(containerPort) > 0)
      .map(({ containerPort }) => ({ port: Number(containerPort), why: `${name} in manifests` }))
  })
}
