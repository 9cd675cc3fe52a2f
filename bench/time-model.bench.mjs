import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title =
  'the critical path to kubectl on a cluster of 3 + 3 on AWS, from documented and measured delays, or of your own cluster: --report ha-report.json'

/** Seconds. */
const MOST = { 'plain image': 220, 'baked image': 150, 'copy of 1 + 1': 90, 'copy of 3 + 3': 120 }

export async function measure(args) {
  const { values } = parseArgs({ args, options: { report: { type: 'string' }, json: { type: 'boolean' } } })
  const { models, modelOf, criticalPath, total } = await loadTypeScript('bench/time-model.ts')
  const shown = values.report ? modelOf(values.report) : models
  const paths = Object.entries(shown).map(([name, steps]) => [name, criticalPath(steps)])
  if (!values.json)
    for (const [name, path] of paths) {
      console.log(name)
      for (const { name: step, seconds, source } of path)
        console.log(`  ${seconds.toFixed(0).padStart(4)} s  ${step.padEnd(52)} ${source}`)
      console.log()
    }
  return paths.map(([name, path]) => ({
    name,
    unit: 's',
    values: [Math.round(total(path))],
    ...(MOST[name] ? { target: MOST[name] } : {}),
  }))
}
