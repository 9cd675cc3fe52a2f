import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'AWS refuses each call in turn with an unknown error: an optional one costs a warning, an essential one names its cause, and nothing is left'

/** `--only calls`, `requests` or `sandboxes`. */
export async function measure(args) {
  const { values } = parseArgs({ args, options: { only: { type: 'string' }, json: { type: 'boolean' } } })
  process.chdir(root)
  const refusals = await loadTypeScript('bench/refusals.ts')
  const parts = {
    calls: refusals.refuseEachCall,
    requests: refusals.refuseEachRequest,
    sandboxes: () => refusals.refuseOnSandboxes(join(root, 'dist')),
  }
  const figures = []
  for (const name of values.only ? [values.only] : Object.keys(parts)) {
    const trials = await parts[name]()
    const broken = trials.filter(({ faults }) => faults.length)
    figures.push(
      { name: `${name}: cases`, unit: '', values: [trials.length] },
      { name: `${name}: requirement broken`, unit: '', values: [broken.length], target: 0 },
    )
  }
  return figures
}
