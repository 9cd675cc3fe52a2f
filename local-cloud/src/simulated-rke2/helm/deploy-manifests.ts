import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { parseAllDocuments, stringify } from 'yaml'
import * as z from 'zod'
import { contentsOf } from '../../host/releases/known-releases.ts'
import { type ApiClient, isStatus, type KubernetesObject } from '../kubernetes/api-client.ts'
import { apply } from '../kubernetes/resources.ts'
import { log } from '../log.ts'
import { paths } from '../paths.ts'
import { sleep } from '../timing.ts'
import { isBootstrapChart } from './charts.ts'
import { ciliumTag } from './images.ts'
import { DEFAULT_POLICY, stampedContent } from './job-rules.ts'

const manifest = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string(), namespace: z.string().optional() }),
})

/**
 * Writes the HelmChart of each bundled chart into server/manifests, as RKE2 does at every start. The charts of the release are also beside its
 * programs.
 */
export function writeBundledCharts(names: readonly string[], release: string): void {
  const bundled = join(dirname(realpathSync(paths.bin)), 'charts')
  mkdirSync(bundled, { recursive: true })
  for (const name of names)
    for (const directory of [bundled, paths.manifests])
      writeFileSync(join(directory, `${name}.yaml`), stringify(bundledChart(name, release)), { mode: 0o600 })
}

function bundledChart(name: string, release: string): KubernetesObject {
  const isCilium = name === 'rke2-cilium'
  // The chart of Cilium 1.20.4 is 1.20.400.
  const file = isCilium ? `${name}-${contentsOf(release).cilium}00.tgz` : `${name}.tgz`
  return {
    apiVersion: 'helm.cattle.io/v1',
    kind: 'HelmChart',
    metadata: {
      name,
      namespace: 'kube-system',
      annotations: { 'helm.cattle.io/chart-url': `https://rke2-charts.rancher.io/assets/${name}/${file}` },
    },
    spec: {
      bootstrap: isBootstrapChart(name),
      chartContent: stampedContent(release),
      // Also the default, as this server does not remember what another release has applied.
      failurePolicy: contentsOf(release).hasRetry ? 'retry' : DEFAULT_POLICY,
      targetNamespace: 'kube-system',
      // A real chart has it in itself.
      ...(isCilium ? { valuesContent: stringify({ image: { tag: ciliumTag(release) } }) } : {}),
    },
  }
}

/**
 * Applies the files in server/manifests at the start and whenever they change. Each server does this with its own files, and deletes those
 * of `disabled` components.
 */
export async function deployManifests(
  api: ApiClient,
  disabled: ReadonlySet<string>,
  pollMs: number,
  signal: AbortSignal,
): Promise<void> {
  const applied = new Map<string, string>()
  while (!signal.aborted) {
    await deployOnce(api, paths.manifests, disabled, applied)
    await sleep(pollMs)
  }
}

/** One round over the files in a directory. `applied` has the texts of those that are done. A failed one is tried again in the next round. */
export async function deployOnce(
  api: ApiClient,
  directory: string,
  disabled: ReadonlySet<string>,
  applied: Map<string, string>,
): Promise<void> {
  const failed: string[] = []
  const names = existsSync(directory) ? readdirSync(directory).sort() : []
  for (const name of names.filter((one) => isManifest(one) && !names.includes(`${one}.skip`))) {
    const file = join(directory, name)
    if (disabled.has(name.replace(/\.\w+$/, ''))) {
      rmSync(file)
      continue
    }
    const text = await readFile(file, 'utf8').catch(() => undefined)
    // The file may have been removed while an earlier one was applied.
    if (text === undefined || applied.get(file) === text) continue
    const error = await deploy(api, file, text)
    if (error === undefined) applied.set(file, text)
    else failed.push(`failed to process ${file}: ${error}`)
  }
  if (failed.length) log.error(`Failed to process config: ${failed.join('\n')}`)
}

const isManifest = (name: string) => /^[^.].*\.(ya?ml|json)$/i.test(name)

/** @returns what is wrong, or undefined if it was applied */
async function deploy(api: ApiClient, file: string, text: string): Promise<string | undefined> {
  try {
    const name = basename(file).split('.')[0] ?? ''
    checkAddon(name)
    for (const object of readObjects(text)) await applyInNamespace(api, object)
    await apply(api, {
      apiVersion: 'k3s.cattle.io/v1',
      kind: 'Addon',
      metadata: { name, namespace: 'kube-system' },
      spec: { source: file, checksum: createHash('sha256').update(text).digest('hex') },
    })
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

/** RKE2 keeps track of each file by an object with this name. @throws Error when it is invalid */
function checkAddon(name: string): void {
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name))
    throw new Error(
      `Addon.k3s.cattle.io "${name}" is invalid: metadata.name: Invalid value: "${name}": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character`,
    )
}

/** Objects without a namespace go to `default`, if their kind has namespaces. */
async function applyInNamespace(api: ApiClient, object: KubernetesObject): Promise<void> {
  try {
    await apply(api, object)
  } catch (error) {
    // Upstream's API server answers 405, the light engine 400.
    if (object.metadata.namespace || !(isStatus(error, 405) || isStatus(error, 400))) throw error
    await apply(api, { ...object, metadata: { ...object.metadata, namespace: 'default' } })
  }
}

/** Parses the objects in a YAML file. @throws Error when one is invalid */
export function readObjects(text: string): KubernetesObject[] {
  return parseAllDocuments(text).flatMap((document) => {
    const fault = 'errors' in document ? document.errors[0] : undefined
    if (fault) throw new Error(fault.message)
    const value: unknown = 'toJS' in document ? document.toJS() : undefined
    if (value === null || value === undefined) return []
    return [manifest.parse(value) as KubernetesObject]
  })
}
