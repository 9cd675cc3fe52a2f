import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { median } from './print.mjs'

export const title =
  'the start and the recovery of a real RKE2 with cloud: local, beside another commit and an installation by hand'

/** The most that each may take of the time of 492a2bda, and that one server may take of RKE2's time by hand. */
const GOALS = { empty: 0.72, filled: 0.72, three: 0.75, six: 0.75, recover: 0.5, 'by-hand': 0.35 }

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--images FILE` is loaded by each step. `--runs N`, default 1.
 * `--only` chooses from `empty` and `filled` (one server and its cache), `three` (servers, and their recovery), `six` (the same by the six
 * actions) and `by-hand` (which needs `empty`). `--baseline COMMIT` runs that one in turn with this checkout. `--log` prints the steps' logs.
 */
export async function measure(args) {
  const { CASES, openBench } = await loadTypeScript('bench/one-step.ts')
  const all = [...Object.keys(CASES), 'by-hand']
  const { values } = parseArgs({
    args,
    options: {
      rke2: { type: 'string' },
      baseline: { type: 'string', default: '' },
      images: { type: 'string', default: '' },
      runs: { type: 'string', default: '1' },
      only: { type: 'string', default: all.join() },
      log: { type: 'boolean', default: false },
      json: { type: 'boolean' },
    },
  })
  if (!values.rke2) throw new Error('--rke2 DIR is required: a directory with <version>/ of a real RKE2')
  const chosen = values.only.split(',')
  if (!chosen.every((name) => all.includes(name))) throw new Error(`--only takes ${all}`)
  const { baseline, images, log: showsLog } = values
  const bench = await openBench({ releases: resolve(values.rke2), baseline, images, showsLog })
  try {
    const sides = baseline ? ['before', 'now'] : ['now']
    return figuresOf(await runInTurn(bench, chosen, sides, Number(values.runs)))
  } finally {
    bench.close()
  }
}

async function runInTurn(bench, chosen, sides, rounds) {
  const runs = []
  function record(name, side, run) {
    runs.push({ name, side, ...run })
    console.error(
      `${name}, ${side}: ${run.seconds.toFixed(1)} s, ${run.processorSeconds.toFixed(0)} processor s`,
    )
  }
  if (chosen.includes('filled'))
    for (const side of sides) record('restore-cache', side, await bench.fillCache(side))
  for (let round = 0; round < rounds; round++) {
    for (const name of chosen.filter((each) => each !== 'by-hand'))
      for (const side of sides) {
        const { recovery, ...start } = await bench.start(name, side)
        record(name, side, start)
        if (recovery) record('recover', side, recovery)
      }
    if (chosen.includes('by-hand')) record('by-hand', 'before', await bench.startByHand())
  }
  return runs
}

function figuresOf(runs) {
  const read = (name, side, field) =>
    runs.filter((run) => run.name === name && run.side === side && field in run).map((run) => run[field])
  const figures = [...Object.keys(GOALS), 'restore-cache'].flatMap((name) => {
    const before = read(name, 'before', 'seconds')
    const now = read(name === 'by-hand' ? 'empty' : name, 'now', 'seconds')
    const ratio = before.length && now.length ? [median(now) / median(before)] : []
    return [
      { name, unit: 's', values: read(name, 'now', 'seconds') },
      { name, unit: 'processor s', values: read(name, 'now', 'processorSeconds') },
      { name, unit: 'GB of disk', values: read(name, 'now', 'gigabytes') },
      { name: `${name}: baseline`, unit: 's', values: before },
      { name: `${name}: baseline`, unit: 'processor s', values: read(name, 'before', 'processorSeconds') },
      { name: `${name}: medians, to that`, unit: 'times', values: ratio, target: GOALS[name] },
    ]
  })
  return figures.filter(({ values }) => values.length)
}
