import { expect, test } from '@jest/globals'
import { falseAlarms, overlooked } from './sabotage.ts'

// `npm run bench -- sabotage` tries more of them.
const SEEDS = Array.from({ length: 30 }, (_, at) => at + 1)

test.each(SEEDS)('healthy cluster %d: no false alarm', async (seed) => {
  expect(await falseAlarms(seed)).toEqual([])
})

test.each(SEEDS)('sabotaged cluster %d: it fails, and every fault is named', async (seed) => {
  expect(await overlooked(seed)).toEqual({ faults: expect.arrayContaining([expect.any(String)]), missed: [] })
})
