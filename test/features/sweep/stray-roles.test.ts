import { expect, test } from '@jest/globals'
import { GRACE_MS } from '../../../src/decisions/state/expiry.ts'
import { tagKeys, timeTag } from '../../../src/decisions/state/tags.ts'
import { whyStray } from '../../../src/features/sweep/stray-roles.ts'

const HOUR = 3_600_000
const now = 1000 * HOUR
const around = { region: 'eu-west-1', now, limit: { hours: 1, boundary: 'ours', path: '/rke2-action/' } }
const until = (time: number) => ({ tags: { [tagKeys.cluster]: 'pr-1', [tagKeys.expiresAt]: timeTag(time) } })
const EXPIRED = { kind: 'role', name: 'rke2-pr-1-x', path: '/rke2-action/', createdAt: 0, ...until(0) }
const ours = { tags: {}, boundary: 'ours' }
const profile = { kind: 'instance profile', tags: {} }
const ELSEWHERE = 'rke2-pr-1-us-east-2'

test.each([
  ['an expired role once its grace is over', { createdAt: now - GRACE_MS }],
  ['a pull request’s role at the age limit', { ...ours, createdAt: now - HOUR }],
  ['a pull request’s empty profile', profile],
  ['an expired empty profile of another region', { kind: profile.kind, name: ELSEWHERE, path: '/' }],
])('a sweep deletes %s', (_, more) => {
  expect(whyStray({ ...EXPIRED, ...more }, around)).toBeDefined()
})

test.each([
  ['an expired role that was just created', { createdAt: now - GRACE_MS + 1 }],
  ['a role that has not expired', until(now + HOUR)],
  ['a role without an expiry', { tags: { [tagKeys.cluster]: 'pr-1' } }],
  ['the servers’ role to its cluster', { name: 'rke2-pr-1-eu-west-1', boundary: 'ours' }],
  ['the agents’ role to its cluster', { name: 'rke2-pr-1-euwest1-a', boundary: 'ours' }],
  ['the servers’ role of another region', { name: ELSEWHERE }],
  ['the agents’ role of another region', { name: 'rke2-pr-1-useast2-a' }],
  ['the profile of such a role', { kind: 'instance profile', name: ELSEWHERE, role: ELSEWHERE }],
  ['a pull request’s role before the age limit', { ...ours, createdAt: now - HOUR + 1 }],
  ['the role of another stack', { ...ours, boundary: 'theirs' }],
  ['a pull request’s profile with a role', { ...profile, role: 'x' }],
  ['an empty profile that is no pull request’s', { ...profile, name: 'rke2-prod' }],
])('a sweep leaves %s', (_, more) => {
  expect(whyStray({ ...EXPIRED, ...more }, around)).toBeUndefined()
})
