import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title = 'verify-ha on fake clusters with one or two faults, and on healthy ones'

/** `--seeds N` (300) clusters of each kind, or `--seed K` alone. */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: { seeds: { ...text, default: '300' }, seed: text, json: { type: 'boolean' } },
  })
  const { falseAlarms, overlooked } = await loadTypeScript('test/actions/verify-ha/checks/sabotage.ts')
  const seeds = values.seed
    ? [Number(values.seed)]
    : Array.from({ length: Number(values.seeds) }, (_, at) => at + 1)
  const counts = { faults: 0, missed: 0, alarms: 0 }
  const report = (seed, what) => !values.json && console.log(`✗ --seed ${seed}: ${what}`)
  for (const seed of seeds) {
    const { faults, missed } = await overlooked(seed)
    const alarms = await falseAlarms(seed)
    for (const what of [...missed, ...alarms]) report(seed, what)
    counts.faults += faults.length
    counts.missed += missed.length
    counts.alarms += alarms.length
  }
  return [
    { name: 'clusters of each kind', unit: '', values: [seeds.length] },
    { name: 'faults', unit: '', values: [counts.faults] },
    { name: 'faults that the report does not name', unit: '', values: [counts.missed], target: 0 },
    { name: 'false alarms', unit: '', values: [counts.alarms], target: 0 },
  ]
}
