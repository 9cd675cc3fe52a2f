import { describe, expect, test } from '@jest/globals'
import { NEVER, UNLIMITED } from '../../../src/decisions/state/expiry.ts'
import { decideLifetime, type LifetimeFacts } from '../../../src/decisions/state/lifetime.ts'

const NOW = Date.parse('2027-01-04T09:00:00Z')
const HOUR = 3600
const inHours = (hours: number) => NOW + hours * HOUR * 1000
const endsAt = (expiresAt: number) => ({ outcome: 'set', expiresAt })

const NEW: LifetimeFacts = {
  name: 'shop',
  expiresAt: undefined,
  storedTtl: undefined,
  hasServers: false,
  mayHaveData: false,
  isFree: false,
  isUnnamed: false,
  isDeletedWithJob: false,
  isIsolated: false,
}
const RUNNING = { ...NEW, expiresAt: inHours(24), storedTtl: 48 * HOUR, hasServers: true, mayHaveData: true }
const PROTECTED = { ...RUNNING, expiresAt: NEVER }
const SHORT_LIVED = [{ name: 'pr-42' }, { isUnnamed: true }, { isDeletedWithJob: true }, { isIsolated: true }]

describe('a new cluster', () => {
  test.each([{}, { protect: false }, { isConfirmed: true }])('is refused with %j', (request) => {
    expect(decideLifetime(request, NEW, NOW)).toEqual({ outcome: 'ttl-required' })
  })

  test.each(['prod', 'pr', 'my-pr-1'])('named %s is no pull request’s', (name) => {
    expect(decideLifetime({}, { ...NEW, name }, NOW)).toEqual({ outcome: 'ttl-required' })
  })

  test('doesn’t take the expiry of an earlier attempt’s leftovers', () => {
    expect(decideLifetime({}, { ...NEW, expiresAt: inHours(3) }, NOW)).toEqual({ outcome: 'ttl-required' })
  })

  test.each(SHORT_LIVED)('gets four hours with %j', (facts) => {
    expect(decideLifetime({}, { ...NEW, ...facts }, NOW)).toEqual(endsAt(inHours(4)))
  })

  test.each([{}, ...SHORT_LIVED])('never expires on free machines, with %j', (facts) => {
    expect(decideLifetime({}, { ...NEW, ...facts, isFree: true }, NOW)).toEqual(endsAt(UNLIMITED))
  })

  test('gets a ttl that is shorter than its invitation’s without confirm', () => {
    const invited = { ...NEW, isFree: true, expiresAt: UNLIMITED }
    expect(decideLifetime({ ttl: HOUR }, invited, NOW)).toEqual(endsAt(inHours(1)))
  })
})

describe('a running cluster', () => {
  test.each([
    [{}, { outcome: 'unchanged' }],
    [{ protect: false }, { outcome: 'unchanged' }],
    [{ ttl: 48 * HOUR }, endsAt(inHours(48))],
    [{ ttl: 24 * HOUR }, endsAt(inHours(24))],
    [{ ttl: HOUR }, { outcome: 'unconfirmed' }],
    [{ ttl: HOUR, protect: false }, { outcome: 'unconfirmed' }],
    [{ ttl: HOUR, isConfirmed: true }, endsAt(inHours(1))],
    [{ ttl: HOUR, protect: true }, endsAt(NEVER)],
  ])('with %j', (request, expected) => {
    expect(decideLifetime(request, RUNNING, NOW)).toEqual(expected)
  })

  test('that never expires gets no end without confirm', () => {
    const own = { ...RUNNING, isFree: true, expiresAt: UNLIMITED }
    expect(decideLifetime({ ttl: 9000 * HOUR }, own, NOW)).toEqual({ outcome: 'unconfirmed' })
  })

  test.each([
    [{}, inHours(48)],
    [{ storedTtl: undefined }, inHours(4)],
    [{ storedTtl: undefined, isFree: true }, UNLIMITED],
  ])('that has expired is renewed, with %j', (facts, expected) => {
    expect(decideLifetime({}, { ...RUNNING, expiresAt: inHours(-1), ...facts }, NOW)).toEqual(
      endsAt(expected),
    )
  })
})

describe('a protected cluster', () => {
  test.each([{}, { ttl: HOUR }, { ttl: HOUR, isConfirmed: true }])('stays so with %j', (request) => {
    expect(decideLifetime(request, PROTECTED, NOW)).toEqual({ outcome: 'unchanged' })
  })

  test.each([{}, { name: 'pr-42' }, { isIsolated: true }])(
    'needs a ttl to lose its protection, with %j',
    (facts) => {
      expect(decideLifetime({ protect: false }, { ...PROTECTED, ...facts }, NOW)).toEqual({
        outcome: 'ttl-required',
      })
    },
  )

  test.each([
    [{ ttl: HOUR }, {}, inHours(1)],
    [{}, { isFree: true }, UNLIMITED],
    [{}, { isDeletedWithJob: true }, inHours(4)],
  ])('loses it with %j and %j', (request, facts, expected) => {
    expect(decideLifetime({ ...request, protect: false }, { ...PROTECTED, ...facts }, NOW)).toEqual(
      endsAt(expected),
    )
  })
})
