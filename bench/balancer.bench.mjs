import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'how long the API does not answer when the active machine of a nginx pair is killed'

/** `--runs N`, default 10: each kills the active machine. */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: { runs: { type: 'string', default: '10' }, json: { type: 'boolean' } },
  })
  const { loseBalancers } = await loadTypeScript('bench/balancer.ts')
  const gaps = await loseBalancers(join(root, 'dist'), Number(values.runs))
  return [
    { name: 'active side killed: no answer for', unit: 's', values: gaps },
    { name: '  the longest of them', unit: 's', values: [Math.max(...gaps)], target: 3 },
  ]
}
