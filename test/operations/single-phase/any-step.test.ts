import { describe, expect, test } from '@jest/globals'
import { stepOf } from '../../../src/settings/table/chain-steps.ts'
import { entries } from '../../../src/settings/table/inputs.ts'
import { loadProgram } from '../../simulator/process/load-program.ts'
import { SIX } from '../../simulator/process/run-job.ts'
import { EXAMPLES, LAYOUTS, SETTINGS, startWith } from './any-step.ts'

// With ALL_SETTINGS=. this runs all cases. The value is the checkout to test.
const checkout = process.env['ALL_SETTINGS']
const SAMPLE = [
  'backup-every all six jobs',
  'images all six jobs',
  'images provision-nodes six jobs',
  'ttl join-servers one job',
  'protect verify-ha one job',
  'cluster-cidr bootstrap-first-server one job',
  'storage bootstrap-first-server six jobs',
  'manifests join-agents one job',
  'manifests all one job',
  'restore-from all one job',
  'restore-from all six jobs',
]

test('every setting has an example', () => expect(new Set(Object.keys(EXAMPLES))).toEqual(new Set(SETTINGS)))

const casesOf = (name) =>
  [...SIX, 'all']
    .flatMap((step) => Object.keys(LAYOUTS).map((layout) => [step, layout]))
    .filter((place) => checkout || SAMPLE.includes([name, ...place].join(' ')))

describe.each(SETTINGS.filter((name) => casesOf(name).length))('%s', (name) => {
  const run = async (step, jobs) =>
    startWith(name, step, jobs, await loadProgram(checkout === '.' ? undefined : checkout))
  // The options of a restore come with `restore-from`, which the step refuses first.
  const late = EXAMPLES[name][1]?.['restore-from'] ? 'restore-from' : name
  const advice = new RegExp(`[Gg]ive .*(?<= )${late}(, [\\w-]+)* to ([\\w-]+)`)
  let root: ReturnType<typeof run> | undefined

  test.each(casesOf(name))('on %s, in %s', async (step, layout) => {
    root ??= run('cluster', [['cluster']])
    const expected = await root
    const { cluster, warnings, refusal } = await run(step, LAYOUTS[layout])
    const named = [...warnings, refusal].flatMap((line) => advice.exec(line)?.[2] ?? [])
    const isLate = SIX.indexOf(step) > SIX.indexOf(stepOf(name))
    // It is no setting of the cluster, but what to expect of it.
    if (step === 'verify-ha' && entries[name].actions.includes(step)) return expect(named).toEqual([])
    const isHandedOver = layout === 'six jobs' && !['all', stepOf(name)].includes(step) && named.length > 0
    // A later job can't always tell what an earlier one was given, and then only warns.
    if (isLate && layout === 'one job') expect(cluster).toEqual({ refused: 'setting-too-late' })
    if (isLate || isHandedOver) return expect(named).toEqual([stepOf(name)])
    if (name === 'teardown') return expect(warnings[0]).toContain('set the step’s input teardown to config')
    expect(cluster).toEqual(expected.cluster)
    if (layout === 'one job') expect(named).toEqual([])
  })
})
