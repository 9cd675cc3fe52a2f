import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { stringify } from 'yaml'
import type { ChartTree } from '../../../bin/build/upstream/chart-tree.ts'
import type { Setting } from '../../../bin/build/upstream/release.ts'
import { writeStored } from '../../../local-cloud/src/simulated-rke2/artifacts/stored-zstd.ts'

/** What is in a small release. Its form is that of a real one: names, archives, the program's help, charts inside the runtime image. */
export interface Content {
  version: string
  settings: Record<string, Setting>
  /** Settings that the program has and its help does not show. */
  hidden: string[]
  charts: string[]
  ciliumChart: string
  ciliumKeys: ChartTree
  /** Values of Cilium's chart by their paths; the others are null. */
  ciliumValues: Map<string, unknown>
  /** Templates by chart. */
  templates: Record<string, string>
  images: Record<string, string[]>
  units: Record<string, string>
  /** Further files in the program archive. */
  files: string[]
}

const ARCH = 'amd64'
const PLAIN = ['--owner=0', '--group=0']

/** Writes the files of a release into `directory`. */
export function writeRelease(directory: string, content: Content): void {
  mkdirSync(directory, { recursive: true })
  const work = mkdtempSync(join(directory, 'work-'))
  const write = (path: string, text: string, mode = 0o644) => {
    mkdirSync(dirname(join(work, path)), { recursive: true })
    writeFileSync(join(work, path), text, { mode })
  }
  const tar = (file: string, folder: string, ...members: string[]) =>
    execFileSync('tar', ['-caf', join(directory, file), ...PLAIN, '-C', join(work, folder), ...members])

  write('program/bin/rke2', programOf(content), 0o755)
  for (const [name, text] of Object.entries(content.units)) write(`program/lib/systemd/system/${name}`, text)
  for (const file of content.files) write(`program/${file}`, '')
  tar(`rke2.linux-${ARCH}.tar.gz`, 'program', ...readdirSync(join(work, 'program')))

  for (const name of content.charts) write(`layer/charts/${name}.yaml`, helmChart(work, name, content))
  execFileSync('tar', ['-cf', join(work, 'layer.tar'), '-C', join(work, 'layer'), 'charts'])
  const runtime = { RepoTags: ['rancher/rke2-runtime:v1'], Config: 'config.json', Layers: ['layer.tar'] }
  write('manifest.json', JSON.stringify([runtime]))
  const images = execFileSync('tar', ['-cf', '-', '-C', work, 'manifest.json', 'layer.tar'])
  writeFileSync(join(directory, `rke2-images-core.linux-${ARCH}.tar.zst`), writeStored(images))
  writeFileSync(join(directory, `rke2-images-cilium.linux-${ARCH}.tar.zst`), '')
  for (const [name, list] of Object.entries(content.images))
    writeFileSync(join(directory, `rke2-images-${name}.linux-${ARCH}.txt`), `${list.join('\n')}\n`)
  rmSync(work, { recursive: true })
  const sums = readdirSync(directory).map((name) => `${sha256(join(directory, name))}  ${name}\n`)
  writeFileSync(join(directory, `sha256sum-${ARCH}.txt`), sums.join(''))
}

const sha256 = (file: string) => createHash('sha256').update(readFileSync(file)).digest('hex')

/** `rke2` as far as it explains itself, in the words of urfave/cli. */
function programOf({ version, settings, hidden }: Content): string {
  const helpOf = (role: string) =>
    Object.entries(settings)
      .filter(([name, { roles }]) => !hidden.includes(name) && (roles === 'both' || roles === role))
      .map(([name, { takes }]) => `   ${FORMS[takes](name)}`)
      .join('\n')
  return `#!/bin/sh
case "$*" in
  --version) echo 'rke2 version ${version} (0123abc)' ;;
  'server --help') echo 'OPTIONS:
${helpOf('server')}
   --help, -h  show help' ;;
  'agent --help') echo 'OPTIONS:
${helpOf('agent')}' ;;
  ${hidden.map((name) => `*' --${name}=true --help'`).join('|') || 'none'}) echo 'OPTIONS:' ;;
  *) echo 'Incorrect Usage: flag provided but not defined: -x'; exit 1 ;;
esac
`
}

const FORMS: Record<Setting['takes'], (name: string) => string> = {
  flag: (name) => `--${name}  (x) Does it (default: false) [$RKE2_X]`,
  number: (name) => `--${name} value  (x) How many (default: 5)`,
  duration: (name) => `--${name} value  (x) How long (default: 5m0s)`,
  text: (name) => `--${name} value, -t value  (x) What (default: "5")`,
  list: (name) =>
    `--${name} value [ --${name} value ]  (x) Items, one of none, traefik, ingress-nginx; the first value is the default`,
}

function helmChart(work: string, name: string, content: Content): string {
  const isCilium = name === 'rke2-cilium'
  const folder = join(work, 'packed', name)
  mkdirSync(join(folder, 'templates'), { recursive: true })
  const metadata = { apiVersion: 'v2', name, version: isCilium ? content.ciliumChart : '1.0.0' }
  writeFileSync(join(folder, 'Chart.yaml'), stringify(metadata))
  writeFileSync(join(folder, 'values.yaml'), isCilium ? stringify(defaultsOf(content)) : '')
  writeFileSync(join(folder, 'templates/all.yaml'), content.templates[name] ?? '')
  const packed = execFileSync('tar', ['-czf', '-', '-C', join(work, 'packed'), name])
  return stringify({
    kind: 'HelmChart',
    metadata: { name },
    spec: { chartContent: packed.toString('base64') },
  })
}

function defaultsOf({ ciliumKeys, ciliumValues }: Content): object {
  const values = valuesOf(ciliumKeys)
  for (const [path, value] of ciliumValues) {
    const keys = path.split('.')
    const last = keys.pop() ?? ''
    let group = values
    for (const key of keys) {
      group[key] ??= {}
      group = group[key] as Values
    }
    group[last] = value
  }
  return values
}

type Values = Record<string, unknown>

const valuesOf = (tree: ChartTree): Values =>
  Object.fromEntries(
    Object.entries(tree).map(([key, below]) => [key, Object.keys(below).length ? valuesOf(below) : null]),
  )
