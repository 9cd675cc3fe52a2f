import type { TextFiles } from '../../runtime/text-files.ts'
import { ingressControllers } from '../rke2/ingress-controllers.ts'
import { CHART_SINCE } from '../rke2/rke2-charts.ts'
import { numbersOf } from '../rke2/rke2-releases.ts'
import type { Rke2Settings } from '../rke2/rke2-settings.ts'
import { chartConfigsIn } from './manifests.ts'

/** Each HelmChartConfig in `manifests` whose chart a cluster of this version would not have: RKE2 ignores it. */
export function chartConfigFaults(servers: Rke2Settings, manifests: TextFiles, version = ''): string[] {
  const { minor } = numbersOf(version)
  if (minor === undefined) return []
  return chartConfigsIn(manifests).flatMap((chart) => {
    const reason = whyNotInstalled(chart, servers, { version, minor })
    return reason ? `manifests have a HelmChartConfig for ${chart}, ${reason}, or remove it` : []
  })
}

interface Release {
  readonly version: string
  readonly minor: number
}

function whyNotInstalled(
  chart: string,
  servers: Rke2Settings,
  { version, minor }: Release,
): string | undefined {
  const has = (key: string, item: string) => [servers[key] ?? []].flat().map(String).includes(item)
  const since = CHART_SINCE[chart] ?? 0
  if (minor < since) return `which RKE2 ${version} does not have yet. Choose v1.${since}`
  if (has('disable', chart)) return 'which "disable" turns off. Enable the chart'
  if (/^rke2-multus/.test(chart) && !has('cni', 'multus'))
    return 'which RKE2 does not install. Set cni: [multus, cilium]'
  const [, controller] = /^rke2-(ingress-nginx|traefik)(?:-crd)?$/.exec(chart) ?? []
  if (!controller || ingressControllers(servers, version).includes(controller)) return undefined
  const choice = controller === 'ingress-nginx' && minor > 36 ? '[traefik, ingress-nginx]' : controller
  return `which RKE2 ${version} does not install. Set ingress-controller: ${choice}`
}
