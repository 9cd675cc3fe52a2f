import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

const BASELINE = 'c687163b'

export const title = `time and disk of the whole step with cloud: local and a real RKE2, beside ${BASELINE}`

/** As ratios to the baseline. */
const TARGETS = {
  default: { seconds: 0.65, second: 0.5, gigabytes: 0.6, lines: 25 },
  slim: { seconds: 0.6 },
  three: { seconds: 0.6, gigabytes: 0.35 },
}

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--images FILE` is loaded by each step. `--runs N`, default 1.
 * `--only default,slim,three` chooses clusters. `--log` prints the steps' logs.
 */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      rke2: { type: 'string' },
      images: { type: 'string', default: '' },
      runs: { type: 'string', default: '1' },
      only: { type: 'string', default: Object.keys(TARGETS).join() },
      log: { type: 'boolean', default: false },
      json: { type: 'boolean' },
    },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const clusters = values.only.split(',')
  if (!clusters.every((one) => one in TARGETS)) throw new Error(`--only takes ${Object.keys(TARGETS)}`)
  const { measureOneStep } = await loadTypeScript('bench/one-step.ts')
  const options = {
    releases: resolve(values.rke2),
    baseline: BASELINE,
    images: values.images,
    showsLog: values.log,
  }
  const figures = []
  for (const cluster of clusters) {
    const runs = []
    while (runs.length < Number(values.runs)) runs.push(await measureOneStep({ ...options, cluster }))
    figures.push(...figuresOf(cluster, runs))
  }
  return figures
}

function figuresOf(cluster, runs) {
  const targets = TARGETS[cluster]
  const figure = (name, unit, read, target) => ({
    name: `${cluster}: ${name}`,
    unit,
    values: runs.map(read),
    target,
  })
  const compare = (name, unit, key, which, target) => [
    figure(name, unit, (run) => run[which][key]),
    figure(name, 'times', (run) => run[which][key] / run.before[key], target),
  ]
  return [
    figure(`step of ${BASELINE}`, 's', ({ before }) => before.seconds),
    ...compare('step', 's', 'seconds', 'first', targets.seconds),
    ...(targets.second ? compare('second start', 's', 'seconds', 'second', targets.second) : []),
    figure(`disk of ${BASELINE}`, 'GB', ({ before }) => before.gigabytes),
    ...compare('disk', 'GB', 'gigabytes', 'first', targets.gigabytes),
    figure('log', 'lines', ({ first }) => first.lines, targets.lines),
  ]
}
