import { CHART_SINCE } from './rke2-charts.ts'
import { numbersOf } from './rke2-releases.ts'
import type { Rke2Settings } from './rke2-settings.ts'

// rancher/rke2, pkg/cli/types.go: IngressItems.
const TRAEFIK_SINCE = 36

// rancher/rke2#11156: later minors run ingress-nginx only beside Traefik, as a last chance to migrate.
const NGINX_ALONE_UNTIL = 36

const CHARTS = ['rke2-ingress-nginx', 'rke2-traefik']

/** The ingress controllers of a new cluster. The first one is the default. @param version at least the minor, such as v1.35 */
export function ingressControllers(serverSettings: Rke2Settings, version: string): string[] {
  const chosen = [serverSettings['ingress-controller'] ?? []].flat().map(String)
  const { minor = TRAEFIK_SINCE } = numbersOf(version)
  return chosen.length ? chosen : [minor < TRAEFIK_SINCE ? 'ingress-nginx' : 'traefik']
}

/** Whether an existing cluster keeps the controller that it has, whatever the default of this release is (rancher/rke2, pkg/bootstrap/bootstrap.go). */
export const keepsIngress = (serverSettings: Rke2Settings, version: string): boolean =>
  ![serverSettings['ingress-controller'] ?? []].flat().length &&
  (numbersOf(version).minor ?? 0) >= TRAEFIK_SINCE

const GATEWAY_CHART = 'rke2-gateway-api-crd'

/** Whether a new cluster gets the CRDs of the Gateway API. Before they had a chart of their own, they came with Traefik's CRDs. */
export function installsGatewayApi(serverSettings: Rke2Settings, version: string): boolean {
  const disabled = [serverSettings['disable'] ?? []].flat()
  if ((numbersOf(version).minor ?? 0) >= (CHART_SINCE[GATEWAY_CHART] ?? 0))
    return !disabled.includes(GATEWAY_CHART)
  return (
    ingressControllers(serverSettings, version).includes('traefik') && !disabled.includes('rke2-traefik-crd')
  )
}

/** Whether this release refuses ingress-nginx as the only controller. */
export const dropsNginx = (version: string): boolean => (numbersOf(version).minor ?? 0) > NGINX_ALONE_UNTIL

/** Whether nodes run ingress-nginx, and the archive core no longer has its images (rancher/rke2, scripts/build-images). */
export const needsNginxArchive = (serverSettings: Rke2Settings, version: string): boolean =>
  (numbersOf(version).minor ?? 0) >= TRAEFIK_SINCE &&
  ingressControllers(serverSettings, version).includes('ingress-nginx')

/** Settings for ingress controllers that this version of RKE2 refuses, or ignores while it installs another one. */
export function ingressFaults(serverSettings: Rke2Settings, version = ''): string[] {
  const { minor } = numbersOf(version)
  if (minor === undefined) return []
  const chosen = ingressControllers(serverSettings, version)
  if (dropsNginx(version) && chosen.join() === 'ingress-nginx')
    return [
      `"ingress-controller" is ingress-nginx, which RKE2 ${version} supports only alongside Traefik: use traefik, or [traefik, ingress-nginx]`,
    ]
  // Whoever has chosen a controller may disable the other one too.
  if ([serverSettings['ingress-controller'] ?? []].flat().length) return []
  const installed = chosen.map((name) => `rke2-${name}`)
  const disabled = [serverSettings['disable'] ?? []].flat().map(String)
  const left = installed.filter((chart) => CHARTS.includes(chart) && !disabled.includes(chart))
  return CHARTS.filter((chart) => !installed.includes(chart) && disabled.includes(chart) && left.length).map(
    (chart) =>
      `"disable" has ${chart}, but RKE2 ${version} installs ${left.join(' and ')}: set ingress-controller: none, or ingress-controller: ${chosen.join()} to keep it`,
  )
}
