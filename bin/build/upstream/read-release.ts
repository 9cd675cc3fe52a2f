import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { YamlObject } from '../../../src/decisions/values/yaml-object.ts'
import { UserError } from '../../../src/runtime/errors.ts'
import { treeOf } from './chart-tree.ts'
import { choicesIn, optionsIn } from './help-text.ts'
import { neededCrds } from './needed-crds.ts'
import type { Release, Rendered, Setting } from './release.ts'
import { type Chart, type RenderedChart, readCharts, renderChart } from './render-chart.ts'
import { run } from './run.ts'

export interface ReadOptions {
  /** Contains the files of one release: the program archive, the core images, the lists of images, the checksum list. */
  readonly directory: string
  readonly arch: 'amd64' | 'arm64'
  /** Path of Helm 4. */
  readonly helm: string
  /** Settings of any release: RKE2's help does not show all that it has. */
  readonly known: Readonly<Record<string, Setting>>
  /** Our values for Cilium's chart, by what they are for. */
  readonly ciliumValues: Readonly<Record<string, YamlObject>>
  /** Whether a new cluster gets a chart. */
  readonly installs: (chart: string, version: string) => boolean
}

/** Reads what this code needs to know about a release. It runs the release's own `rke2 --help`. @throws UserError if a part is missing */
export function readRelease(options: ReadOptions): Release {
  const { directory, arch } = options
  const archives = [`rke2.linux-${arch}.tar.gz`, `rke2-images-core.linux-${arch}.tar.zst`] as const
  for (const file of [...archives, `sha256sum-${arch}.txt`])
    if (!existsSync(join(directory, file)))
      throw new UserError(`${directory} is no release of RKE2: it has no ${file}`, {
        hint: 'Copy the files of one release into it, from https://github.com/rancher/rke2/releases.',
      })
  const scratch = mkdtempSync(join(tmpdir(), 'rke2-release-'))
  try {
    run('tar', ['-xzf', join(directory, archives[0]), '-C', scratch])
    const program = readProgram(scratch, options.known)
    const charts = readCharts(join(directory, archives[1]), scratch)
    return {
      ...program,
      ...readRendered(charts, program.version, options),
      charts: charts.map(({ name }) => name),
      programFiles: run('tar', ['-tzf', join(directory, archives[0])])
        .split('\n')
        .map((path) => path.replace(/^\.\//, ''))
        .filter((path) => path && !path.endsWith('/')),
      images: readImages(directory, arch),
      files: readFileSync(join(directory, `sha256sum-${arch}.txt`), 'utf8')
        .split('\n')
        .flatMap((line) => line.split(/ [ *]/)[1] ?? []),
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

function readProgram(folder: string, known: ReadOptions['known']) {
  const rke2 = join(folder, 'bin/rke2')
  const version = /\bv\d+\.\d+\.\d+\S*\+rke2r\d+/.exec(run(rke2, ['--version']))?.[0]
  if (!version) throw new UserError('bin/rke2 --version does not name a release of RKE2')
  const servers = optionsIn(run(rke2, ['server', '--help']))
  const agents = optionsIn(run(rke2, ['agent', '--help']))
  const units = join(folder, 'lib/systemd/system')
  return {
    version,
    settings: settingsOf(
      [...servers, ...hiddenOptions(rke2, 'server', servers, known)],
      [...agents, ...hiddenOptions(rke2, 'agent', agents, known)],
    ),
    ingressControllers: choicesIn(servers.find(({ name }) => name === 'ingress-controller')?.usage),
    units: Object.fromEntries(
      readdirSync(units)
        .filter((name) => name.endsWith('.service'))
        .map((name) => [name, linesOf(readFileSync(join(units, name), 'utf8'))]),
    ),
  }
}

type Options = readonly { readonly name: string; readonly takes: Setting['takes'] }[]

function settingsOf(servers: Options, agents: Options): Record<string, Setting> {
  const settings: Record<string, Setting> = {}
  for (const { name, takes } of agents) settings[name] = { takes, roles: 'agent' }
  for (const { name, takes } of servers) settings[name] = { takes, roles: settings[name] ? 'both' : 'server' }
  return settings
}

/** Options that RKE2 has, but does not show in its help: of those that the code knows. */
const hiddenOptions = (
  rke2: string,
  role: 'server' | 'agent',
  shown: Options,
  known: ReadOptions['known'],
): Options =>
  Object.entries(known).flatMap(([name, { takes, roles }]) => {
    const isMissing = (roles === 'both' || roles === role) && !shown.some((one) => one.name === name)
    return isMissing && hasOption(rke2, role, name) ? { name, takes } : []
  })

/** Any other complaint than this one means that RKE2 has it. With --help it starts nothing. */
function hasOption(rke2: string, role: string, name: string): boolean {
  const asked = { encoding: 'utf8', timeout: 20_000 } as const
  const { stdout, stderr } = spawnSync(rke2, [role, `--${name}=true`, '--help'], asked)
  return !`${stdout}${stderr}`.includes('flag provided but not defined')
}

/** Renders the charts of a new cluster with their own values, and Cilium's with ours. */
function readRendered(charts: readonly Chart[], version: string, options: ReadOptions) {
  const cilium = charts.find(({ name }) => name === 'rke2-cilium')
  if (!cilium?.file) throw new UserError(`RKE2 ${version} has no chart rke2-cilium`)
  const read = (path: string) => run('tar', ['-xzOf', cilium.file ?? '', `rke2-cilium/${path}`])
  const metadata = parse(read('Chart.yaml')) as YamlObject
  const defaults = read('values.yaml')
  const done: RenderedChart[] = []
  const attempt = (chart: Chart, values?: YamlObject): Rendered => {
    try {
      const rendered = renderChart(options.helm, chart, version, values)
      done.push(rendered)
      return { objects: rendered.objects }
    } catch (error) {
      return { fault: helmFault(error as Error) }
    }
  }
  const rendered = Object.entries(options.ciliumValues).map(([name, values]) => [
    name,
    attempt(cilium, values),
  ])
  const unrendered = charts.flatMap((chart) => {
    if (!chart.file || !options.installs(chart.name, version)) return []
    const result = attempt(chart)
    return 'fault' in result ? [[chart.name, result.fault]] : []
  })
  return {
    cilium: {
      version: String(metadata['version']),
      keys: treeOf(defaults),
      crds: neededCrds(read('templates'), defaults),
      rendered: Object.fromEntries(rendered),
    },
    unrendered: Object.fromEntries(unrendered),
    gatedObjects: [...new Set(done.flatMap(({ gated }) => gated))],
    chartImages: [...new Set(done.flatMap(({ images }) => images.map(nameOfImage)))],
    ports: [...new Set(done.flatMap(({ ports }) => ports))],
  }
}

/** `Error: execution error at (rke2-cilium/templates/validate.yaml:7:5): what is wrong`, then advice about --debug. */
const helmFault = ({ message }: Error): string =>
  /Error: (?:execution error at \(.*?\): )?(.*)/.exec(message)?.[1] ?? message

/** Without comments and empty lines. */
export const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line && !line.startsWith('#'))

function readImages(directory: string, arch: string): Record<string, string[]> {
  const list = new RegExp(`^rke2-images-([\\w-]+)\\.linux-${arch}\\.txt$`)
  return Object.fromEntries(
    readdirSync(directory).flatMap((file) => {
      const archive = list.exec(file)?.[1]
      return archive ? [[archive, linesOf(readFileSync(join(directory, file), 'utf8')).map(nameOfImage)]] : []
    }),
  )
}

/** `docker.io/rancher/mirrored-pause:3.6` is `rancher/mirrored-pause`. */
export const nameOfImage = (image: string): string =>
  image
    .replace(/^(index\.)?docker\.io\//, '')
    .replace(/@.*$/, '')
    .replace(/:[^/:]*$/, '')
