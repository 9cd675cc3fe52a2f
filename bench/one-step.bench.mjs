import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'time and disk of the whole step with cloud: local and a real RKE2, beside an installation by hand'

const CLUSTERS = ['default', 'three']

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--images FILE` is loaded by each step. `--runs N`, default 1.
 * `--only default,three` chooses clusters. `--baseline COMMIT` runs that one too. `--log` prints the steps' logs.
 */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      rke2: { type: 'string' },
      baseline: { type: 'string', default: '' },
      images: { type: 'string', default: '' },
      runs: { type: 'string', default: '1' },
      only: { type: 'string', default: CLUSTERS.join() },
      log: { type: 'boolean', default: false },
      json: { type: 'boolean' },
    },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const clusters = values.only.split(',')
  if (!clusters.every((one) => CLUSTERS.includes(one))) throw new Error(`--only takes ${CLUSTERS}`)
  const { measureOneStep } = await loadTypeScript('bench/one-step.ts')
  const options = {
    releases: resolve(values.rke2),
    baseline: values.baseline,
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
  const figure = (name, unit, read) => ({ name: `${cluster}: ${name}`, unit, values: runs.map(read) })
  const byHand = [
    figure('by hand', 's', (run) => run.byHand),
    figure('step, to that', 'times', (run) => run.now.seconds / run.byHand),
  ]
  const baseline = () => [
    figure('step of the baseline', 's', ({ before }) => before.seconds),
    figure('step, to that', 'times', ({ now, before }) => now.seconds / before.seconds),
    figure('disk of the baseline', 'GB', ({ before }) => before.gigabytes),
  ]
  return [
    figure('step', 's', ({ now }) => now.seconds),
    ...(cluster === 'default' ? byHand : []),
    ...(runs[0].before ? baseline() : []),
    figure('disk', 'GB', ({ now }) => now.gigabytes),
    figure('log', 'lines', ({ now }) => now.lines),
  ]
}
