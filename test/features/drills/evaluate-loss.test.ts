import { expect, test } from '@jest/globals'
import { failIfGapTooLong } from '../../../src/features/drills/evaluate-loss.ts'

const verdictOn = (longestGapMs: number) => failIfGapTooLong({ longestGapMs }, 15, 'Allow a longer gap.', {})

test('a write gap of exactly the limit passes', () => {
  expect(verdictOn(15_000)).toBeUndefined()
})

test('a write gap that exceeds the limit by a fraction of a second fails', () => {
  expect(verdictOn(15_100)).toMatchObject({ status: 'fail', code: 'write-gap' })
})
