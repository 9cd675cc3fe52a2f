import { join } from 'node:path'
import * as z from 'zod'
import type { PodCredentials } from '../kubelet/pod-credentials.ts'
import type { ContainerContext, Runner } from '../kubelet/runner.ts'
import { type ApiClient, createApiClient } from '../kubernetes/api-client.ts'
import { collectionPath, find } from '../kubernetes/resources.ts'
import { paths } from '../paths.ts'
import { chartDirectory } from './charts.ts'
import { readObjects } from './deploy-manifests.ts'
import { DEFAULT_POLICY, type HelmAction, helmAction, kubeVersionFault } from './job-rules.ts'
import { applyRelease, deleteRecord, listRecords, removeRelease, setStatus } from './release-records.ts'
import { type ChartRelease, installChart, isToken, templateChart, uninstallChart } from './run-helm.ts'

const withData = z.looseObject({ data: z.record(z.string(), z.string()).default({}) })
const versionInfo = z.object({ gitVersion: z.string() })
const nodeInfo = z.object({ status: z.object({ nodeInfo: z.object({ kubeletVersion: z.string() }) }) })

/** The API server of this server. On an agent, RKE2's load balancer leads to any. */
const API = 'https://127.0.0.1:6443'
const HELM = join(paths.localCloud, 'helm')

interface Job {
  readonly context: ContainerContext
  readonly name: string
  readonly api: ApiClient
  readonly credentials: PodCredentials
}

/** The pod of helm-install-<chart>: installs the chart with its values, using the real Helm. Errors are in its log. */
export const runHelmInstall: Runner = (context) => ({ exited: install(context) })

const variable = ({ container }: ContainerContext, name: string) =>
  container.env.find((entry) => entry.name === name)?.value

async function install(context: ContainerContext): Promise<number> {
  const { write } = context
  const name = variable(context, 'NAME') ?? ''
  let action: HelmAction = 'install'
  write(
    `+ helm_v3 upgrade --install ${name} --namespace kube-system --values /config/values-01_HelmChart.yaml`,
  )
  try {
    const chart = chartDirectory(name)
    if (!chart) throw new Error(`the local cloud has no chart "${name}"`)
    const credentials = await context.credentials()
    const job = { context, name, credentials, api: createApiClient({ server: API, ...credentials }) }
    action = await prepareRelease(job)
    if (action === 'abort') return 1
    await checkKubeVersion(job)
    for (const line of (await deploy(job, chart)).trimEnd().split('\n')) write(line)
    return 0
  } catch (error) {
    for (const line of formatHelmError(error as Error, action).split('\n')) write(line)
    return 1
  }
}

/** Deals with what an earlier job has left, according to the failure policy. */
async function prepareRelease({ context, name, api, credentials }: Job): Promise<HelmAction> {
  const policy = variable(context, 'FAILURE_POLICY') ?? DEFAULT_POLICY
  const last = (await listRecords(api, name)).at(-1)?.metadata
  const action = helmAction(last?.labels.status, policy)
  if (last?.labels.status.startsWith('pending-')) {
    context.write(`Previous helm job was interrupted, updating status from ${last.labels.status} to failed`)
    await setStatus(api, last.name, 'failed')
    // The real Helm reads the status from the Secret's content, where it stays pending.
    if (action === 'upgrade' && isToken(credentials)) await deleteRecord(api, last.name)
  }
  if (action === 'abort')
    context.write(
      `Release status is 'failed' and failure policy is '${policy}'; waiting for operator intervention`,
    )
  if (action === 'reinstall') {
    await (isToken(credentials) ? uninstallChart(HELM, name, API, credentials) : removeRelease(api, name))
    context.write(`release "${name}" uninstalled`)
  }
  return action
}

/** @throws Error when the API server is older than the chart allows. Helm then creates no revision. */
async function checkKubeVersion(job: Job): Promise<void> {
  const found = await find(
    job.api,
    `${collectionPath('v1', 'ConfigMap', 'kube-system')}/chart-content-${job.name}`,
  )
  const content = withData.parse(found ?? {}).data[`${job.name}.tgz.base64`] ?? ''
  const release = await releaseOfApi(job)
  const fault = release && kubeVersionFault(content, release)
  if (fault) throw new Error(fault)
}

/** Upstream's API server is the same program in every release. So it counts as its server's RKE2, which only a bootstrap job knows. */
async function releaseOfApi({ context, api, credentials }: Job): Promise<string | undefined> {
  if (!isToken(credentials)) return versionInfo.parse(await api.request('GET', '/version')).gitVersion
  if (variable(context, 'BOOTSTRAP') !== 'true') return undefined
  return nodeInfo.parse(await api.request('GET', `/api/v1/nodes/${context.node.nodeName}`)).status.nodeInfo
    .kubeletVersion
}

/** Helm installs the chart on the upstream API server. The light engine lacks APIs that it needs, so there Helm only renders the chart. */
async function deploy({ name, api, credentials }: Job, chart: string): Promise<string> {
  const found = await find(api, `${collectionPath('v1', 'Secret', 'kube-system')}/chart-values-${name}`)
  const { data } = withData.parse(found ?? {})
  const keys = Object.keys(data).sort((a, b) => a.localeCompare(b))
  const values = keys.map((key) => Buffer.from(data[key] ?? '', 'base64').toString('utf8'))
  const release: ChartRelease = { name, chart, values }
  if (isToken(credentials)) return installChart(HELM, release, API, credentials)
  const revision = await applyRelease(api, name, readObjects(await templateChart(HELM, release)))
  return `NAME: ${name}\nNAMESPACE: kube-system\nSTATUS: deployed\nREVISION: ${revision}`
}

/** Removes the command line from Helm's error, and adds the prefix of RKE2's job image. */
function formatHelmError({ message }: Error, action: HelmAction): string {
  const output = message.replace(/^.*?(?=Error: )/s, '')
  const what = action === 'upgrade' ? 'UPGRADE' : 'INSTALLATION'
  return /FAILED/.test(output) ? output : `Error: ${what} FAILED: ${output.replace(/^Error: /, '')}`
}
