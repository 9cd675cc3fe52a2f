import { contentsOf } from '../../host/releases/known-releases.ts'

/** What the CRDs of HelmChart and HelmChartConfig fill in (k3s-io/helm-controller, pkg/crds). */
export const DEFAULT_POLICY = 'reinstall'

/** The failure policies that the CRDs of this release accept. */
export const policiesOf = (release: string): string[] => [
  'abort',
  DEFAULT_POLICY,
  ...(contentsOf(release).hasRetry ? ['retry'] : []),
]

interface WithPolicy {
  readonly failurePolicy?: string | undefined
}

/** A HelmChartConfig replaces the policy of its chart, also with the default that its CRD has filled in. */
export const effectivePolicy = (chart: WithPolicy, config: WithPolicy | undefined): string =>
  (config ?? chart).failurePolicy ?? DEFAULT_POLICY

export type HelmAction = 'install' | 'upgrade' | 'reinstall' | 'abort'

/** What a job does with a release whose last revision has this status (k3s-io/klipper-helm, entry). */
export function helmAction(status: string | undefined, policy: string): HelmAction {
  if (status === undefined) return 'install'
  if (['deployed', 'pending-upgrade', 'superseded'].includes(status) || policy === 'retry') return 'upgrade'
  return policy === 'reinstall' ? 'reinstall' : 'abort'
}

const kubernetesOf = (release: string) => release.replace(/\+.*/, '')

/**
 * The `chartContent` of a bundled chart. RKE2 stamps each with its own version of Kubernetes as the least one (rancher/rke2, charts/build-chart.sh).
 * Here it has only that stamp: the templates are beside the program.
 */
export const stampedContent = (release: string): string => btoa(`kubeVersion: >= ${kubernetesOf(release)}\n`)

/** Helm's refusal of a chart with this `chartContent` on an API server of this release; undefined if they fit. */
export function kubeVersionFault(content: string, release: string): string | undefined {
  const least = /^kubeVersion: >= (\S+)/.exec(Buffer.from(content, 'base64').toString())?.[1]
  return least && kubernetesOf(release).localeCompare(least, 'en', { numeric: true }) < 0
    ? `chart requires kubeVersion: >= ${least} which is incompatible with Kubernetes ${release}`
    : undefined
}
