import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'exec, load, upgrade and down with 30 and 300 agents, and load with 20 and 200 images'

const FACTOR = 10
const UNITS = { calls: 'calls', cpu: 's of CPU', rss: 'MiB' }

/** `--only agents` or `--only images`, `--dist DIRECTORY` (another build), `--calls` (prints them by operation). */
export async function measure(args) {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }]
  const { values } = parseArgs({ args, options: { only: text, dist: text, calls: flag, json: flag } })
  const program = join(resolve(values.dist ?? join(root, 'dist')), 'cli/index.js')
  const { withAgents, withImages } = await loadTypeScript('bench/growth.ts')
  const series = [
    { of: 'agents', few: 30, run: withAgents },
    { of: 'images', few: 20, run: withImages },
  ].filter(({ of }) => of === (values.only ?? of))
  const figures = []
  for (const { of, few, run } of series) {
    const [small, large] = [await run(program, few), await run(program, few * FACTOR)]
    for (const command of Object.keys(small)) {
      const costs = [small[command], large[command]]
      if (values.calls) console.error(command, ...costs.map(({ byOperation }) => byOperation))
      figures.push(...figuresOf(costs, (at) => `${command}, ${few * FACTOR ** at} ${of}`))
    }
  }
  return figures
}

/** Ten times the work may cost ten times as much. */
const figuresOf = (costs, nameOf) =>
  costs.flatMap((cost, at) => [
    ...Object.entries(UNITS).map(([key, unit]) => ({
      name: nameOf(at),
      unit,
      values: [cost[key]],
      target: at ? Math.ceil(costs[0][key] * FACTOR) : undefined,
    })),
    { name: nameOf(at), unit: 's', values: [cost.seconds] },
    { name: nameOf(at), unit: 'above limits', values: [cost.above], target: 0 },
  ])
