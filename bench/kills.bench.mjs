import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'up, load, save and a copy, interrupted after each AWS call: the next run succeeds, and nothing is left'

/** `--only A,B` (default: all of test/sequences/kills.ts), `--every K` (only each Kth call). */
export async function measure(args) {
  const options = {
    only: { type: 'string' },
    every: { type: 'string', default: '1' },
    json: { type: 'boolean' },
  }
  const { values } = parseArgs({ args, options })
  process.chdir(root)
  const { SERIES, interruptAt } = await loadTypeScript('test/sequences/kills.ts')
  const figures = []
  for (const name of values.only?.split(',') ?? Object.keys(SERIES)) {
    let [cases, failed] = [0, 0]
    for (let call = Number(values.every); ; call += Number(values.every)) {
      const { interruptedAt, faults } = await interruptAt(name, call, cases)
      if (!interruptedAt) break
      console.error(`${faults.length ? '✗' : '✓'} ${name} after call ${call}, ${interruptedAt}`, ...faults)
      cases++
      if (faults.length) failed++
    }
    figures.push(
      { name: `${name}: cases`, unit: '', values: [cases] },
      { name: `${name}: failed`, unit: '', values: [failed], target: 0 },
    )
  }
  return figures
}
