import { expect, test } from '@jest/globals'
import { withAftermath } from '../../../src/features/drills/aftermath.ts'

/** The detail of a drill whose machine returns at 100 s, and whose reads through the load balancer fail once a second for a time. */
function factsOf(from, until) {
  const requests = Array.from({ length: 400 }, (_, second) => ({
    at: second * 1000,
    kind: 'balancer',
    outcome: second >= from && second <= until ? 'no' : 'ok',
  }))
  const traffic = { logs: [{ requests }], absence: { from: 10_000, until: 100_000 } }
  return withAftermath({ status: 'pass', detail: 'recovered', traffic }).facts
}

test('a pass says that the API kept failing after the machine’s return', () => {
  expect(factsOf(130, 310)).toEqual([
    'After the return, 181 reads of the API through the load balancer failed over 180 s',
  ])
})

test.each([
  ['while the machine is away', 10, 99],
  ['for a moment after its return', 130, 145],
])('failures %s are left to the figures', (_, from, until) => {
  expect(factsOf(from, until)).toEqual([])
})
