import { expect, test } from '@jest/globals'
import { expectedTime } from '../../../src/decisions/failures/expected-time.ts'

test.each([
  [1, false, [65, 395]],
  [3, false, [95, 425]],
  [3, true, [137, 467]],
  [7, true, [281, 611]],
])('%i servers, serial %s', (servers, serial, total) => {
  expect(expectedTime({ servers, serial }).total).toEqual(total)
})
