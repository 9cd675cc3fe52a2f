import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'copies of a saved cluster: time to kubectl, three at once, and save and up --from killed (-9) at each AWS call'

const dist = join(root, 'dist')

/** `--parts sandboxes,save,delete,copy`, `--runs N` (3), `--calls A..B`, `--writes` (only calls that change something). */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      parts: { type: 'string', default: 'sandboxes,save,delete,copy' },
      runs: { type: 'string', default: '3' },
      calls: { type: 'string', default: '1..Infinity' },
      writes: { type: 'boolean' },
      json: { type: 'boolean' },
    },
  })
  const figures = []
  for (const part of values.parts.split(','))
    figures.push(...(await (part === 'sandboxes' ? copies(values) : kills(part, values))))
  return figures
}

async function copies({ runs }) {
  const { measureCopies } = await loadTypeScript('bench/saved-copies.ts')
  const { save, seconds, disturbed, left } = await measureCopies(dist, Number(runs))
  return [
    { name: 'save of 1 + 1, until it runs again', unit: 's', values: [save] },
    { name: 'copy, from the call to kubectl', unit: 's', values: seconds, target: 10 },
    { name: 'original and three copies: disturbed', unit: '', values: [disturbed], target: 0 },
    { name: 'resources left', unit: '', values: [left], target: 0 },
  ]
}

async function kills(part, { calls, writes }) {
  const { killSeries } = await loadTypeScript('bench/saved-kills.ts')
  const [first, last] = calls.split('..').map(Number)
  const wanted = (operation, call) =>
    call >= first && call <= last && !(writes && /^(Describe|Get|List)/.test(operation))
  const { cases, failure } = await killSeries(dist, part, wanted)
  if (failure) console.error(failure)
  return [
    { name: `${part}: killed runs`, unit: '', values: [cases] },
    { name: '  ended by damage or leftovers', unit: '', values: [failure ? 1 : 0], target: 0 },
  ]
}
