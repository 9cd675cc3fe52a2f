import { expect, test } from '@jest/globals'
import { UNPULLED } from '../../../src/decisions/failures/pod-reasons.ts'
import pulls from '../../../src/platform/nodes/lib/pulls.py'

test('the runner and the nodes agree on when an image can’t be pulled', () => {
  expect(pulls).toContain(`\nUNPULLED = ${UNPULLED.map((reason) => `'${reason}'`).join(', ')}\n`)
})
