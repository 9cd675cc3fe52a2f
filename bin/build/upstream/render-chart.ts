import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, parseAllDocuments, stringify } from 'yaml'
import { at } from '../../../src/decisions/cilium/cilium-rules.ts'
import { isObject, type YamlObject } from '../../../src/decisions/values/yaml-object.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { gatedNames } from './gated-objects.ts'
import { run } from './run.ts'

/** A chart in RKE2's runtime image. */
export interface Chart {
  readonly name: string
  /** The packed chart. Absent for one that RKE2 only deletes. */
  readonly file?: string
}

/** Unpacks the charts, which are HelmChart objects in the runtime image, below `scratch`. */
export function readCharts(archive: string, scratch: string): Chart[] {
  const folder = join(scratch, 'runtime')
  mkdirSync(folder)
  const unpack = (...args: string[]) =>
    run('tar', ['--zstd', '--occurrence=1', '-xf', archive, '-C', folder, ...args])
  unpack('manifest.json')
  const images = JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8')) as {
    RepoTags?: string[]
    Layers: string[]
  }[]
  const runtime = images.find(({ RepoTags }) => RepoTags?.some((tag) => tag.includes('/rke2-runtime:')))
  if (!runtime) throw new UserError(`${archive} has no image rancher/rke2-runtime, which contains the charts`)
  unpack(...runtime.Layers)
  // tar recognizes by itself whether a layer is compressed. The programs beside the charts have hundreds of megabytes.
  for (const layer of runtime.Layers) run('tar', ['-xf', join(folder, layer), '-C', folder, '--exclude=bin'])
  return readdirSync(join(folder, 'charts'))
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => unpackChart(file.replace('.yaml', ''), join(folder, 'charts', file)))
}

function unpackChart(name: string, manifest: string): Chart {
  const content = at((parse(readFileSync(manifest, 'utf8')) ?? {}) as YamlObject, 'spec.chartContent')
  if (typeof content !== 'string') return { name }
  const file = `${manifest}.tgz`
  writeFileSync(file, Buffer.from(content, 'base64'))
  return { name, file }
}

/** What RKE2 adds to the values of its charts (rancher/rke2, pkg/bootstrap: setChartValues). */
const GLOBAL = {
  clusterCIDR: '10.42.0.0/16',
  clusterCIDRv4: '10.42.0.0/16',
  clusterDNS: '10.43.0.10',
  clusterDomain: 'cluster.local',
  serviceCIDR: '10.43.0.0/16',
  rke2DataDir: '/var/lib/rancher/rke2',
}

export interface RenderedChart {
  /** `DaemonSet/cilium` */
  readonly objects: readonly string[]
  /** As `gatedNames` lists them. */
  readonly gated: readonly string[]
  readonly images: readonly string[]
  /** Ports of machines, not of pods. */
  readonly ports: readonly number[]
}

/** Renders a chart as RKE2 does. @throws Error with Helm's message when it refuses the values */
export function renderChart(
  helm: string,
  { name, file }: Chart,
  version: string,
  values: YamlObject = {},
): RenderedChart {
  const own = `${file}.values.yaml`
  writeFileSync(own, stringify({ ...values, global: GLOBAL }, { version: '1.1' }))
  const text = run(helm, [
    ...['template', name, file ?? '', '--namespace', 'kube-system', '--values', own],
    ...['--include-crds', '--kube-version', version.replace(/\+.*$/, '')],
  ])
  const objects = parseAllDocuments(text).map((one) => one.toJS() as YamlObject | null)
  const containers = objects.flatMap((one) => containersIn(one))
  return {
    objects: objects.flatMap((one) => (one ? `${one['kind']}/${at(one, 'metadata.name')}` : [])),
    gated: objects.flatMap((one) => (one ? gatedNames(one) : [])),
    images: [...new Set(containers.flatMap(({ image }) => (typeof image === 'string' ? image : [])))],
    ports: [...new Set(containers.flatMap(hostPortsOf))],
  }
}

/** Every container, wherever a template of pods is. */
function containersIn(value: unknown): YamlObject[] {
  if (Array.isArray(value)) return value.flatMap(containersIn)
  if (!isObject(value)) return []
  const own = [value['containers'], value['initContainers']].flatMap((list) =>
    Array.isArray(list) ? list.filter(isObject) : [],
  )
  return [...own, ...Object.values(value).flatMap(containersIn)]
}

const hostPortsOf = ({ ports }: YamlObject): number[] =>
  Array.isArray(ports)
    ? ports.filter(isObject).flatMap(({ hostPort }) => (hostPort ? Number(hostPort) : []))
    : []
