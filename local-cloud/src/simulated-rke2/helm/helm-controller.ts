import { createHash } from 'node:crypto'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { attempt } from '../kubernetes/attempt.ts'
import type { Leadership } from '../kubernetes/leader-election.ts'
import {
  apply,
  collectionPath,
  createIfMissing,
  type ObjectList,
  objectCollection,
} from '../kubernetes/resources.ts'
import { poll, stretch } from '../timing.ts'
import { coreImages } from './images.ts'
import { effectivePolicy } from './job-rules.ts'

const CHARTS = collectionPath('helm.cattle.io/v1', 'HelmChart', 'kube-system')
const CONFIGS = collectionPath('helm.cattle.io/v1', 'HelmChartConfig', 'kube-system')
const JOBS = collectionPath('batch/v1', 'Job', 'kube-system')
const HASH = 'helmcharts.helm.cattle.io/configHash'
const POLL_MS = 1_000

/** Runs on the leader of `rke2`: creates a job helm-install-<chart> for each HelmChart, and again whenever its content, values or failure policy change. */
export async function installCharts(
  api: ApiClient,
  leadership: Leadership,
  signal: AbortSignal,
): Promise<void> {
  const step = async () => {
    if (leadership.held) await attempt(() => installPending(api))
  }
  await poll(step, stretch(POLL_MS), signal)
}

async function installPending(api: ApiClient): Promise<void> {
  const [charts, configs, jobs] = await Promise.all(
    [CHARTS, CONFIGS, JOBS].map(async (path) => (await api.request<ObjectList>('GET', path)).items),
  )
  const named = (list: readonly KubernetesObject[] | undefined, name: string) =>
    list?.find(({ metadata }) => metadata.name === name)
  for (const chart of charts ?? []) {
    const { name } = chart.metadata
    await reconcile(api, chart, named(configs, name), named(jobs, `helm-install-${name}`))
  }
}

async function reconcile(
  api: ApiClient,
  chart: KubernetesObject,
  config: KubernetesObject | undefined,
  job: KubernetesObject | undefined,
): Promise<void> {
  const { name } = chart.metadata
  const documents = {
    'values-01_HelmChart.yaml': specOf(chart).valuesContent ?? '',
    'values-10_HelmChartConfig.yaml': specOf(config).valuesContent ?? '',
  }
  const { chartContent = '' } = specOf(chart)
  // k3s-io/helm-controller, shouldManage.
  if (!chartContent && !specOf(chart).chart) return
  const policy = effectivePolicy(specOf(chart), config && specOf(config))
  const inputs = JSON.stringify([documents, chartContent, policy])
  const hash = `SHA256=${createHash('sha256').update(inputs).digest('hex').toUpperCase()}`
  if (job?.metadata.annotations?.[HASH] === hash || job?.metadata.deletionTimestamp) return
  await apply(api, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `chart-values-${name}`, namespace: 'kube-system' },
    type: 'helmcharts.helm.cattle.io/values',
    data: Object.fromEntries(
      Object.entries(documents).map(([key, text]) => [key, Buffer.from(text).toString('base64')]),
    ),
  })
  await apply(api, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `chart-content-${name}`, namespace: 'kube-system' },
    data: { [`${name}.tgz.base64`]: chartContent },
  })
  if (job) {
    await api.request('DELETE', `${JOBS}/helm-install-${name}?propagationPolicy=Background`)
    return
  }
  for (const object of installAccount(name)) await createIfMissing(api, objectCollection(object), object)
  await api.request('POST', JOBS, installJob(chart, hash, policy))
  await api.request('PATCH', `${CHARTS}/${name}/status`, { status: { jobName: `helm-install-${name}` } })
}

/** A chart can contain any object, so RKE2 gives the job's service account cluster-admin rights. */
function installAccount(chart: string): KubernetesObject[] {
  const name = `helm-${chart}`
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace: 'kube-system' } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: `helm-kube-system-${chart}` },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name, namespace: 'kube-system' }],
    },
  ]
}

interface ChartSpec {
  bootstrap?: boolean
  chart?: string
  chartContent?: string
  failurePolicy?: string
  valuesContent?: string
}

const specOf = (object: KubernetesObject | undefined): ChartSpec => object?.['spec'] ?? {}

/** Jobs of bootstrap charts run on any server that is not cordoned, use its network, and tolerate the taints of a new one (k3s-io/helm-controller, chart.go). */
function installJob(chart: KubernetesObject, hash: string, policy: string): KubernetesObject {
  const { name } = chart.metadata
  const { bootstrap = false } = specOf(chart)
  const labels = { 'helmcharts.helm.cattle.io/chart': name }
  const exists = (key: string, effect: string) => ({ key, operator: 'Exists', effect })
  const tolerations = [
    exists('node.kubernetes.io/not-ready', 'NoSchedule'),
    exists('node.kubernetes.io/network-unavailable', 'NoSchedule'),
    exists('node.cloudprovider.kubernetes.io/uninitialized', 'NoSchedule'),
    { key: 'CriticalAddonsOnly', operator: 'Exists' },
    exists('node-role.kubernetes.io/etcd', 'NoExecute'),
    exists('node-role.kubernetes.io/control-plane', 'NoSchedule'),
  ]
  const { uid } = chart.metadata
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `helm-install-${name}`,
      namespace: 'kube-system',
      labels,
      annotations: { [HASH]: hash },
      ownerReferences: [{ apiVersion: 'helm.cattle.io/v1', kind: 'HelmChart', name, uid, controller: true }],
    },
    spec: {
      backoffLimit: 1000,
      template: {
        metadata: { labels },
        spec: {
          restartPolicy: 'OnFailure',
          serviceAccountName: `helm-${name}`,
          ...(bootstrap ? { hostNetwork: true, tolerations } : {}),
          nodeSelector: {
            'kubernetes.io/os': 'linux',
            ...(bootstrap ? { 'node-role.kubernetes.io/control-plane': 'true' } : {}),
          },
          containers: [
            {
              name: 'helm',
              image: coreImages.klipperHelm,
              args: ['install'],
              env: [
                { name: 'NAME', value: name },
                { name: 'CHART', value: name },
                { name: 'TARGET_NAMESPACE', value: 'kube-system' },
                { name: 'BOOTSTRAP', value: String(bootstrap) },
                { name: 'FAILURE_POLICY', value: policy },
              ],
            },
          ],
        },
      },
    },
  }
}
