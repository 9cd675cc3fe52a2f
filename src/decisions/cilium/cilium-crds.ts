import type { YamlObject } from '../values/yaml-object.ts'
import { chartMinors } from './cilium-chart.ts'
import { CHART_CRDS } from './cilium-chart-crds.ts'
import { at } from './cilium-rules.ts'
import { isMet } from './value-conditions.ts'

/**
 * Only Cilium's source (cilium/cilium) shows how it behaves without CRDs. `CILIUM_CRDS` matches that source up to this minor. `npm run upstream`
 * reports a newer minor, and API groups that Cilium's roles allow but `READ_GROUPS` lacks.
 */
export const SOURCE_MINOR = 20
export const READ_GROUPS = ['gateway.networking.k8s.io', 'multicluster.x-k8s.io', 'policy.networking.k8s.io']

/**
 * In the form of `CHART_CRDS`. The operator exits at once without the CRDs of the Multi-Cluster Services API, which it creates itself since 1.19
 * (pkg/clustermesh/mcsapi/cell.go). Agents wait for the CRDs of ClusterNetworkPolicy, and never become ready.
 */
const CILIUM_CRDS = `
17,18 multicluster.x-k8s.io cluster.id clustermesh.enableMCSAPISupport
19,20 multicluster.x-k8s.io cluster.id !clustermesh.mcsapi.installCRDs clustermesh.enableMCSAPISupport
19,20 multicluster.x-k8s.io cluster.id !clustermesh.mcsapi.installCRDs clustermesh.mcsapi.enabled
20 policy.networking.k8s.io k8sClusterNetworkPolicy.enabled
`

const OWNERS: Readonly<Record<string, string>> = {
  'cert-manager.io': 'cert-manager',
  'gateway.networking.k8s.io': 'the Gateway API',
  'monitoring.coreos.com': 'the Prometheus operator',
  'multicluster.x-k8s.io': 'the Multi-Cluster Services API',
  'policy.networking.k8s.io': 'the Network Policy API',
}

/** Lines of `CHART_CRDS` that one minor of Cilium has, without the minors. */
export const crdsOfMinor = (text: string, minor: number): string[] =>
  text
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [minors = '', ...rest] = line.split(' ')
      return minors.split(',').includes(`${minor}`) ? rest.join(' ') : []
    })

/**
 * Values with which Cilium can't be installed, or does not start, in a cluster without further CRDs:
 * `prometheus.serviceMonitor.enabled needs the CRDs of the Prometheus operator`
 * @param values the user's values merged with ours
 */
export function missingCrds(values: YamlObject, version: string): string[] {
  const [, minor] = chartMinors(version)
  const missing = crdsOfMinor(`${CHART_CRDS}${CILIUM_CRDS}`, minor).flatMap((line) => {
    const [group = '', ...conditions] = line.split(' ')
    if (!conditions.every((one) => isMet(one, values))) return []
    const decisive = conditions.filter((one) => !/^!|\?$/.test(one)).at(-1) ?? ''
    return `${decisive.replace(/=.*/, '')} needs the CRDs of ${OWNERS[group] ?? group}`
  })
  return [...new Set(missing)]
}

/** The operator looks for the CRDs of the Gateway API once, when it starts (operator/pkg/gateway-api/cell.go). */
export const waitsForGatewayApi = (values: YamlObject): boolean => at(values, 'gatewayAPI.enabled') === true
