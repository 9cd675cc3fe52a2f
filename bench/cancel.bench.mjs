import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { loadTypeScript } from '../bin/load-typescript.mjs'
import { root } from '../bin/set-up.mjs'

export const title =
  'the root action cancelled as the runner does it, at 20 moments: nothing untagged, and its post step deletes everything'

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGKILL']

/** `--moments N`, default 20, spread over the calls of the chain; `--at-once N`, default 6. */
export async function measure(args) {
  const text = { type: 'string' }
  const { values } = parseArgs({
    args,
    options: {
      moments: { ...text, default: '20' },
      'at-once': { ...text, default: '6' },
      json: { type: 'boolean' },
    },
  })
  const { startRecordedCloud } = await loadTypeScript('bench/recorded-cloud.ts')
  const { callsOfChain } = await loadTypeScript('bench/crash.ts')
  const { cancelAt } = await loadTypeScript('bench/cancel.ts')
  const { mapConcurrently } = await loadTypeScript('bench/map-concurrently.ts')
  const { endInBackground } = await loadTypeScript('bench/background.ts')
  const bench = { dist: join(root, 'dist'), start: () => startRecordedCloud() }
  const calls = (await callsOfChain(bench)).length
  const moments = Number(values.moments)
  const cases = Array.from({ length: moments }, (_, at) => 1 + Math.floor((at * calls) / moments)).flatMap(
    (call, at) => SIGNALS.map((first) => ({ call, first, teardown: at % 4 ? 'always' : 'never' })),
  )
  const outcomes = await mapConcurrently(cases, Number(values['at-once']), async (one) => {
    const outcome = await cancelAt(bench, one)
    report(outcome)
    return outcome
  })
  const failed = outcomes.filter(({ failure }) => failure !== undefined)
  if (!values.json)
    for (const { call, first, teardown, failure } of failed)
      console.log(`\n✗ ${first} at call ${call}, teardown: ${teardown}\n${failure}`)
  const background = await mapConcurrently(
    [1, 5, 9, 13, 17].map((call) => ({ call, end: 'cancelled', broken: false })),
    Number(values['at-once']),
    endInBackground,
  )
  const left = background.filter(({ failure }) => failure !== undefined)
  if (!values.json)
    for (const { call, failure } of left)
      console.log(`\n✗ cancelled at call ${call} of the verification\n${failure}`)
  const cancelled = outcomes.filter(({ seconds }) => !Number.isNaN(seconds))
  return [
    { name: 'moments', unit: '', values: [moments] },
    { name: 'cases', unit: '', values: [cases.length] },
    {
      name: 'slowest end after SIGINT or SIGTERM',
      unit: 's',
      values: [
        Math.max(...cancelled.filter(({ first }) => first !== 'SIGKILL').map(({ seconds }) => seconds)),
      ],
      // After this time the runner sends SIGTERM.
      target: 7.5,
    },
    {
      name: 'slowest post step',
      unit: 's',
      values: [Math.max(...outcomes.map(({ postSeconds }) => postSeconds))],
    },
    { name: 'cases with untagged resources or leftovers', unit: '', values: [failed.length], target: 0 },
    { name: 'jobs cancelled during a verification in the background', unit: '', values: [background.length] },
    { name: 'of which left a resource or a process', unit: '', values: [left.length], target: 0 },
  ]
}

const report = ({ call, first, teardown, seconds, postSeconds, failure }) =>
  console.error(
    `${failure === undefined ? '✓' : '✗'} ${first} at call ${call}, ended after ${seconds.toFixed(1)} s; teardown: ${teardown}, post step ${postSeconds.toFixed(1)} s`,
  )
