import { expect, test } from '@jest/globals'
import { assertConfirmed } from '../../../src/features/scale/vacate-node.ts'

test('a confirmation covers only the risks that the plan has named', () => {
  const [known, added] = ['shop/data', 'blog/data'].map((subject) => ({ subject, text: subject }))
  assertConfirmed([known], { confirmed: [known] })
  expect(() => assertConfirmed([known, added], { confirmed: [known] })).toThrow('blog/data')
})
