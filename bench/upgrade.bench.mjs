import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'an upgrade of 3 + 3 nodes: what users of the API and of an application notice; with --sabotage, where it stops'

/** By the names of the figures in the report. */
const TARGETS = { 'accepted writes lost': 0, 'probes failed': 0 }

/** `--runs N`, default 1; `--speed N` of the local cloud, default 20; or `--sabotage`. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '1' },
      speed: { type: 'string', default: '20' },
      sabotage: { type: 'boolean' },
      json: { type: 'boolean' },
    },
  })
  const { measureUpgrade, sabotageUpgrade } = await loadTypeScript('bench/upgrade.ts')
  const dist = join(root, 'dist')
  if (values.sabotage) {
    const figures = []
    await sabotageUpgrade(dist, ({ name, log, faults }) => {
      console.error(`${faults.length ? `✗ ${name}, expected: ${faults.join(', ')}` : `✓ ${name}`}\n${log}\n`)
      figures.push({ name, unit: 'faults', values: [faults.length], target: 0 })
    })
    return figures
  }
  const runs = []
  for (let run = 0; run < Number(values.runs); run++)
    runs.push(await measureUpgrade(dist, ['--speed', values.speed]))
  return runs[0].map(({ name, unit }, at) => {
    const all = runs.map((figures) => figures[at].value)
    // A target counts for the worst run.
    return { name, unit, values: name in TARGETS ? [Math.max(...all)] : all, target: TARGETS[name] }
  })
}
