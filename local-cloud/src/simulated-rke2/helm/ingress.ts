/** RKE2's ingress controllers (rancher/rke2, pkg/cli/types.go: IngressItems). */
export type IngressController = 'traefik' | 'ingress-nginx'

export const INGRESS_IMAGE = /\/(hardened-traefik|nginx-ingress-controller):/

const TRAEFIK_SINCE = 36

export function defaultIngressController(release: string): IngressController {
  const minor = Number(/^v1\.(\d+)/.exec(release)?.[1])
  return minor < TRAEFIK_SINCE ? 'ingress-nginx' : 'traefik'
}
