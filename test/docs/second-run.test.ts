import { expect, test } from '@jest/globals'
import * as z from 'zod'
import { commands } from '../../src/entry/cli/commands.ts'
import { parseInputs } from '../../src/runtime/inputs.ts'
import { readRequest } from '../../src/settings/read-request.ts'
import { desiredSettings } from '../../src/settings/resolve/desired-settings.ts'
import { keptNames, parseStored } from '../../src/settings/stored/kept-settings.ts'
import { clusterExamples } from './cluster-examples.ts'

const [up] = commands

/** Without a file that the example doesn't show, and a password that only exists in a job. */
const examples = clusterExamples().filter(
  ({ values }) => !Object.values(values).some((value) => value.includes('${{') || /\.ya?ml$/.test(value)),
)

test('the pages have examples that create a cluster', () => {
  expect(examples.length).toBeGreaterThan(30)
})

test.each(examples.map(({ place, values }) => [`${place}: ${JSON.stringify(values)}`, values]))(
  'run twice, this changes nothing and warns of nothing: %s',
  (_, values) => {
    const { spec, requested } = readRequest(parseInputs(z.object(up?.inputs ?? {}), values).given)
    const { after } = desiredSettings(parseStored(), requested.chosen, { exists: false, names: keptNames })
    const again = desiredSettings(parseStored(after), requested.chosen, { exists: true, names: keptNames })
    expect(again).toMatchObject({ changed: [], unapplied: [], after })
    // A restore adds settings of its own, which need the snapshot.
    if (!spec.restoreFrom) expect(again.faults).toEqual([])
    expect(again.spec).toEqual({
      ...spec,
      registries: expect.anything(),
      manifests: expect.anything(),
    })
  },
)
