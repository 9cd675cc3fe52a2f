import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'load killed (-9) after each AWS call: teardown and sweep leave no bucket'

/** `--every K` (only each Kth call). */
export async function measure(args) {
  const options = { every: { type: 'string', default: '1' }, json: { type: 'boolean' } }
  const { values } = parseArgs({ args, options })
  process.chdir(root)
  const { killLoad } = await loadTypeScript('bench/load-kills.ts')
  const { calls } = await killLoad(0, 'down')
  const outcomes = []
  for (let call = 1; call <= calls.length; call += Number(values.every))
    for (const cleanup of ['down', 'sweep']) {
      const outcome = await killLoad(call, cleanup)
      const { failure = '', interruptedAt } = outcome
      console.error(`${failure ? '✗' : '✓'} ${cleanup} after call ${call}, ${interruptedAt} ${failure}`)
      outcomes.push(outcome)
    }
  const count = (name, field) => ({ name, unit: '', values: [outcomes.filter((one) => one[field]).length] })
  return [
    { name: 'calls of load', unit: '', values: [calls.length] },
    count('cases', 'interruptedAt'),
    count('of which had a bucket', 'hadBucket'),
    count('of which had an unfinished upload', 'hadUpload'),
    { ...count('cases with a failed cleanup, or a bucket left', 'failure'), target: 0 },
  ]
}
