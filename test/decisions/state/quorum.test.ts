import { expect, test } from '@jest/globals'
import { quorumOf, serversFault } from '../../../src/decisions/state/quorum.ts'

test.each([
  [1, 1, 0],
  [2, 2, 0],
  [3, 2, 1],
  [5, 3, 2],
  [7, 4, 3],
])('%d voters need %d alive and tolerate the loss of %d', (voters, needed, tolerated) => {
  expect(quorumOf(voters)).toEqual({ voters, needed, tolerated })
})

test.each([1, 3, 5, 7])('%d servers are fine', (servers) => {
  expect(serversFault(servers)).toBeUndefined()
})

test.each([
  [2, '2 servers are no safer than 1. Use 1 or 3'],
  [4, '4 servers are no safer than 3. Use 3 or 5'],
  [6, '6 servers are no safer than 5. Use 5 or 7'],
])('%d servers are rejected, with the reason and alternatives', (servers, fault) => {
  expect(serversFault(servers)).toBe(fault)
})

test.each([0, 8, 9])('%d servers are rejected', (servers) => {
  expect(serversFault(servers)).toMatch(/use [13]/)
})
