import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'copies of a saved cluster: time to kubectl, and three at once'

const dist = join(root, 'dist')

/** `--runs N` (3). */
export async function measure(args) {
  const options = { runs: { type: 'string', default: '3' }, json: { type: 'boolean' } }
  const { runs } = parseArgs({ args, options }).values
  const { measureCopies } = await loadTypeScript('bench/saved-copies.ts')
  const { save, seconds, disturbed, left } = await measureCopies(dist, Number(runs))
  return [
    { name: 'save of 1 + 1, until it runs again', unit: 's', values: [save] },
    { name: 'copy, from the call to kubectl', unit: 's', values: seconds },
    { name: 'original and three copies: disturbed', unit: '', values: [disturbed], target: 0 },
    { name: 'resources left', unit: '', values: [left], target: 0 },
  ]
}
