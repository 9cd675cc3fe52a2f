import { expect, jest, test } from '@jest/globals'

test('a test cannot replace process.env, because child processes might not get the new one', () => {
  expect(() => {
    process.env = { ...process.env }
  }).toThrow('read only')
  expect(() => jest.replaceProperty(process, 'env', {})).toThrow('read only')
})
