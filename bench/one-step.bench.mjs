import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { median } from './print.mjs'

export const title =
  'the start and the recovery of a real RKE2 with cloud: local, beside another commit and an installation by hand'

/** The cases by hand: their number of servers, and the case to compare them with. */
const BY_HAND = { 'by-hand': { servers: 1, of: 'empty' }, 'by-hand-three': { servers: 3, of: 'three' } }

/**
 * `--rke2 DIR` with a directory for each release, of which the oldest is used. `--images FILE` is loaded by each step. `--runs N`, default 1.
 * `--only` chooses from `empty` and `filled` (one server and its cache), `three` (servers), `recover` (from the loss of two), `check` (the six
 * actions as pr-status-check.yml runs them), `check-filled` (the same with a cache), `by-hand` and `by-hand-three`.
 * `--baseline COMMIT` runs that one in turn with this checkout. `--log` prints the steps' logs.
 */
export async function measure(args) {
  const { CASES, openBench } = await loadTypeScript('bench/one-step.ts')
  const all = Object.keys({ ...CASES, ...BY_HAND })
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
  if (chosen.some((name) => name.endsWith('filled')))
    for (const side of sides) record('restore-cache', side, await bench.fillCache(side))
  for (let round = 0; round < rounds; round++)
    for (const name of chosen)
      if (name in BY_HAND) record(name, 'now', await bench.startByHand(BY_HAND[name].servers))
      else for (const side of sides) record(name, side, await bench.start(name, side))
  return runs
}

function figuresOf(runs) {
  const read = (name, side, field) =>
    runs.filter((run) => run.name === name && run.side === side && field in run).map((run) => run[field])
  const ratio = (some, others) => (some.length && others.length ? [median(some) / median(others)] : [])
  const figures = [...new Set(runs.map(({ name }) => name))].flatMap((name) => {
    const [now, before] = [read(name, 'now', 'seconds'), read(name, 'before', 'seconds')]
    const ours = BY_HAND[name]?.of
    return [
      { name, unit: 's', values: now },
      { name, unit: 'processor s', values: read(name, 'now', 'processorSeconds') },
      { name, unit: 'GB of disk', values: read(name, 'now', 'gigabytes') },
      { name, unit: 'restarts', values: read(name, 'now', 'restarts'), target: 0 },
      { name: `${name}: baseline`, unit: 's', values: before },
      { name: `${name}: baseline`, unit: 'processor s', values: read(name, 'before', 'processorSeconds') },
      { name: `${name}: baseline`, unit: 'restarts', values: read(name, 'before', 'restarts') },
      { name: `${name} ÷ baseline`, unit: 'times', values: ratio(now, before) },
      { name: `${ours} ÷ ${name}`, unit: 'times', values: ratio(read(ours, 'now', 'seconds'), now) },
    ]
  })
  return figures.filter(({ values }) => values.length)
}
