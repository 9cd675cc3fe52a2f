import { isOlder } from '../values/compare-versions.ts'
import { numbersOf } from './rke2-releases.ts'

/** What RKE2 does after a chart has failed. Its default, `reinstall`, uninstalls the chart first: with Cilium, the network of all nodes. */
export type FailurePolicy = 'retry' | 'abort'

/** The first releases whose CRDs accept `retry` (rancher/rke2, charts/build-chart.sh at each tag). */
const RETRIES: Readonly<Record<number, string>> = {
  33: 'v1.33.13+rke2r2',
  34: 'v1.34.10+rke2r1',
  35: 'v1.35.7+rke2r1',
  36: 'v1.36.3+rke2r1',
}

function hasRetry(version: string): boolean {
  const { minor = 0 } = numbersOf(version)
  const first = RETRIES[minor]
  return first === undefined ? minor > 36 : !isOlder(version, first)
}

/** The policy for servers of these versions. Each server writes its own CRDs when it starts, so all of them must know the value. */
export const failurePolicy = (versions: readonly string[]): FailurePolicy =>
  versions.length && versions.every(hasRetry) ? 'retry' : 'abort'

/** The HelmCharts and HelmChartConfigs that this action writes, as kubectl names them. */
export const chartsWithPolicy = ({ storage }: { readonly storage: string }): string[] => [
  'helmchartconfigs.helm.cattle.io/rke2-cilium',
  ...(storage === 'ebs' ? ['helmcharts.helm.cattle.io/aws-ebs-csi-driver'] : []),
]
