import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'random sequences of all commands, interrupted and with time passing: nothing is lost by accident'

/**
 * `--seeds N` (1,000), `--sample` (those of `npm test -- sequences`), `--first N` (the first seed), `--seed N,M` (only these, with all that its last command printed),
 * `--no-shrink`, `--source DIRECTORY` (another checkout).
 */
export async function measure(args) {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }]
  const { values } = parseArgs({
    args,
    options: {
      ...{ seeds: { ...text, default: '1000' }, first: { ...text, default: '1' }, seed: text, source: text },
      ...{ sample: flag, 'no-shrink': flag, json: flag },
    },
  })
  const source = resolve(values.source ?? root)
  process.chdir(root)
  const sequences = await loadTypeScript('bench/random-sequences.ts')
  const range = Array.from({ length: Number(values.seeds) }, (_, at) => at + Number(values.first))
  const seeds = values.sample ? sequences.SAMPLE : (values.seed?.split(',').map(Number) ?? range)
  const { seconds, steps, failed } = await sequences.playSeeds(seeds, {
    source,
    shrinks: !values['no-shrink'],
    lines: values.seed ? 200 : 15,
  })
  return [
    { name: 'sequences', unit: '', values: [seeds.length] },
    { name: 'steps of a sequence', unit: '', values: steps },
    { name: 'time of a sequence', unit: 's', values: seconds },
    { name: 'time of all, without shrinking', unit: 's', values: [seconds.reduce((sum, one) => sum + one)] },
    { name: 'sequences with a violation', unit: '', values: [failed], target: 0 },
  ]
}
