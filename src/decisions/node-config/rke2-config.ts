import type { ClusterSpec } from '../../settings/table/spec.ts'
import type { AgentGroup } from '../../settings/values/agent-groups.ts'
import { chartConfigsIn } from '../../settings/values/manifests.ts'
import { policySettings } from '../../settings/values/server-policies.ts'
import { withTimeouts } from '../rke2/network-timeouts.ts'
import { CHART_SINCE } from '../rke2/rke2-charts.ts'
import { numbersOf } from '../rke2/rke2-releases.ts'
import { mergeSettings, type Rke2Settings, settingsOf } from '../rke2/rke2-settings.ts'
import { writeYaml } from '../values/write-yaml.ts'

const RESPONDER = 'rke2-security-responder'

/** The settings that the configuration of servers depends on. */
export type ServerSettings = Pick<
  ClusterSpec,
  | 'clusterCidr'
  | 'serviceCidr'
  | 'tlsSan'
  | 'serverTaints'
  | 'serverLabels'
  | 'auditPolicy'
  | 'podSecurity'
  | 'rke2Config'
  | 'rke2ServerConfig'
  | 'manifests'
  | 'network'
  | 'rke2Version'
>

/**
 * `/etc/rancher/rke2/config.yaml` for servers, the same on all of them. Each node adds its own `node-name`, `node-ip`, `token` and, to
 * join, `server`.
 * @param settings with the exact version of the machines
 * @param names the names of the load balancer, and of servers in a tailnet: the certificate of every server must include them
 */
export function serverConfig(
  settings: ServerSettings,
  ...names: readonly (string | undefined)[]
): Rke2Settings {
  const own = {
    'tls-san': [...names.filter((name) => name !== undefined), ...settings.tlsSan],
    cni: 'cilium',
    // Cilium replaces it, and both together would conflict.
    'disable-kube-proxy': true,
    'cluster-cidr': settings.clusterCidr,
    'service-cidr': settings.serviceCidr,
    ...optionalList('node-taint', settings.serverTaints),
    ...optionalList('node-label', settings.serverLabels),
    ...policySettings(settings),
  }
  const merged = mergeSettings(own, settings.rke2Config, settings.rke2ServerConfig)
  return withTimeouts(withoutSecurityResponder(merged, settings), settings.network)
}

/**
 * Turns off the chart with which RKE2 reports each cluster to its makers: nobody asked for that, and clusters that live for hours would
 * distort their count. An empty `disable` or a HelmChartConfig for the chart keeps it.
 */
function withoutSecurityResponder(
  config: Rke2Settings,
  { manifests, rke2Version = '' }: Pick<ServerSettings, 'manifests' | 'rke2Version'>,
): Rke2Settings {
  const { minor = 0 } = numbersOf(rke2Version)
  if (minor < (CHART_SINCE[RESPONDER] ?? 0)) return config
  const disabled = config['disable'] === undefined ? undefined : [config['disable']].flat().map(String)
  if (disabled?.length === 0 || chartConfigsIn(manifests).includes(RESPONDER)) return config
  return { ...config, disable: [...new Set([...(disabled ?? []), RESPONDER])] }
}

/** RKE2’s configuration of an agent, which only has some of the settings. */
export function agentConfig(
  group: Pick<AgentGroup, 'labels' | 'taints'>,
  settings: Pick<ClusterSpec, 'rke2Config' | 'rke2AgentConfig'>,
): Rke2Settings {
  const own = {
    ...optionalList('node-taint', group.taints),
    ...optionalList('node-label', group.labels),
  }
  return mergeSettings(own, settingsOf('agent', settings.rke2Config), settings.rke2AgentConfig)
}

/** As YAML. An empty configuration is empty text, not `{}`, since the node adds lines before and after it. */
export const configText = (config: Rke2Settings): string =>
  Object.keys(config).length ? writeYaml(config, { lineWidth: 0 }) : ''

const optionalList = (key: string, items: readonly string[]): Rke2Settings =>
  items.length ? { [key]: items } : {}
