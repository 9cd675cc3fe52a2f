import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'the root action and teardown with random faults: each run succeeds or names the cause, and nothing is left'

/** `--seeds N` (1 to N, default 200), `--seed K` for one, `--at-once N`, default 8. */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: {
      seeds: { ...text, default: '200' },
      seed: text,
      'at-once': { ...text, default: '8' },
      json: { type: 'boolean' },
    },
  })
  const { runWithFaults } = await loadTypeScript('bench/faulty-run.ts')
  const { mapConcurrently } = await loadTypeScript('bench/map-concurrently.ts')
  const seeds = values.seed
    ? [Number(values.seed)]
    : Array.from({ length: Number(values.seeds) }, (_, at) => at + 1)
  const runs = await mapConcurrently(seeds, Number(values['at-once']), async (seed) => {
    const run = await runWithFaults(join(root, 'dist'), seed)
    report(run)
    return run
  })
  const failed = runs.filter(({ failure }) => failure !== undefined)
  if (!values.json)
    for (const { seed, faults, failure } of failed)
      console.log(`\n✗ --seed ${seed}\n${faults.map((fault) => `  ${fault}`).join('\n')}\n${failure}`)
  const count = (of) => [runs.filter(of).length]
  return [
    { name: 'seeds', unit: '', values: [runs.length] },
    { name: 'faults per run', unit: '', values: runs.map(({ faults }) => faults.length) },
    { name: 'successful runs', unit: '', values: count(({ succeeded }) => succeeded) },
    {
      name: 'successful teardowns with faults',
      unit: '',
      values: count(({ teardownSucceeded }) => teardownSucceeded),
    },
    { name: 'failures without a cause, or leftovers', unit: '', values: [failed.length], target: 0 },
  ]
}

const report = ({ seed, succeeded, teardownSucceeded, faults, causes, failure }) =>
  console.error(
    [
      `${failure === undefined ? '✓' : '✗'} seed ${seed}: ${faults.length} faults, ${succeeded ? 'succeeded' : 'failed'}, teardown ${teardownSucceeded ? 'succeeded' : 'failed'}`,
      ...causes.map((cause) => cause.replace(/^/gm, '    ')),
    ].join('\n'),
  )
