import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title = 'each example of the documentation run twice: what the second run changes and warns of'

/**
 * `--only TEXT` runs the examples whose place contains it; `--at-once N`, default 3; `--sandboxes` runs them one after another, on real
 * machines.
 */
export async function measure(args) {
  const { values } = parseArgs({
    args,
    options: {
      only: { type: 'string', default: '' },
      'at-once': { type: 'string' },
      sandboxes: { type: 'boolean' },
      json: { type: 'boolean' },
    },
  })
  const { distinctExamples, runTwice } = await loadTypeScript('bench/second-run.ts')
  const examples = distinctExamples().filter(({ place }) => place.includes(values.only))
  const { mapConcurrently } = await loadTypeScript('bench/map-concurrently.ts')
  const { runInSandboxes } = await loadTypeScript('bench/second-run-sandboxes.ts')
  const run = values.sandboxes ? (example) => runInSandboxes(example, join(root, 'dist')) : runTwice
  const atOnce = Number(values['at-once'] ?? (values.sandboxes ? 1 : 3))
  const runs = await mapConcurrently(examples, atOnce, async (example) => {
    const failed = (error) => ({ place: example.place, changes: [], warnings: [], failure: error.message })
    const ended = await run(example).catch(failed)
    const found = [...ended.changes, ...ended.warnings, ended.failure].filter(Boolean)
    if (!values.json) console.log(`  ${ended.place}${found.map((line) => `\n      ${line}`).join('')}`)
    return ended
  })
  const count = (of) => [runs.reduce((sum, run) => sum + of(run), 0)]
  return [
    {
      name: `${runs.length} examples run twice: changes by the second run`,
      unit: '',
      values: count(({ changes }) => changes.length),
      target: 0,
    },
    { name: '  warnings in it', unit: '', values: count(({ warnings }) => warnings.length), target: 0 },
    {
      name: '  examples that failed',
      unit: '',
      values: count(({ failure }) => (failure ? 1 : 0)),
      target: 0,
    },
  ]
}
