import { expect, test } from '@jest/globals'
import { required } from '../../src/runtime/required.ts'

test('a missing value is an error that names it', () => {
  expect(() => required(undefined, 'the id of the command')).toThrow('the id of the command is missing')
})

test.each(['id', '', 0, false, null])('%j counts as a value', (value) => {
  expect(required(value, 'it')).toBe(value)
})
