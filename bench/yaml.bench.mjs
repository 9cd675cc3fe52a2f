import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../bin/set-up.mjs'

// Options: the path of another `dist/cli/index.js` to measure.

export const title = 'processor time of the command line for YAML past each limit, and just below it'

const RUNS = 3

const times = (count, part) => Array.from({ length: count }, (_, at) => part(at)).join('')
const keys = (count) => times(count, (at) => `k${at}: v\n`)
const bomb = `a0: &a0 [x]\n${times(30, (at) => `a${at + 1}: &a${at + 1} [${`*a${at},`.repeat(9)}]\n`)}`

/** A name, the text, and the input that gets it. */
const PAST = [
  ['100,000 keys', times(100_000, (at) => `k${at}:\n`)],
  ['100,000 keys on one line', `{${times(100_000, (at) => `k${at},`)}}`],
  ['100,000 keys in cilium-values', `{${times(100_000, (at) => `k${at},`)}}`, 'cilium-values'],
  ['an alias of itself', 'tags: &a [*a]'],
  ['aliases for 9^30 values', bomb],
  ['those in manifests', bomb, 'manifests'],
  ['aliases for 500 MB', `a: &a ${'x'.repeat(500_000)}\nb: [${'*a,'.repeat(1000)}]`],
  ['200,000 nested lists', '['.repeat(200_000)],
  ['those without brackets', '- '.repeat(200_000)],
  ['a million empty lines', '\n'.repeat(1e6)],
  ['a file of 100 MB', '#'.repeat(1e8)],
  ['a Cilium value of 900 kB', `podAnnotations: { a: ${'x'.repeat(900_000)} }`, 'cilium-values'],
]

const BELOW = [
  ['a small file', 'servers: 3'],
  ...[1250, 4999].map((count) => [`${count} unknown keys`, keys(count)]),
  ...[250, 1000].map((count) => [`${count} aliases`, `tls-san: [&a a${', *a'.repeat(count)}]`]),
  ...[5000, 20_000].map((count) => [`${count} lines of comments`, `# ${'x'.repeat(48)}\n`.repeat(count)]),
  ...[250, 1000].map((size) => [`a value of ${size} kB`, `image: "${'x'.repeat(size * 1000)}"`]),
  ['45,000 syntax errors', `[${','.repeat(45_000)}]`],
  ['100 levels', `tags: ${'['.repeat(99)}a${']'.repeat(99)}`],
]

/** User and system time of `plan`. An invalid `--ttl` ends it once all inputs are read, so it calls nothing. */
function seconds(program, input, file) {
  const command = [process.execPath, program, 'plan', 'shop', '--ttl', 'x', `--${input}`, file]
  const { stdout } = spawnSync(
    'bash',
    ['-c', 'TIMEFORMAT="%U %S"; { time "$@" &>/dev/null; } 2>&1', '-', ...command],
    {
      encoding: 'utf8',
      env: { PATH: process.env.PATH, AWS_EC2_METADATA_DISABLED: 'true' },
    },
  )
  return stdout.split(' ').reduce((sum, part) => sum + Number(part), 0)
}

export function measure(args) {
  const program = args.find((one) => !one.startsWith('--')) ?? join(root, 'dist/cli/index.js')
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-yaml-'))
  const file = join(directory, 'given.yaml')
  const figure = ([name, text, input = 'config']) => {
    writeFileSync(file, text)
    return { name, unit: 's', values: Array.from({ length: RUNS }, () => seconds(program, input, file)) }
  }
  try {
    return [...PAST, ...BELOW].map(figure)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
