import { expect, test } from '@jest/globals'
import { checkSequence } from './check-sequence.ts'
import { OPERATIONS, SAMPLE, UNDISTURBED } from './sample.ts'
import { describeFailure, sequenceOf, shrink } from './search.ts'

const covered = new Set<string>()

test.each(SAMPLE)('nothing is lost by accident in the sequence of seed %d', async (seed) => {
  const outcome = await checkSequence(sequenceOf(seed))
  for (const operation of outcome.covered) covered.add(operation)
  const [rule] = outcome.violations[0] ?? []
  expect(rule && describeFailure(seed, await shrink(seed, rule))).toBeUndefined()
})

test.each(Object.entries(UNDISTURBED))(
  'nothing is lost without faults and signals: %s',
  async (_, sequence) => {
    const outcome = await checkSequence(sequence)
    for (const operation of outcome.covered) covered.add(operation)
    expect(outcome.violations).toEqual([])
  },
)

test('these sequences have finished every operation', () => {
  expect(OPERATIONS.filter((operation) => !covered.has(operation))).toEqual([])
})
