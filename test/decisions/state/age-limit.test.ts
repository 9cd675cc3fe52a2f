import { expect, test } from '@jest/globals'
import { setupTags } from '../../../src/decisions/permissions/repository.ts'
import { ageLimitOf, decideByAge } from '../../../src/decisions/state/age-limit.ts'
import { emptyCluster } from '../../../src/decisions/state/expiry.ts'

const at = (time: number) => ({ state: 'time', at: time })
const HOUR = 3_600_000
const now = 1000 * HOUR
const limit = { hours: 1, boundary: 'ours', path: '/rke2-action/' }
const OLD = { cluster: 'pr-1', createdAt: now - HOUR, boundaries: ['ours'], profiles: [] }
const profile = (name: string) => `arn:aws:iam::1:instance-profile/rke2-action/rke2-${name}`
const ageless = { createdAt: Number.NaN, boundaries: [] }

test.each([
  ['has just reached it', {}, {}, 'remove'],
  ['is about to reach it', { createdAt: now - HOUR + 1 }, {}, undefined],
  ['is not named like a pull request’s', { cluster: 'prod' }, {}, undefined],
  ['has roles of another stack or of a person', { boundaries: ['theirs', ''] }, {}, undefined],
  ['has lost its roles', { boundaries: [], profiles: [profile('pr-1')] }, {}, 'remove'],
  ['has a machine of somebody else', { boundaries: [], profiles: ['pr-1', 'x'].map(profile) }, {}, undefined],
  ['has no age, and expires within it', ageless, { expiry: at(now + HOUR) }, undefined],
  ['has no age, and expires after it', ageless, { expiry: at(now + HOUR + 1) }, 'remove'],
  ['has no age, and is held beyond it', ageless, { hold: at(now + HOUR + 1) }, 'remove'],
  ['has no age, and is held by a word', ageless, { hold: { state: 'unreadable', text: 'ever' } }, 'remove'],
])('the age limit and a cluster that %s', (_, origin, tags, decision) => {
  expect(
    decideByAge({ ...emptyCluster('pr-1'), ...tags }, { ...OLD, ...origin }, { limit, now })?.decision,
  ).toBe(decision)
})

test('a stack with zero hours has no age limit', () => {
  expect(ageLimitOf({ [setupTags.hours]: '0', [setupTags.pullRequestBoundary]: 'ours' })).toBeUndefined()
})
