import { expect, test } from '@jest/globals'
import { checkFileEdits } from './file-edits.ts'

// `FILE_EDITS=200 npm test -- sequences` tries more.
const SEEDS = Array.from({ length: Number(process.env['FILE_EDITS'] ?? 5) }, (_, at) => at + 1)

test.each(SEEDS)('the cluster matches its file after the merges of seed %d', async (seed) => {
  const { violations, transcript } = await checkFileEdits(seed)
  expect(violations.length ? [...violations, ...transcript].join('\n') : undefined).toBeUndefined()
})
