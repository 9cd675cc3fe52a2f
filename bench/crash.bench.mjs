import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'the root action killed (-9) before and after each AWS call: another run converges, teardown leaves nothing'

const DEFAULT_AT_ONCE = { record: '6', real: '1' }

/**
 * `--every K` (only each Kth case), `--only 17-before`, `--at-once N`, `--machines real` (sandboxes instead of
 * records: minutes per case).
 */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: {
      every: { ...text, default: '1' },
      only: text,
      machines: { ...text, default: 'record' },
      'at-once': text,
      json: { type: 'boolean' },
    },
  })
  const { startRealCloud } = await loadTypeScript('bench/bench-cloud.ts')
  const { startRecordedCloud } = await loadTypeScript('bench/recorded-cloud.ts')
  const { callsOfChain, crashAt } = await loadTypeScript('bench/crash.ts')
  const { mapConcurrently } = await loadTypeScript('bench/map-concurrently.ts')
  const { endInBackground } = await loadTypeScript('bench/background.ts')
  const dist = join(root, 'dist')
  const start = values.machines === 'real' ? () => startRealCloud(dist) : () => startRecordedCloud()
  const bench = { dist, start }
  const calls = await callsOfChain(bench)
  const cases = casesOf(values, calls.length)
  const outcomes = await mapConcurrently(
    cases,
    Number(values['at-once'] ?? DEFAULT_AT_ONCE[values.machines]),
    async (one) => {
      const outcome = await crashAt(bench, one)
      report(outcome)
      return outcome
    },
  )
  const failed = outcomes.filter(({ failure }) => failure !== undefined)
  if (!values.json)
    for (const { call, when, operation, failure } of failed)
      console.log(`\n✗ killed ${when} call ${call} (${operation}); again: --only ${call}-${when}\n${failure}`)
  const background = values.only ? [] : backgroundCases().filter((_, at) => at % Number(values.every) === 0)
  const verdicts = await mapConcurrently(background, Number(values['at-once'] ?? 6), endInBackground)
  const wrong = verdicts.filter(({ failure }) => failure !== undefined)
  if (!values.json)
    for (const { call, broken, failure } of wrong)
      console.log(
        `\n✗ verification killed at its call ${call}, ${broken ? 'broken' : 'healthy'} cluster\n${failure}`,
      )
  return [
    { name: 'calls of the chain', unit: '', values: [calls.length] },
    { name: 'cases', unit: '', values: [cases.length] },
    {
      name: 'of which the run had ended before',
      unit: '',
      values: [outcomes.filter(({ operation }) => !operation).length],
    },
    {
      name: 'cases without a verified cluster, or with leftovers',
      unit: '',
      values: [failed.length],
      target: 0,
    },
    { name: 'cases with the verification killed in the background', unit: '', values: [verdicts.length] },
    {
      name: 'of which the verdict was missing or wrong, or something left',
      unit: '',
      values: [wrong.length],
      target: 0,
    },
  ]
}

/** Before it starts, at each of its calls, and after its end. */
const backgroundCases = () =>
  Array.from({ length: 24 }, (_, at) => ({ call: at + 1, end: 'killed', broken: at % 3 === 2 }))

function casesOf({ only, every }, calls) {
  if (only) {
    const [call, when] = only.split('-')
    return [{ call: Number(call), when }]
  }
  return Array.from({ length: calls }, (_, at) => at + 1)
    .flatMap((call) => [
      { call, when: 'before' },
      { call, when: 'after' },
    ])
    .filter((_, at) => at % Number(every) === 0)
}

const report = ({ call, when, operation, failure }) =>
  console.error(`${failure === undefined ? '✓' : '✗'} ${when} call ${call} ${operation || '(ended before)'}`)
