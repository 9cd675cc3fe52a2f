import { expect, test } from '@jest/globals'
import { checkSequence, type Outcome } from './check-sequence.ts'
import { OPERATIONS, SAMPLE, UNDISTURBED } from './sample.ts'
import { describeFailure, sequenceOf, shrink } from './search.ts'

const outcomes: Record<string, Outcome> = {}

/** Plays a seed or a named sequence once, for whichever test asks first. The named ones cover the wire. */
async function outcomeOf(name: number | string): Promise<Outcome> {
  outcomes[name] ??= await (typeof name === 'number'
    ? checkSequence(await sequenceOf(name), undefined, { sendsChanges: false })
    : checkSequence(UNDISTURBED[name]))
  return outcomes[name]
}

test.each(SAMPLE)('nothing is lost by accident in the sequence of seed %d', async (seed) => {
  const { violations } = await outcomeOf(seed)
  const [rule] = violations[0] ?? []
  expect(rule && `${rule}\n${describeFailure(seed, await shrink(seed, rule))}`).toBeUndefined()
})

test.each(Object.keys(UNDISTURBED))('nothing is lost without faults and signals: %s', async (name) => {
  expect((await outcomeOf(name)).violations).toEqual([])
})

test('together these sequences finish every operation', async () => {
  const covered: string[] = []
  for (const name of [...SAMPLE, ...Object.keys(UNDISTURBED)])
    covered.push(...(await outcomeOf(name)).covered)
  expect(OPERATIONS.filter((operation) => !covered.includes(operation))).toEqual([])
})
