import { contentsOf } from '../../host/releases/known-releases.ts'
import { defaultIngressController } from './ingress.ts'

export const ciliumTag = (release: string): string => `v${contentsOf(release).cilium}`

const ciliumImages = (release: string): string[] =>
  ['cilium', 'operator-generic', 'hubble-relay', 'hubble-ui', 'hubble-ui-backend'].map(
    (name) => `rancher/mirrored-cilium-${name}:${ciliumTag(release)}`,
  )

/** Images in the charts. */
export const coreImages = {
  coredns: 'rancher/hardened-coredns:v1.14.7-build20260819',
  metricsServer: 'rancher/hardened-k8s-metrics-server:v0.9.0-build20260819',
  klipperHelm: 'rancher/klipper-helm:v0.13.3-build20260820',
} as const

const ingressImages = {
  traefik: 'rancher/hardened-traefik:v3.7.11-build20260819',
  'ingress-nginx': 'rancher/nginx-ingress-controller:v1.14.5-hardened2',
} as const

export const etcdImage = (release: string): string =>
  `rancher/hardened-etcd:v${contentsOf(release).etcd}-k3s1-build20260819`

/** The images in each archive of a release (rancher/rke2, scripts/build-images). */
export const imageLists = (release: string): Readonly<Record<'core' | 'cilium', readonly string[]>> => ({
  core: [
    ...Object.values(coreImages),
    ingressImages[defaultIngressController(release)],
    etcdImage(release),
    'rancher/mirrored-pause:3.6',
  ].map((image) => `docker.io/${image}`),
  cilium: ciliumImages(release).map((image) => `docker.io/${image}`),
})
